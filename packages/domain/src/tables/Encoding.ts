/** Turns the bytes of a text file into text. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js"

/** A file that is not text, or not in an encoding that Rookery reads. */
export class NotText extends Error {
  /** It is a spreadsheet or an archive, which people mistake for the table in it. */
  readonly isPacked: boolean
  constructor(mimeType: string) {
    const isPacked = /zip|document|compressed|zstd|xz|rar/.test(mimeType)
    super(
      isPacked
        ? "it is a spreadsheet or an archive, not text; save it as CSV, or unpack it"
        : `it looks like ${mimeType}, not text; save a text file as UTF-8 with a byte order mark`
    )
    this.isPacked = isPacked
  }
}

/** For files that must be Unicode: UTF-8, or UTF-16 with a byte order mark. Throws if the bytes are invalid. */
export const unicodeText = (bytes: Uint8Array): string => {
  try {
    return new TextDecoder(getBOMEncoding(bytes) ?? "utf-8", { fatal: true }).decode(bytes)
  } catch (cause) {
    throw new Error("it is not valid Unicode; save it as UTF-8", { cause })
  }
}

/** Stands for all legacy encodings. A few names in a table are too little to tell them apart, so people choose. */
export const LEGACY = "windows-1252"

/**
 * Returns the label of a table's encoding for `TextDecoder`, judging by the first `maxBytes`. Rejects with
 * {@link NotText}.
 */
export const encodingOf = async (bytes: Uint8Array, maxBytes = bytes.length + 1): Promise<string> => {
  // The detector's models have more than 1 MB.
  const { chardet } = await import("jschardet")
  const labels: Readonly<Record<string, string | null>> = {
    "ascii": "utf-8",
    "utf-8": "utf-8",
    "utf-8-sig": "utf-8",
    // Only with a byte order mark. Otherwise the detector takes a short text with one zero byte for UTF-16.
    "utf-16": getBOMEncoding(bytes),
    "cp1252": LEGACY
  }
  const options = { includeEncodings: Object.keys(labels), compatNames: false, maxBytes }
  const { encoding, mimeType } = chardet.detect(bytes, options)
  const label = labels[encoding ?? ""]
  if (!label) throw new NotText(mimeType ?? "binary data")
  return label
}

/** Decodes a whole table, with `legacyEncoding` if it is not Unicode. Rejects with {@link NotText}. */
export const tableText = async (
  bytes: Uint8Array,
  legacyEncoding: string
): Promise<{ readonly text: string; readonly isLegacy: boolean }> => {
  const encoding = await encodingOf(bytes)
  const isLegacy = encoding === LEGACY
  try {
    // People see the result of a legacy encoding, and choose another one if it is wrong.
    return { text: new TextDecoder(isLegacy ? legacyEncoding : encoding, { fatal: !isLegacy }).decode(bytes), isLegacy }
  } catch {
    throw new NotText(`damaged ${encoding}`)
  }
}
