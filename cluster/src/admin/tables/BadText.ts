/** Says in which line a file cannot be decoded, and what to do about it. */
import { makeDecoder, NotText } from "@rookery/domain/text/Encoding"

const OTHER_FORMATS = 'If it is a spreadsheet, choose "Save as" and "CSV UTF-8". If it is a ZIP archive, unpack it'

/** Each continues the message of {@link NotText}. */
const remedies: Record<NotText["fault"], { readonly marked: string; readonly unmarked: string }> = {
  badByte: {
    marked: ", although the file's byte order mark says so. Correct that line",
    unmarked: ". If all of the file has one encoding, name it with --encoding, such as shift_jis, euc-kr, " +
      `windows-1251, windows-1252 or utf-16le. Otherwise correct that line. ${OTHER_FORMATS}`
  },
  nul: {
    marked: ". Remove them, or save the file as UTF-8 if it is UTF-32",
    unmarked: `. If the file is UTF-16, add --encoding utf-16le or utf-16be. Otherwise remove them. ${OTHER_FORMATS}`
  }
}

/** A decoder must get a byte order mark in one part. */
const MARK_BYTES_MAX = 3

/**
 * Decodes the file again, since `refusal` has no position. After the `goodBytes` that are known to be valid, it goes
 * byte by byte.
 */
export const explain = async (
  refusal: NotText,
  chunks: AsyncIterable<Buffer>,
  encoding: string | undefined,
  goodBytes: number
): Promise<string> => {
  const decode = makeDecoder(encoding)
  let line = 1
  let isAfterReturn = false
  const read = (bytes: Uint8Array): void => {
    for (const character of decode(bytes, false)) {
      if (character === "\r" || (character === "\n" && !isAfterReturn)) line++
      isAfterReturn = character === "\r"
    }
  }
  let goodLeft = Math.max(goodBytes, refusal.isMarked ? MARK_BYTES_MAX : 0)
  try {
    for await (const chunk of chunks) {
      const good = chunk.subarray(0, goodLeft)
      goodLeft -= good.length
      read(good)
      for (const byte of chunk.subarray(good.length)) read(Uint8Array.of(byte))
    }
    decode(new Uint8Array(), true)
  } catch (error) {
    if (!(error instanceof NotText)) throw error
    return `line ${line}: ${error.message}${remedies[error.fault][error.isMarked ? "marked" : "unmarked"]}`
  }
  return "it changed while it was read"
}
