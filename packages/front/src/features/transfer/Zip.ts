/** Writes a ZIP file of any size as a stream. It keeps only the names of the files in memory. */
import { type PassThrough, Readable } from "node:stream"
import { finished } from "node:stream/promises"
import { ZipFile } from "yazl"

export interface ZipEntry {
  readonly name: string
  readonly content: AsyncIterable<Uint8Array | string>
  /** Whether compression would be useless, as for pictures. */
  readonly isCompressed?: boolean
}

/**
 * Reads one file after the other, as fast as the ZIP file is read. Calls `onFailure` if the ZIP file breaks off, because
 * a file cannot be read or the connection has ended.
 */
export const zipOf = (files: AsyncIterable<ZipEntry>, onFailure: (error: unknown) => void): Readable => {
  const zip = new ZipFile()
  const output = zip.outputStream as PassThrough
  const addAll = async (): Promise<void> => {
    for await (const { content, isCompressed = false, name } of files) {
      const bytes = Readable.from(content, { objectMode: false })
      const stop = (): void => void bytes.destroy()
      output.once("close", stop)
      zip.addReadStream(bytes, name, { compress: !isCompressed })
      await finished(bytes)
      output.off("close", stop)
      if (output.destroyed) return
    }
    zip.end()
  }
  output.on("error", onFailure)
  addAll().catch((error: unknown) => output.destroy(error as Error))
  return output
}
