/**
 * Reads the header of HEIF, the container of HEIC and AVIF (ISO/IEC 23008-12). Neither decoder tells us in which colour
 * space its pixels are.
 */
import type { Size } from "@rookery/domain/media/Media"
import { type Box, boxesOf, find } from "../IsoBoxes.ts"
import { type CodePoints, profileOf } from "./ColourProfile.ts"

export interface Heif {
  /** True for HEIC, false for AVIF. */
  readonly isHevc: boolean
  /** The ICC profile of the main picture. Undefined for sRGB. */
  readonly profile: Buffer | undefined
  /** Of the largest picture in the file, before it is cropped or turned. */
  readonly size: Size
}

/** Returns the positions of an item's properties, counted from 1. `links` is the content of the box `ipma`. */
const positionsOf = (item: number, links: Buffer): ReadonlyArray<number> => {
  const [idBytes, linkBytes] = [links[0] === 0 ? 2 : 4, (links[3]! & 1) + 1]
  for (let at = 8; at < links.length;) {
    const [id, count, first] = [links.readUIntBE(at, idBytes), links.readUInt8(at + idBytes), at + idBytes + 1]
    // The highest bit of a link only says whether a reader must understand the property.
    const position = (i: number): number =>
      links.readUIntBE(first + i * linkBytes, linkBytes) % 2 ** (8 * linkBytes - 1)
    if (id === item) return Array.from({ length: count }, (_, i) => position(i))
    at = first + count * linkBytes
  }
  return []
}

const codePointsOf = (colour: Buffer): CodePoints => ({
  primaries: colour.readUInt16BE(4),
  transfer: colour.readUInt16BE(6)
})

const profileIn = (colours: ReadonlyArray<Box>): Buffer | undefined => {
  const ofKind = (...kinds: ReadonlyArray<string>): Buffer | undefined =>
    colours.find(({ data }) => kinds.includes(data.toString("latin1", 0, 4)))?.data
  const coded = ofKind("nclx")
  return ofKind("prof", "rICC")?.subarray(4) ?? (coded && profileOf(codePointsOf(coded)))
}

const isColour = (box: Box | undefined): box is Box => box?.type === "colr"

const largestOf = (properties: ReadonlyArray<Box>): Size =>
  properties.filter(({ type }) => type === "ispe")
    .map(({ data }) => ({ width: data.readUInt32BE(4), height: data.readUInt32BE(8) }))
    .reduce((a, b) => a.width * a.height < b.width * b.height ? b : a, { width: 0, height: 0 })

/** Names the format if the file's main brand is that of an animation. Our decoders read only still pictures. */
export const sequenceFormatOf = (file: Uint8Array): "AVIF" | "HEIF" | undefined => {
  const brand = Buffer.from(file.subarray(4, 12)).toString("latin1")
  return brand === "ftypavis" ? "AVIF" : ["ftypmsf1", "ftyphevc", "ftyphevx"].includes(brand) ? "HEIF" : undefined
}

/** Returns undefined if the file is not HEIF, as with a video. Throws if the header is damaged. */
export const parse = (file: Buffer): Heif | undefined => {
  if (file.toString("latin1", 4, 8) !== "ftyp") return undefined
  const meta = boxesOf(find(boxesOf(file), "meta")?.subarray(4))
  const described = boxesOf(find(meta, "iprp"))
  const [main, links, properties] = [find(meta, "pitm"), find(described, "ipma"), boxesOf(find(described, "ipco"))]
  if (main === undefined || links === undefined) return undefined
  const own = positionsOf(main.readUIntBE(4, main[0] === 0 ? 2 : 4), links).map((position) => properties[position - 1])
  // Some cameras state the colours only for the tiles of the main picture, whose properties come first.
  const colours = own.some(isColour) ? own.filter(isColour) : properties.filter(isColour).slice(0, 1)
  return { isHevc: find(properties, "hvcC") !== undefined, profile: profileIn(colours), size: largestOf(properties) }
}
