/** The formats of files that a post can have, and the kinds among which the owner chooses. */

export const kinds = ["pdf", "office", "text", "zip"] as const
export type Kind = typeof kinds[number]

interface Definition {
  readonly kind: Kind
  readonly type: string
  /** Endings besides the format's own name that a download may have. No system runs a file with one of them. */
  readonly endings: string
}

const office = (type: string, endings = ""): Definition => ({ kind: "office", type: `application/${type}`, endings })
const openXml = "vnd.openxmlformats-officedocument"
const openDocument = "vnd.oasis.opendocument"

/** By their usual ending. Posts store these names. */
export const formats = {
  pdf: { kind: "pdf", type: "application/pdf", endings: "" },
  docx: office(`${openXml}.wordprocessingml.document`, "docm dotx dotm"),
  xlsx: office(`${openXml}.spreadsheetml.sheet`, "xlsm xlsb xltx xltm"),
  pptx: office(`${openXml}.presentationml.presentation`, "pptm ppsx ppsm potx potm"),
  odt: office(`${openDocument}.text`, "ott odm"),
  ods: office(`${openDocument}.spreadsheet`, "ots"),
  odp: office(`${openDocument}.presentation`, "otp"),
  odg: office(`${openDocument}.graphics`, "otg"),
  doc: office("msword", "dot"),
  xls: office("vnd.ms-excel", "xlt"),
  ppt: office("vnd.ms-powerpoint", "pps pot"),
  rtf: office("rtf", "doc"),
  txt: {
    kind: "text",
    type: "text/plain",
    endings: "text md markdown rst csv tsv log json yaml yml toml ics vcf tex bib srt vtt gpx sql diff patch ipynb " +
      "c h cpp cs go java kt rs swift fodt fods fodp fodg"
  },
  zip: { kind: "zip", type: "application/zip", endings: "epub pages numbers key odf odb ggb sb3 h5p" }
} as const satisfies Record<string, Definition>

export type Format = keyof typeof formats

export const all = Object.keys(formats) as ReadonlyArray<Format>

/** A later version may have stored a format that this one does not know. */
const isKnown = (format: string): format is Format => Object.hasOwn(formats, format)

export const typeOf = (format: string): string => isKnown(format) ? formats[format].type : "application/octet-stream"

export const ofKinds = (chosen: ReadonlyArray<Kind>): ReadonlyArray<Format> =>
  all.filter((format) => chosen.includes(formats[format].kind))

/** Whether the name of a file has an ending of the format. */
export const fits = (name: string, format: string): boolean => {
  const others = isKnown(format) ? formats[format].endings.split(" ").filter(Boolean) : []
  return [format, ...others].some((ending) => name.toLowerCase().endsWith(`.${ending}`))
}
