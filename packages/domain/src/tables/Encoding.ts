/**
 * Finds out how the bytes of a text file are to be read. Libraries guess, and fail on short lists: `chardet` takes UTF-8
 * with one accent for a legacy encoding, and `jschardet` takes a list that begins with `BMiller` for a picture.
 */

/** Formats that people mistake for text. `spreadsheet` is also any other ZIP archive. */
export type BinaryFormat = "spreadsheet" | "compressed" | "utf-32" | "binary"

/** A file that is not text, or not in an encoding that `TextDecoder` knows. */
export class NotText extends Error {
  readonly format: BinaryFormat
  constructor(format: BinaryFormat) {
    super(advice[format])
    this.format = format
  }
}

const advice: Record<BinaryFormat, string> = {
  spreadsheet: "it is a spreadsheet or a ZIP archive, not text; save it as CSV, or unpack it",
  compressed: "it is compressed; unpack it first",
  "utf-32": "it is encoded as UTF-32; save it as UTF-8",
  binary: "it is not a text file"
}

const signatures: ReadonlyArray<readonly [BinaryFormat, ReadonlyArray<number>]> = [
  ["spreadsheet", [0x50, 0x4b, 0x03, 0x04]], // ZIP: xlsx, ods, Numbers
  ["spreadsheet", [0xd0, 0xcf, 0x11, 0xe0]], // xls
  ["compressed", [0x1f, 0x8b]], // gzip
  ["compressed", [0x28, 0xb5, 0x2f, 0xfd]], // Zstandard
  ["compressed", [0xfd, 0x37, 0x7a, 0x58]], // xz
  ["compressed", [0x37, 0x7a, 0xbc, 0xaf]], // 7z
  ["compressed", [0x42, 0x5a, 0x68, 0x39, 0x31]], // bzip2
  ["utf-32", [0xff, 0xfe, 0x00, 0x00]],
  ["utf-32", [0x00, 0x00, 0xfe, 0xff]]
]

const SAMPLE_BYTES = 1024

/**
 * Returns the form of Unicode that the first bytes of a file announce. Without a sign of UTF-16 that is UTF-8, although
 * the file may turn out to have a legacy encoding. Throws {@link NotText}.
 */
export const unicodeFormOf = (start: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" => {
  const startsWith = (bytes: ReadonlyArray<number>): boolean => bytes.every((byte, at) => start[at] === byte)
  const format = signatures.find(([, bytes]) => startsWith(bytes))?.[0]
  if (format !== undefined) throw new NotText(format)
  if (startsWith([0xff, 0xfe])) return "utf-16le"
  if (startsWith([0xfe, 0xff])) return "utf-16be"
  // Without a byte order mark, UTF-16 shows by the zero byte in each digit, separator and Latin letter.
  const sample = start.subarray(0, SAMPLE_BYTES)
  const [even, odd] = [0, 1].map((side) =>
    sample.filter((byte, at) => byte === 0 && at % 2 === side).length > sample.length / 4
  )
  if (even !== odd) return odd ? "utf-16le" : "utf-16be"
  if (sample.filter((byte) => byte < 0x09).length > Math.max(2, sample.length / 50)) throw new NotText("binary")
  return "utf-8"
}

/** Returns the text of a whole file, or undefined if it is not valid Unicode. Throws {@link NotText}. */
export const unicodeText = (bytes: Uint8Array): string | undefined => {
  const decoder = new TextDecoder(unicodeFormOf(bytes), { fatal: true })
  try {
    return decoder.decode(bytes)
  } catch {
    return undefined
  }
}
