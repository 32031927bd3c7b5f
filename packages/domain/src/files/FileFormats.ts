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

/** None that a double click runs, installs or connects with (`py`, `sh`, `reg`, `rdp`), or shows as a page (`xml`). */
const textEndings = {
  writing: "text md markdown mdx rst adoc asciidoc org textile wiki nfo log tex ltx sty cls bst lyx typ rmd qmd " +
    "fountain fdx fodt fods fodp fodg opml mm po pot xlf xliff tmx",
  references: "bib ris enw nbib csl ged gedcom",
  data: "csv tsv tab psv dat json jsonl ndjson json5 jsonld yaml yml toml ini cfg conf properties sql arff ttl n3",
  office: "ics ical ifb vcs vcf vcard ldif eml mbox ofx qfx qif qbo iif sta mt940 edi asc sig",
  subtitles: "srt vtt ass ssa sub sbv ttml lrc",
  places: "gpx kml tcx geojson topojson gml osm wkt prj igc nmea cup",
  games: "pgn fen epd sgf pbn lin pdn trf adi adif",
  music: "abc ly musicxml mscx mei cho chopro chordpro crd cue",
  drawings: "dxf stl obj mtl ply step stp iges igs ifc scad gcode gltf gbr kicad_sch kicad_pcb ldr drawio " +
    "excalidraw bpmn gv puml mmd graphml gan",
  science: "ipynb r m jl sas sps do gift fasta fa fastq gb pdb mol sdf cif xyz nlogo",
  programs: "diff patch c h cc cpp cxx hpp cs go java kt rs swift scala dart hs ml pas f90 asm ino pde rkt scm lisp " +
    "css scss less ts tsx vue proto graphql tf vhdl"
}

/** None that is a program or an extension (`jar`, `apk`, `xpi`, `oxt`). */
const zipEndings = {
  documents: "epub cbz ibooks pages numbers key odf odb odc sxw sxc sxi xps oxps vsdx vstx thmx hwpx ofd idml " +
    "asice bdoc xmind mmap pbix twbx zipx",
  teaching: "ggb ggs ggt sb2 sb3 sprite3 sjr h5p imscc mbz elp elpx apkg colpkg notebook flipchart iwb ubz goodnotes " +
    "aia ev3 llsp llsp3 lms mblock mcworld mlx slx omv jasp qdpx npz",
  music: "mscz mxl gp capx dorico",
  drawings: "kmz qgz 3mf usdz fcstd f3d sh3d dwfx fzz ora kra sketch xd fig procreate cdr"
}

/** By their usual ending. Posts store these names. */
export const formats = {
  pdf: { kind: "pdf", type: "application/pdf", endings: "ai" },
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
  msg: office("vnd.ms-outlook", "oft"),
  vsd: office("vnd.visio"),
  pub: office("x-mspublisher"),
  txt: { kind: "text", type: "text/plain", endings: Object.values(textEndings).join(" ") },
  zip: { kind: "zip", type: "application/zip", endings: Object.values(zipEndings).join(" ") }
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
