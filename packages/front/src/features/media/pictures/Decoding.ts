/**
 * Turns an uploaded file into upright sRGB pixels of a bounded size. The content decides its format, never its name.
 */
import type { Size } from "@rookery/domain/media/Media"
import sharp, { type Metadata, type Sharp } from "sharp"
import * as FileKind from "../FileKind.ts"
import * as Apng from "./Apng.ts"
import { type Content, contentOf, type Raster } from "./Drawings.ts"
import * as Heic from "./Heic.ts"
import * as Heif from "./Heif.ts"
import {
  check,
  damaged,
  fitsUnscaled,
  NotAPicture,
  secondsMax,
  tooSlow,
  unsupported,
  unsupportedAnimation
} from "./PictureLimits.ts"
import * as Png from "./Png.ts"
import * as PngColours from "./PngColours.ts"

export interface Pixels extends Raster {
  /** Milliseconds of each frame, and how often to play them. Empty for a still picture. */
  readonly timing: { readonly delay?: Array<number>; readonly loop?: number }
  /** Whether the format is one that cameras write. */
  readonly isPhoto: boolean
  readonly content: Content
  /** Whether the file has more pixels than these. */
  readonly isScaled: boolean
}

/** Chooses the size to which each frame is scaled down. */
export type SizeOf = (size: Size, frames: number) => Size

// Use one thread for each picture; the queue in MediaUpload.ts limits how many run at once. No picture is read twice,
// so a cache is useless.
sharp.concurrency(1)
sharp.cache(false)
// Block all other decoders, also for formats that are embedded in another format.
sharp.block({ operation: ["VipsForeignLoad"] })
sharp.unblock({ operation: ["Jpeg", "Png", "Webp", "Nsgif", "Heif"].map((name) => `VipsForeignLoad${name}`) })

/** sharp tells its failures apart only by their text. */
const refusalOf = (cause: unknown): NotAPicture => {
  if (cause instanceof NotAPicture) return cause
  const message = cause instanceof Error ? cause.message : ""
  return message.includes("timeout") ? tooSlow() : damaged()
}

/** Runs a step that reads the file, and blames the file if it fails. */
export const orRefuse = async <A>(step: () => A | Promise<A>): Promise<A> => {
  try {
    return await step()
  } catch (cause) {
    throw refusalOf(cause)
  }
}

export const open = ({ channels, data, frames, height, width }: Raster): Sharp => {
  const raw = { width, height: height * frames, channels, ...(frames > 1 ? { pageHeight: height } : {}) }
  return sharp(data, { raw, animated: frames > 1 }).timeout({ seconds: secondsMax })
}

export const differ = (a: Size, b: Size): boolean => a.width !== b.width || a.height !== b.height

/** Scales a picture and returns its pixels. `profile` describes its colours if the decoder does not know them. */
const rawOf = async (picture: Sharp, size: Size, profile?: Buffer): Promise<Pick<Pixels, "data" | "channels">> => {
  const scaled = picture.timeout({ seconds: secondsMax }).resize(size.width, size.height, { fit: "fill" })
    .toColourspace("srgb")
  // sharp reads a profile only from a file.
  const converted = profile === undefined
    ? scaled
    : sharp(Png.withProfile(await scaled.png({ compressionLevel: 0 }).toBuffer(), profile))
  const { data, info } = await converted.raw({ depth: "uchar" }).toBuffer({ resolveWithObject: true })
  return { data, channels: info.channels }
}

const decodeHeic = async (task: Heic.Task, profile: Buffer | undefined, sizeOf: SizeOf): Promise<Pixels> => {
  const { data, ...raw } = await Heic.decode(task)
  const size = sizeOf(raw, 1)
  const pixels = await orRefuse(() => rawOf(sharp(data, { raw }), size, profile))
  return { ...size, ...pixels, frames: 1, timing: {}, isPhoto: true, content: "photo", isScaled: differ(size, raw) }
}

/** Names the format if its decoder cannot work row by row. */
const decodedWhole = ({ format, isProgressive }: Metadata): string | undefined => {
  if (format === "jpeg") return isProgressive ? "progressive JPEG" : undefined
  if (format === "png") return isProgressive ? "interlaced PNG" : undefined
  return format === "gif" ? "GIF" : format === "webp" ? "WebP" : "AVIF"
}

