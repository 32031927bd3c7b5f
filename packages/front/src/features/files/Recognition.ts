/**
 * Recognises the format of a file by its content. Nothing is unpacked or decrypted, so the work is linear in the size.
 * The name only chooses among formats that the content allows.
 */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as FileKind from "../media/FileKind.ts"

type Formats = ReadonlyArray<FileFormats.Format>

const has = (file: Buffer, at: number, mark: string): boolean => file.toString("latin1", at, at + mark.length) === mark

/** The record at the end of a ZIP file has 22 bytes, and a comment of up to 65,535. */
const endRecordBytes = 22
const endBytesMax = endRecordBytes + 0xffff

/** Returns the list of entries at the end of a ZIP file, which has their names. Undefined if it is missing. */
const directoryOf = (file: Buffer): Buffer | undefined => {
  const from = Math.max(0, file.length - endBytesMax)
  const found = file.subarray(from).lastIndexOf("PK\x05\x06", -endRecordBytes, "latin1")
  if (found === -1) return undefined
  const end = from + found
  // ZIP64 has another record, to which the 20 bytes before this one point.
  const large = end >= 20 && has(file, end - 20, "PK\x06\x07") ? Number(file.readBigUInt64LE(end - 12)) : Infinity
  const start = large + 56 <= end ? Number(file.readBigUInt64LE(large + 48)) : file.readUInt32LE(end + 16)
  return start === end || has(file, start, "PK\x01\x02") ? file.subarray(start, end) : undefined
}

/** A document has hundreds of entries at most. */
const entriesMax = 10_000

const namesIn = (directory: Buffer): ReadonlyArray<string> => {
  const names: Array<string> = []
  for (let at = 0, left = entriesMax; left > 0 && at + 46 <= directory.length; left--) {
    const nameEnd = at + 46 + directory.readUInt16LE(at + 28)
    names.push(directory.toString("latin1", at + 46, nameEnd))
    at = nameEnd + directory.readUInt16LE(at + 30) + directory.readUInt16LE(at + 32)
  }
  return names
}

const openXmlFolders = { docx: "word/", xlsx: "xl/", pptx: "ppt/" } as const
const openXml = ["docx", "xlsx", "pptx"] as const
const openDocument = ["odt", "ods", "odp", "odg"] as const

/** A password hides the contents of entries, but not their names. */
const formatsOfZip = (file: Buffer, names: ReadonlyArray<string>): Formats => {
  if (names.includes("[Content_Types].xml")) {
    const found = openXml.filter((format) => names.some((name) => name.startsWith(openXmlFolders[format])))
    if (found.length > 0) return found
  }
  if (!names.includes("META-INF/manifest.xml") || !names.includes("mimetype")) return ["zip"]
  // The type is the first entry, unless somebody has unpacked the document and packed it again.
  if (!has(file, 30, "mimetypeapplication/")) return openDocument
  const found = openDocument.filter((format) => has(file, 38, FileFormats.typeOf(format)))
  return found.length > 0 ? found : ["zip"]
}

export const isCompound = (file: Buffer): boolean => has(file, 0, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")

/** Streams that mark the documents among compound files. Installers have the same container. */
const streams = new Map<string, Formats>([
  ["EncryptedPackage", openXml],
  ["WordDocument", ["doc"]],
  ["PowerPoint Document", ["ppt"]],
  ["Workbook", ["xls"]],
  ["Book", ["xls"]],
  ["__properties_version1.0", ["msg"]],
  ["VisioDocument", ["vsd"]],
  ["EscherStm", ["pub"]]
])

/** Entries of the directory begin at multiples of 128 bytes, with their name. Its length and their type follow it. */
const formatsOfCompound = (file: Buffer): Formats => {
  const found = new Set<string>()
  for (let at = 512; at + 128 <= file.length; at += 128) {
    const length = file.readUInt16LE(at + 64)
    const name = file[at + 66] === 2 && length <= 64 ? file.toString("utf16le", at, at + length - 2) : ""
    if (streams.has(name)) found.add(name)
  }
  return [...streams].flatMap(([name, formats]) => found.has(name) ? formats : [])
}

/** Readers of PDF look for its first and last line within so many bytes. */
const pdfMarginBytes = 1_024

const isPdf = (file: Buffer): boolean => {
  const at = file.subarray(0, pdfMarginBytes).indexOf("%PDF-")
  return at === 0 || (at > 0 && file.subarray(-pdfMarginBytes).includes("%%EOF"))
}

/** So much of a text is searched for control characters. */
const sampleBytes = 8 * 1_024

/** Text has tabs and ends of lines and pages. Logs also have backspaces and escapes, and DOS an end mark. */
const isControl = (code: number): boolean => code < 0x08 || (code > 0x0d && code < 0x1a)

/** Windows writes UTF-16, which has a zero byte in each ASCII character. Some exports have no byte order mark. */
const isUtf16 = (sample: Buffer): boolean =>
  (["LE", "BE"] as const).some((order) => {
    const codes = Array.from({ length: sample.length >> 1 }, (_, i) => sample[`readUInt16${order}`](2 * i))
    return !codes.some(isControl) &&
      (codes[0] === 0xfeff || (codes.includes(0x0a) && codes.filter((code) => code < 0x80).length > codes.length / 2))
  })

/** In any encoding. Somebody who sends a drawing or a page expects it to be shown, so those are refused. */
const isText = (file: Buffer): boolean => {
  const sample = file.subarray(0, sampleBytes)
  if (file.includes(0)) return isUtf16(sample)
  // Pasted text may have a stray one.
  return sample.filter(isControl).length <= sample.length / 100 && !FileKind.isPageOrDrawing(sample)
}

const formatsOf = (file: Buffer): Formats | "cut off" => {
  if (has(file, 0, "PK\x03\x04") || has(file, 0, "PK\x05\x06")) {
    const directory = directoryOf(file)
    return directory === undefined ? "cut off" : formatsOfZip(file, namesIn(directory))
  }
  if (isCompound(file)) return formatsOfCompound(file)
  if (has(file, 0, "{\\rtf")) return ["rtf"]
  // Some marks of pictures are letters, with which a text may begin too.
  if ((file[0]! >= 0x80 || file.includes(0)) && FileKind.unlessPicture(file) === undefined) return []
  return isPdf(file) ? ["pdf"] : isText(file) ? ["txt"] : []
}

/**
 * Undefined for pictures and all other files. `cut off` is a ZIP container without its end. An empty file has only its
 * name to go by.
 */
export const formatOf = (file: Buffer, name: string): FileFormats.Format | "cut off" | undefined => {
  const isNamed = (format: FileFormats.Format): boolean => FileFormats.fits(name, format)
  if (file.length === 0) return FileFormats.all.find(isNamed)
  const formats = formatsOf(file)
  return formats === "cut off" ? formats : formats.find(isNamed) ?? formats[0]
}
