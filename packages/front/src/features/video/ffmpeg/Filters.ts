/** ffmpeg's filters that give frames the size and the colours in which a player shows them. No I/O. */
import { shownSize, type Stream } from "./Probe.ts"

export interface Target {
  /** Limits of the longer and the shorter side. */
  readonly longMax: number
  readonly shortMax: number
  readonly matrix: "bt709" | "smpte170m"
  readonly range: "tv" | "pc"
}

export const video: Target = { longMax: 1_920, shortMax: 1_080, matrix: "bt709", range: "tv" }
/** JPEG has no tags for its colours: it always means BT.601 in full range. */
export const jpeg: Target = { longMax: 1_280, shortMax: 1_280, matrix: "smpte170m", range: "pc" }

/** Without these filters, HDR and wide colours keep their tags. `zscale` is not used, since many builds lack it. */
export const forTones = ["lutrgb", "colorchannelmixer"]

/** PQ or HLG. */
export const isHdr = ({ color_transfer }: Stream): boolean =>
  color_transfer === "smpte2084" || color_transfer === "arib-std-b67"

const fromP3 = "rr=1.2249:rg=-0.2249:gr=-0.0421:gg=1.0421:br=-0.0196:bg=-0.0786:bb=1.0983"

/** Matrices from wide primaries to those of BT.709, in linear light. All other primaries are close to these. */
const widePrimaries: Readonly<Record<string, string>> = {
  bt2020: "rr=1.6605:rg=-0.5876:rb=-0.0728:gr=-0.1246:gg=1.1329:gb=-0.0083:br=-0.0182:bg=-0.1006:bb=1.1187",
  smpte431: fromP3,
  smpte432: fromP3
}

/** From ffprobe's names to those of the filter `scale`. */
const matrices: Readonly<Record<string, string>> = {
  bt709: "bt709",
  bt470bg: "smpte170m",
  smpte170m: "smpte170m",
  smpte240m: "smpte240m",
  fcc: "fcc",
  bt2020nc: "bt2020",
  bt2020c: "bt2020"
}

/** Where a tag is missing or reserved, players guess by the size. */
const matrixOf = (stream: Stream): string =>
  matrices[stream.color_space ?? ""] ?? (isHdr(stream) ? "bt2020" : (stream.height ?? 0) >= 720 ? "bt709" : "smpte170m")

const rangeOf = ({ color_range, pix_fmt }: Stream): string =>
  color_range === "pc" || pix_fmt?.startsWith("yuvj") === true ? "pc" : "tv"

/** The transfer and the primaries, without reserved values, which some filters refuse. */
export const lightOf = (stream: Stream): { readonly transfer: string; readonly primaries: string } => {
  const { color_primaries: primaries = isHdr(stream) ? "bt2020" : "" } = stream
  return {
    transfer: isHdr(stream) ? stream.color_transfer! : "bt709",
    primaries: primaries in widePrimaries ? primaries : "bt709"
  }
}

/** From a signal `ld(0)` to light, both from 0 to 1. In HDR, that is 1,000 cd/m². The formulas are in ITU-R BT.2100. */
const toLight: Readonly<Record<string, string>> = {
  "bt709": "pow(ld(0),2.4)",
  "smpte2084": "st(0,pow(ld(0),1/78.84375));10*pow(max(ld(0)-0.8359375,0)/(18.8515625-18.6875*ld(0)),6.277395)",
  "arib-std-b67": "pow(if(lt(ld(0),0.5),ld(0)*ld(0)/3,(exp((ld(0)-0.55991073)/0.17883277)+0.28466892)/12),1.2)"
}

/** White paper has 203 cd/m² in HDR (ITU-R BT.2408). Up to this share of it, light stays as it is. */
const knee = 0.6
const peak = 1_000 / 203

/** Compresses the light above the knee with Reinhard's curve, so that the peak becomes white. */
const toneCurve = `st(0,ld(0)*${peak});st(1,(ld(0)-${knee})/${1 - knee});st(0,if(lt(ld(1),0),ld(0),` +
  `${knee}+${1 - knee}*ld(1)*(1+ld(1)/${((peak - knee) / (1 - knee)) ** 2})/(1+ld(1))));`

/** A table for each channel. */
const lookUp = (formula: string): string =>
  `lutrgb=${["r", "g", "b"].map((channel) => `${channel}='st(0,val/maxval);maxval*min(1,(${formula}))'`).join(":")}`

/** From RGB with 16 bits to the light and the primaries of BT.709. */
const toStandard = (stream: Stream): ReadonlyArray<string> => {
  const { primaries, transfer } = lightOf(stream)
  return [
    lookUp(toLight[transfer]!),
    ...(primaries === "bt709" ? [] : [`colorchannelmixer=${widePrimaries[primaries]}`]),
    lookUp(`${isHdr(stream) ? toneCurve : ""}pow(ld(0),1/2.4)`),
    // The side data describes the display for which HDR was made.
    "setparams=color_primaries=bt709:color_trc=bt709,sidedata=delete"
  ]
}

const exactly = "flags=bicubic+accurate_rnd+full_chroma_int"

/** `mapsTones` says whether ffmpeg has the filters `forTones`. */
export const of = (stream: Stream, target: Target, mapsTones: boolean): string => {
  const { longMax, matrix, range, shortMax } = target
  const shown = shownSize(stream)
  const [long, short] = [Math.max(shown.width, shown.height), Math.min(shown.width, shown.height)]
  // H.264 needs even sides.
  const even = (side: number): number =>
    Math.max(2, 2 * Math.floor(side * Math.min(1, longMax / long, shortMax / short) / 2 + 0.001))
  const [width, height, shape] = [even(shown.width), even(shown.height), shown.width / shown.height]
  // The frames of a recorded window change their shape with it. They get black bars.
  const size = `w='if(lt(dar,${0.98 * shape}),min(${width},2*ceil(${height}*dar/2)),${width})'` +
    `:h='if(gt(dar,${1.02 * shape}),min(${height},2*ceil(${width}/dar/2)),${height})'`
  const scale = `scale=${size}:${exactly}:in_color_matrix=${matrixOf(stream)}:in_range=${rangeOf(stream)}`
  const output = `out_color_matrix=${matrix}:out_range=${range},format=yuv420p`
  const { primaries, transfer } = lightOf(stream)
  const colours = mapsTones && (isHdr(stream) || primaries !== "bt709")
    ? [scale, "format=gbrp16le", ...toStandard(stream), `scale=${exactly}:${output}`]
    : [`${scale}:${output}`]
  return [
    `setparams=color_primaries=${primaries}:color_trc=${transfer}`,
    ...(["tt", "bb", "tb", "bt"].includes(stream.field_order ?? "") ? ["yadif=deint=interlaced"] : []),
    ...colours,
    `pad=${width}:${height}:-1:-1,setsar=1,setparams=colorspace=${matrix}:range=${range}`
  ].join()
}
