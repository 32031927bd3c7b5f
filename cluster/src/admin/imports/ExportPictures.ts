/** Copies the pictures of an export into a folder, under names that depend only on what an import keeps. */
import type { StoredPicture } from "@rookery/store/imports/ExportRows"
import { Effect } from "effect"
import { createHash } from "node:crypto"
import { mkdir, rename, writeFile } from "node:fs/promises"
import { dirname, extname, join } from "node:path"
import { trying } from "../tables/OutputFile.ts"

export interface Destination<E> {
  readonly folder: string
  /** Returns a stored object, from whichever cell has it. Undefined if it is gone. */
  readonly read: (key: string) => Effect.Effect<Uint8Array | undefined, E>
}

type Line = Readonly<Record<string, unknown>>

/** Returns the picture as an import reads it. Undefined if its object is gone. `use` tells it from all other pictures. */
const copy = Effect.fnUntraced(
  function*<E>({ folder, read }: Destination<E>, use: ReadonlyArray<unknown>, { description, key }: StoredPicture) {
    const bytes = yield* read(key)
    if (bytes === undefined) return undefined
    const hash = createHash("sha256").update(JSON.stringify(use)).digest("hex")
    const file = `${hash.slice(0, 2)}/${hash.slice(2, 32)}${extname(key)}`
    const path = join(folder, file)
    // Some pictures belong to private posts.
    yield* trying(path, async () => {
      await mkdir(dirname(path), { recursive: true, mode: 0o700 })
      await writeFile(`${path}.partial`, bytes, { mode: 0o600 })
      await rename(`${path}.partial`, path)
    })
    return description ? { file, description } : file
  }
)

/** Returns the line with files in place of its stored pictures. It leaves out those that are gone, and reports each. */
export const copyAll = Effect.fnUntraced(function*<E>(to: Destination<E>, line: Line, onMissing: () => void) {
  const copied = { ...line }
  for (const field of ["avatar", "header", "pictures"].filter((name) => name in line)) {
    const stored = line[field] as StoredPicture | ReadonlyArray<StoredPicture>
    const files: Array<unknown> = []
    for (const picture of [stored].flat()) {
      const file = yield* copy(to, [field, line["author"], line["id"], files.length], picture)
      if (file === undefined) onMissing()
      else files.push(file)
    }
    if (files.length === 0) delete copied[field]
    else copied[field] = Array.isArray(stored) ? files : files[0]
  }
  return copied
})
