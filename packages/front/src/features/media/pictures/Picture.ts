/** Converts uploaded pictures to the form that is stored. It decodes, rotates, scales and encodes them again. */
import type { EmojiPictures } from "@rookery/store/community/ArtworkStore"
import { Effect, Semaphore } from "effect"
import type { Logo } from "./Artwork.ts"
import type * as Decoding from "./Decoding.ts"
import type * as Encoding from "./Encoding.ts"
import * as Memory from "./Memory.ts"
import { NotAPicture } from "./PictureLimits.ts"
import * as Processor from "./Processor.ts"

export { NotAPicture }

/** The accepted formats, as MIME types. Some systems have a type of its own for animated PNG. */
export const mimeTypes: ReadonlyArray<string> = ["jpeg", "png", "apng", "gif", "webp", "avif", "heic", "heif"].map((
  format
) => `image/${format}`)

const shapes = { avatar: { width: 400, height: 400 }, header: { width: 1_500, height: 500 } }

/** Loads the image library with the first picture, since it slows down the start. */
const load = (): Promise<typeof Decoding> => {
  if (Processor.problem() === undefined) return import("./Decoding.ts")
  throw new NotAPicture({ reason: "This server cannot take pictures, since its processor lacks x86-64-v2" })
}

/**
 * An interruption aborts the signal, and then waits for the work, which holds its memory until it ends. A failure that
 * is not the file's fault is a defect.
 */
const attempt = <A>(work: (signal: AbortSignal) => Promise<A>): Effect.Effect<A, NotAPicture> =>
  Effect.callback((resume, signal) => {
    const ended = work(signal).then(
      (result) => resume(Effect.succeed(result)),
      (cause: unknown) => resume(cause instanceof NotAPicture ? Effect.fail(cause) : Effect.die(cause))
    )
    return Effect.promise(() => ended)
  })

/** In megabytes. Uploads, links and the staff's pictures share it, since they share the process. */
const memory = Semaphore.makeUnsafe(Memory.megabytesMax)

/** Waits until there is memory for the picture's pixels. It can be interrupted even in a `FairQueue`. */
const convert = <A>(
  input: Uint8Array,
  pixelsMax: number,
  run: (source: Decoding.Source) => Promise<A>
): Effect.Effect<A, NotAPicture> =>
  attempt(async () => (await load()).inspect(input, pixelsMax)).pipe(
    Effect.flatMap((inspected) =>
      memory.withPermits(Memory.megabytesOf(inspected.header))(attempt((signal) => run({ ...inspected, signal })))
    ),
    Effect.interruptible
  )

const encoding = (): Promise<typeof Encoding> => import("./Encoding.ts")

/**
 * Prepares a picture for a post. It uses one core for up to several seconds, so callers must limit how many run at
 * once.
 */
export const prepare = (input: Uint8Array, pixelsMax: number): Effect.Effect<Encoding.Prepared, NotAPicture> =>
  convert(input, pixelsMax, async (source) => (await encoding()).prepare(source))

/** Crops a picture to the shape of an avatar or header. It keeps the middle of `part`, or of the whole picture. */
export const crop = (
  input: Uint8Array,
  pixelsMax: number,
  which: "avatar" | "header",
  part?: Encoding.Part
): Effect.Effect<Encoding.Cropped, NotAPicture> =>
  convert(input, pixelsMax, async (source) => (await encoding()).crop(source, shapes[which], part))

/** Makes only a small WebP of the first frame, for a link preview. */
export const still = (
  input: Uint8Array,
  pixelsMax: number
): Effect.Effect<Encoding.Encoded & { readonly blurhash: string }, NotAPicture> =>
  convert(input, pixelsMax, async (source) => (await encoding()).still(source))

export const logo = (input: Uint8Array, pixelsMax: number): Effect.Effect<Logo, NotAPicture> =>
  convert(input, pixelsMax, async (source) => (await import("./Artwork.ts")).logo(source))

export const emoji = (input: Uint8Array, pixelsMax: number): Effect.Effect<EmojiPictures, NotAPicture> =>
  convert(input, pixelsMax, async (source) => (await import("./Artwork.ts")).emoji(source))