/** With 16 bits, sharp converts a profile to Display P3 instead of sRGB, or ignores it. So reduce the depth first. */
const withEightBits = (picture: Sharp, { space }: Metadata): Sharp =>
  space === "rgb16" || space === "grey16" ? picture.pipelineColourspace(space === "rgb16" ? "srgb" : "b-w") : picture

/** What we read from a file ourselves, since the decoder does not tell. */
interface Described {
  readonly heif: Heif.Heif | undefined
  readonly png: PngColours.Colours | undefined
}

const decodeOther = async (file: Buffer, { heif, png }: Described, pixelsMax: number, sizeOf: SizeOf) => {
  const metadata = await sharp(file, { limitInputPixels: false }).metadata()
  // Further pictures of an AVIF file are not frames.
  const frames = heif === undefined ? metadata.pages ?? 1 : 1
  const upright = { width: metadata.autoOrient.width, height: metadata.autoOrient.height }
  check({ ...upright, frames, decodedWhole: decodedWhole(metadata) }, pixelsMax)
  const size = sizeOf(upright, frames)
  const pages = frames > 1 ? { animated: true } : { page: metadata.pagePrimary ?? 0, autoOrient: true }
  // Browsers show files with small faults, and phones write such files.
  const picture = sharp(file, {
    ...pages,
    limitInputPixels: pixelsMax,
    failOn: "truncated",
    ignoreIcc: png !== undefined
  })
  const profile = png?.profile ?? (metadata.hasProfile ? undefined : heif?.profile)
  const [source, isScaled] = [withEightBits(picture, metadata), differ(size, upright)]
  const isPhoto = metadata.format === "jpeg" || heif !== undefined
  // Lossy files have lost the colours of thin lines already, and their decoders are faster if they scale.
  const isLossy = isPhoto || (metadata.format === "webp" && !file.includes("VP8L"))
  const unscaled = isScaled && !isLossy && fitsUnscaled(upright, frames)
    ? { ...upright, frames, ...await rawOf(source, upright) }
    : undefined
  const raster = { ...size, frames, ...await rawOf(unscaled === undefined ? source : open(unscaled), size, profile) }
  const timing = frames > 1 ? { delay: metadata.delay ?? [], loop: metadata.loop ?? 0 } : {}
  return { ...raster, timing, isPhoto, isScaled, content: isPhoto ? "photo" : contentOf(unscaled ?? raster) } as const
}

/** Returns an animated PNG as WebP, and any other file as it is. */
const withReadableFrames = (file: Buffer, { png }: Described, pixelsMax: number, sizeOf: SizeOf) => {
  const animation = Apng.parse(file)
  if (animation === undefined) return file
  const frames = animation.frames.length
  check({ width: animation.width, height: animation.height, frames }, pixelsMax)
  const colours = animation.colours.filter(({ type }) => png === undefined || type !== "iCCP")
  return Apng.toWebp({ ...animation, colours }, fitsUnscaled(animation, frames) ? animation : sizeOf(animation, frames))
}

const decodeAny = async (file: Buffer, pixelsMax: number, sizeOf: SizeOf): Promise<Pixels> => {
  const heif = await orRefuse(() => Heif.parse(file))
  if (heif?.isHevc === true) return decodeHeic({ file, pixelsMax }, heif.profile, sizeOf)
  const described = { heif, png: PngColours.of(file) }
  return orRefuse(async () =>
    decodeOther(await withReadableFrames(file, described, pixelsMax, sizeOf), described, pixelsMax, sizeOf)
  )
}

/** Checks the limits before it decodes any pixel. Rejects with `NotAPicture` if the file is at fault. */
export const decode = (bytes: Uint8Array, pixelsMax: number, sizeOf: SizeOf): Promise<Pixels> =>
  decodeAny(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength), pixelsMax, sizeOf).catch((cause) => {
    if (bytes.length === 0) throw new NotAPicture({ reason: "The file is empty" })
    if (!(cause instanceof NotAPicture)) throw cause
    const [kind, sequence] = [FileKind.unlessPicture(bytes), Heif.sequenceFormatOf(bytes)]
    if (kind !== undefined) throw unsupported(kind)
    throw sequence !== undefined && cause.reason === damaged().reason ? unsupportedAnimation(sequence) : cause
  })
