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
import * as Parts from "./Parts.ts"
import {
  check,
  damaged,
  fitsUnscaled,
  type Header,
  NotAPicture,
  secondsMax,
  timingOf,
  tooSlow,
  unsupported,
  unsupportedAnimation
} from "./PictureLimits.ts"
import * as Png from "./Png.ts"
import * as PngColours from "./PngColours.ts"

/** A file whose header is within the limits. */
export interface Inspected {
  readonly file: Buffer
  readonly header: Header
  readonly pixelsMax: number
  /** What we read from the file ourselves, since the decoder does not tell. */
  readonly heif: Heif.Heif | undefined
  readonly png: PngColours.Colours | undefined
  readonly apng: Apng.Animation | undefined
}

export interface Source extends Inspected {
  /** Ends the conversion before its next step. The library cannot stop a step that has begun. */
  readonly signal: AbortSignal
}

export interface Pixels extends Raster, Pick<Source, "signal"> {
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

export const open = ({ channels, data, frames, height, signal, width }: Raster & Pick<Source, "signal">): Sharp => {
  signal.throwIfAborted()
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

const decodeHeic = async ({ file, header, heif, signal }: Source, sizeOf: SizeOf): Promise<Pixels> => {
  const { data, ...raw } = await Heic.decode({ file, pixelsMax: header.width * header.height }, signal)
  const size = sizeOf(raw, 1)
  const pixels = await orRefuse(() => rawOf(sharp(data, { raw }), size, heif?.profile))
  const isScaled = differ(size, raw)
  return { ...size, ...pixels, frames: 1, timing: {}, isPhoto: true, content: "photo", isScaled, signal }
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

const metadataOf = (file: Buffer): Promise<Metadata> => sharp(file, { limitInputPixels: false }).metadata()

const headerOf = (metadata: Metadata, heif: Heif.Heif | undefined): Header => ({
  ...metadata.autoOrient,
  // Further pictures of an AVIF file are not frames.
  frames: heif === undefined ? metadata.pages ?? 1 : 1,
  decodedWhole: decodedWhole(metadata),
  isPhoto: metadata.format === "jpeg" || heif !== undefined
})

const decodeOther = async (file: Buffer, { heif, pixelsMax, png, signal }: Source, sizeOf: SizeOf): Promise<Pixels> => {
  const metadata = await metadataOf(file)
  const [{ frames, isPhoto = false }, upright] = [headerOf(metadata, heif), metadata.autoOrient]
  signal.throwIfAborted()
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
  // Lossy files have lost the colours of thin lines already, and their decoders are faster if they scale.
  const isLossy = isPhoto || (metadata.format === "webp" && !file.includes("VP8L"))
  const unscaled = isScaled && !isLossy && fitsUnscaled(upright, frames)
    ? { ...upright, frames, signal, ...await rawOf(source, upright) }
    : undefined
  const raster = { ...size, frames, ...await rawOf(unscaled === undefined ? source : open(unscaled), size, profile) }
  const timing = frames > 1 ? timingOf(metadata.delay ?? [], metadata.loop ?? 0) : {}
  return { ...raster, timing, isPhoto, isScaled, signal, content: isPhoto ? "photo" : contentOf(unscaled ?? raster) }
}

/** Returns an animated PNG as WebP, and any other file as it is. */
const withReadableFrames = ({ apng, file, header: { frames }, png, signal }: Source, sizeOf: SizeOf) => {
  if (apng === undefined) return file
  const colours = apng.colours.filter(({ type }) => png === undefined || type !== "iCCP")
  return Apng.toWebp({ ...apng, colours }, fitsUnscaled(apng, frames) ? apng : sizeOf(apng, frames), signal)
}

/** Replaces a refusal by a better one, if the file is of another kind. */
const explain = (file: Buffer) => (cause: unknown): never => {
  if (file.length === 0) throw new NotAPicture({ reason: "The file is empty" })
  if (!(cause instanceof NotAPicture)) throw cause
  const [kind, sequence] = [FileKind.unlessPicture(file), Heif.sequenceFormatOf(file)]
  if (kind !== undefined) throw unsupported(kind)
  throw sequence !== undefined && cause.reason === damaged().reason ? unsupportedAnimation(sequence) : cause
}

/** Checks the limits, and decodes no pixel. Rejects with `NotAPicture` if the file is at fault. */
export const inspect = (bytes: Uint8Array, pixelsMax: number): Promise<Inspected> => {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  return orRefuse(async () => {
    Parts.check(file)
    const [heif, png, apng] = [Heif.parse(file), PngColours.of(file), Apng.parse(file)]
    const header = heif?.isHevc === true
      ? { ...heif.size, frames: 1, decodedWhole: "HEIC", isPhoto: true }
      : apng === undefined
      ? headerOf(await metadataOf(file), heif)
      : { width: apng.width, height: apng.height, frames: apng.frames.length }
    check(header, pixelsMax)
    return { file, header, pixelsMax, heif, png, apng }
  }).catch(explain(file))
}

/** Rejects with `NotAPicture` if the file is at fault. */
export const decode = (source: Source, sizeOf: SizeOf): Promise<Pixels> => {
  const decoded = source.heif?.isHevc === true
    ? decodeHeic(source, sizeOf)
    : orRefuse(async () => decodeOther(await withReadableFrames(source, sizeOf), source, sizeOf))
  return decoded.catch(explain(source.file))
}
