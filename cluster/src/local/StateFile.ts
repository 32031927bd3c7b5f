/**
 * Files in which a running program publishes its addresses. They contain secrets, so their mode is 0600. Writes are
 * atomic.
 */
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Option, Schema } from "effect"
import { readFile, rename, rm, writeFile } from "node:fs/promises"
import { dirname } from "node:path"
import { isAlive } from "../servers/ProcessIdentity.ts"

export const writeText = async (file: string, text: string): Promise<void> => {
  await makeFolder(dirname(file))
  const draft = `${file}.new-${process.pid}`
  await writeFile(draft, text, { mode: 0o600 })
  await rename(draft, file)
}

export const write = (file: string, content: object): Promise<void> =>
  writeText(file, `${JSON.stringify(content, undefined, 2)}\n`)

export const remove = (file: string): Promise<void> => rm(file, { force: true })

/**
 * Reads the file. Undefined if there is no file, or if the process that wrote it has ended. Rejects invalid content.
 */
export const read = async <A extends { readonly pid: number }>(
  file: string,
  schema: Schema.Codec<A, unknown>
): Promise<A | undefined> => {
  const text = await readFile(file, "utf8").catch((cause: unknown) => {
    if (cause instanceof Error && "code" in cause && cause.code === "ENOENT") return undefined
    throw cause
  })
  if (text === undefined) return undefined
  const content = Option.getOrUndefined(Schema.decodeUnknownOption(Schema.fromJsonString(schema))(text))
  if (content === undefined) throw new Error(`${file} has invalid content; if no Rookery is running, delete it`)
  return isAlive(content.pid) ? content : undefined
}
