/**
 * Converts animated PNG, since our decoder sees only a still picture in it. Each frame becomes a PNG of its own, and
 * the frames are drawn on top of each other. Source: the APNG part of "Portable Network Graphics Specification (Third
 * Edition)", W3C.
 */
import type { Size } from "@rookery/domain/media/Media"
import sharp from "sharp"
import { secondsMax, timingOf, tooSlow } from "./PictureLimits.ts"
import { type Chunk, chunksOf, fileOf } from "./Png.ts"

interface Frame extends Size {
  readonly left: number
  readonly top: number
  /** In milliseconds. */
  readonly delay: number
  readonly disposal: number
  readonly isBlended: boolean
  /** Compressed pixels. */
  readonly data: Array<Buffer>
}

export interface Animation extends Size {
  readonly frames: ReadonlyArray<Frame>
  /** How often to play it; 0 for ever. */
  readonly loop: number
  /** The chunks that each frame needs: the header, and those for colours. */
  readonly header: Buffer
  readonly colours: ReadonlyArray<Chunk>
}

const headerBytes = 13
const controlBytes = 26

const colourTypes: ReadonlySet<string> = new Set(["PLTE", "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "sBIT"])

/**
 * Limit for all colour chunks, since every frame repeats them. Colour profiles are rarely larger than a few kilobytes.
 */
const colourBytesMax = 1024 * 1024

/** What happens to a frame's area before the next frame. */
const disposals = { keep: 0, clear: 1, restore: 2 } as const

/** Minimum delay in milliseconds. Browsers do not play animations faster. */
const delayMin = 10

const broken = (): Error => new Error("the animation is damaged")

const frameOf = (control: Buffer, canvas: Size): Frame => {
  if (control.length !== controlBytes) throw broken()
  const [width, height, left, top] = [4, 8, 12, 16].map((at) => control.readUInt32BE(at)) as [
    number,
    number,
    number,
    number
  ]
  if (width === 0 || height === 0 || left + width > canvas.width || top + height > canvas.height) throw broken()
  const seconds = control.readUInt16BE(20) / (control.readUInt16BE(22) || 100)
  const delay = Math.max(delayMin, Math.round(seconds * 1_000))
  return { width, height, left, top, delay, disposal: control[24]!, isBlended: control[25] === 1, data: [] }
}

/**
 * Reads the structure of an animation, without its pixels. Returns undefined if the file is not an animated PNG. Throws
 * if it is damaged.
 */
export const parse = (file: Uint8Array): Animation | undefined => {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.byteLength)
  const frames: Array<Frame> = []
  const colours: Array<Chunk> = []
  let [header, loop]: [Buffer | undefined, number | undefined] = [undefined, undefined]
  let canvas: Size = { width: 0, height: 0 }
  let colourBytes = 0
  for (const chunk of chunksOf(bytes)) {
    const { data, type } = chunk
    if (type === "IHDR" && data.length === headerBytes) {
      // The frames so far were checked against the first canvas.
      if (header !== undefined) throw broken()
      header = data
      canvas = { width: data.readUInt32BE(0), height: data.readUInt32BE(4) }
    } else if (type === "acTL" && data.length === 8) loop = data.readUInt32BE(4)
    // An animation has its `acTL` chunk before the first picture. So this is a still PNG.
    else if (type === "IDAT" && loop === undefined) return undefined
    // Without a frame before it, this picture is not part of the animation. It is for programs that cannot play one.
    else if (type === "IDAT") frames.at(-1)?.data.push(data)
    else if (type === "fcTL") frames.push(frameOf(data, canvas))
    else if (type === "fdAT") frames.at(-1)?.data.push(data.subarray(4))
    // Decoders use the first chunk of each type.
    else if (colourTypes.has(type) && !colours.some((other) => other.type === type)) {
      colourBytes += data.length
      if (colourBytes > colourBytesMax) throw broken()
      colours.push(chunk)
    }
  }
  return header === undefined || loop === undefined || frames.length < 2
    ? undefined
    : { ...canvas, frames, loop, header, colours }
}

/** Makes a PNG of one frame. */
const pngOf = ({ colours, header }: Animation, { data, height, width }: Frame): Buffer => {
  const own = Buffer.from(header)
  own.writeUInt32BE(width, 0)
  own.writeUInt32BE(height, 4)
  const pixels: Chunk = { type: "IDAT", data: Buffer.concat(data) }
  return fileOf([{ type: "IHDR", data: own }, ...colours, pixels, { type: "IEND", data: Buffer.alloc(0) }])
}

const channels = 4

/** Calls `visit` with the start and the end of each row of the frame's area in the canvas. */
const eachRow = (
  { width: canvasWidth }: Size,
  { height, left, top, width }: Frame,
  visit: (start: number, end: number, row: number) => void
): void => {
  for (let row = 0; row < height; row++) {
    const start = ((top + row) * canvasWidth + left) * channels
    visit(start, start + width * channels, row)
  }
}

/** Returns the canvas with the frame on it. */
const draw = async (canvas: Buffer, animation: Size, frame: Frame, pixels: Buffer): Promise<Buffer> => {
  const { height, isBlended, left, top, width } = frame
  if (isBlended) {
    return sharp(canvas, { raw: { width: animation.width, height: animation.height, channels } })
      .composite([{ input: pixels, raw: { width, height, channels }, left, top }]).raw().toBuffer()
  }
  eachRow(
    animation,
    frame,
    (start, end, row) => void pixels.copy(canvas, start, row * (end - start), (row + 1) * (end - start))
  )
  return canvas
}

/**
 * Converts the animation to WebP without loss, which our decoder reads. All frames are in memory at once, scaled to
 * `size` and with four bytes for each pixel, so check their number first. Rejects if a frame is damaged.
 */
export const toWebp = async (animation: Animation, size: Size, signal: AbortSignal): Promise<Buffer> => {
  const deadline = performance.now() + 1_000 * secondsMax
  const { frames, height, loop, width } = animation
  let canvas: Buffer = Buffer.alloc(width * height * channels)
  const frameBytes = size.width * size.height * channels
  const film = Buffer.alloc(frameBytes * frames.length)
  for (const [i, frame] of frames.entries()) {
    signal.throwIfAborted()
    if (performance.now() > deadline) throw tooSlow()
    const pixels = await sharp(pngOf(animation, frame), { limitInputPixels: width * height, failOn: "error" })
      .pipelineColourspace("srgb").toColourspace("srgb").ensureAlpha().raw({ depth: "uchar" }).toBuffer()
    if (pixels.length !== frame.width * frame.height * channels) throw broken()
    const before = frame.disposal === disposals.restore ? Buffer.from(canvas) : undefined
    canvas = await draw(canvas, animation, frame, pixels)
    const scaled = await sharp(canvas, { raw: { width, height, channels } })
      .resize(size.width, size.height, { fit: "fill" }).raw().toBuffer()
    scaled.copy(film, i * frameBytes)
    if (before !== undefined) canvas = before
    else if (frame.disposal === disposals.clear) {
      eachRow(animation, frame, (start, end) => void canvas.fill(0, start, end))
    }
  }
  const raw = { width: size.width, height: size.height * frames.length, channels, pageHeight: size.height } as const
  return sharp(film, { raw, limitInputPixels: false }).timeout({ seconds: secondsMax })
    .webp({ lossless: true, effort: 0, ...timingOf(frames.map(({ delay }) => delay), loop) }).toBuffer()
}
