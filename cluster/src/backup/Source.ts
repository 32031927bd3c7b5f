/** Where the bytes of a backup come from. */
import { createReadStream, realpathSync } from "node:fs"
import { stat } from "node:fs/promises"
import { dirname, join } from "node:path"
import { AdminError } from "../admin/AdminError.ts"

export interface Source {
  /** The path or URL, for messages. */
  readonly name: string
  /** Each call reads from the start. */
  readonly open: (onProgress: (share: number) => void) => AsyncIterable<Uint8Array>
  /** Opens another file, by a path relative to this file's folder. */
  readonly beside?: (path: string) => Source
}

export const CHUNK_BYTES = 2 ** 18

export const ofFile = (path: string): Source => ({
  name: path,
  beside: (other) => ofFile(join(dirname(realpathSync(path)), other)),
  open: async function*(onProgress) {
    const found = await stat(path)
    // A restore reads the file twice.
    if (found.isFIFO()) {
      throw new AdminError({ message: `${path} cannot be read: it is a pipe; save its content as a file` })
    }
    const file = createReadStream(path, { highWaterMark: CHUNK_BYTES })
    for await (const chunk of file) {
      onProgress(file.bytesRead / found.size)
      yield chunk
    }
  }
})

/** Peeks at the first chunk. `all` still yields every chunk, and the caller must consume or close `all`. */
export const startOf = async (chunks: AsyncIterable<Uint8Array>) => {
  const iterator = chunks[Symbol.asyncIterator]()
  const first = await iterator.next()
  let unread: IteratorResult<Uint8Array> | undefined = first
  const all = {
    next: async (): Promise<IteratorResult<Uint8Array>> => {
      const result = unread ?? iterator.next()
      unread = undefined
      return await result
    },
    return: async (): Promise<IteratorResult<Uint8Array>> =>
      await iterator.return?.() ?? { done: true, value: undefined },
    [Symbol.asyncIterator]: () => all
  }
  return { start: first.done === true ? new Uint8Array() : first.value, all }
}

const AGE_START = Buffer.from("age-encryption.org/")

export const isEncrypted = (start: Uint8Array): boolean => AGE_START.equals(start.subarray(0, AGE_START.length))

export const isEncryptedFile = async (path: string): Promise<boolean> => {
  const { all, start } = await startOf(ofFile(path).open(() => {}))
  await all.return()
  return isEncrypted(start)
}
