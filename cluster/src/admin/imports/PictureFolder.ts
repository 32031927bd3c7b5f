/** Reads the pictures of an import. Its file may come from strangers, so no path in it reaches outside the folder. */
import * as Paths from "@rookery/config/Paths"
import * as Picture from "@rookery/front/features/media/pictures/Picture"
import type { FrontLimits } from "@rookery/front/Settings"
import { Effect } from "effect"
import { readFile, realpath, stat } from "node:fs/promises"
import { join, relative, sep } from "node:path"
import { AdminError } from "../AdminError.ts"

/** Both fail with the cause. */
export interface PictureFolder {
  readonly read: (file: string) => Effect.Effect<Buffer, string>
  /** Decodes the whole picture, as an upload does. */
  readonly check: (file: string) => Effect.Effect<void, string>
}

const attempt = <A>(path: string, run: () => Promise<A>): Effect.Effect<A, string> =>
  Effect.tryPromise({
    try: run,
    catch: (cause) =>
      (cause as NodeJS.ErrnoException).code === "ENOENT" ? "it does not exist" : Paths.failureOf(path, cause)
  })

const rootOf = Effect.fnUntraced(function*(folder: string) {
  const root = yield* attempt(folder, () => realpath(folder))
  return (yield* attempt(folder, () => stat(root))).isDirectory() ? root : yield* Effect.fail("it is not a folder")
})

export const open = Effect.fnUntraced(function*(
  folder: string,
  { picturePixelsMax, uploadBytesMax }: FrontLimits
): Effect.fn.Return<PictureFolder, AdminError> {
  const root = yield* Effect.mapError(
    rootOf(folder),
    (cause) => new AdminError({ message: `cannot read --pictures ${folder}: ${cause}` })
  )
  const read = Effect.fnUntraced(function*(file: string) {
    // Names with accents change their Unicode form when they are copied from or to macOS.
    const spellings = [file, file.normalize("NFC"), file.normalize("NFD")]
    const path = yield* Effect.firstSuccessOf(spellings.map((name) => attempt(file, () => realpath(join(root, name)))))
    if (relative(root, path).split(sep)[0] === "..") return yield* Effect.fail("it leads out of the folder")
    const found = yield* attempt(file, () => stat(path))
    if (!found.isFile()) return yield* Effect.fail("it is not a file")
    if (found.size > uploadBytesMax) {
      return yield* Effect.fail(`it has more than ${uploadBytesMax} bytes; MEDIA_MAX_BYTES sets this limit`)
    }
    return yield* attempt(file, () => readFile(path))
  })
  const decode = (bytes: Buffer) => Effect.mapError(Picture.still(bytes, picturePixelsMax), ({ reason }) => reason)
  return { read, check: (file) => Effect.asVoid(Effect.flatMap(read(file), decode)) }
})
