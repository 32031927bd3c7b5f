/**
 * A file that carries snapshots from one run of the one-process program to the next. It has a CRC-32, followed by V8's
 * serialization.
 */
import { readFile, rm, writeFile } from "node:fs/promises"
import { deserialize, serialize } from "node:v8"
import { crc32 } from "node:zlib"

/**
 * The checksum starts from this number. Change it with the content's shape, so that files of other versions count as
 * damaged.
 */
const format = 2
const checksumBytes = 4

/** Replaces the file. A write that is cut off leaves a file that `take` refuses. */
export const write = (path: string, entries: ReadonlyArray<unknown>): Promise<void> => {
  const content = serialize(entries)
  const checksum = Buffer.alloc(checksumBytes)
  checksum.writeUInt32BE(crc32(content, format))
  return writeFile(path, [checksum, content], { mode: 0o600 })
}

/**
 * Reads the file and deletes it, so that snapshots which are dropped later do not come back after a crash. Returns no
 * entries if the file does not exist. Rejects if it is damaged.
 */
export const take = async <A>(path: string): Promise<ReadonlyArray<A>> => {
  const bytes = await readFile(path).catch((error: NodeJS.ErrnoException) =>
    error.code === "ENOENT" ? undefined : Promise.reject(error)
  )
  if (bytes === undefined) return []
  await rm(path)
  const content = bytes.subarray(checksumBytes)
  if (content.length === 0 || bytes.readUInt32BE() !== crc32(content, format)) {
    throw new Error("the file is damaged, or from another version")
  }
  return deserialize(content) as ReadonlyArray<A>
}
