/** Converts uploaded pictures to the form that is stored. It decodes, rotates, scales and encodes them again. */
import type { EmojiPictures } from "@rookery/store/community/ArtworkStore"
import { Effect } from "effect"
import type { Logo } from "./Artwork.ts"
import type * as Encoding from "./Encoding.ts"
import { NotAPicture } from "./PictureLimits.ts"
import * as Processor from "./Processor.ts"

export { NotAPicture }

/** The accepted formats, as MIME types. Some systems have a type of its own for animated PNG. */
export const mimeTypes: ReadonlyArray<string> = ["jpeg", "png", "apng", "gif", "webp", "avif", "heic", "heif"].map((
  format
) => `image/${format}`)

const shapes = { avatar: { width: 400, height: 400 }, header: { width: 1_500, height: 500 } }

const load = (): Promise<typeof Encoding> => {
  if (Processor.problem() === undefined) return import("./Encoding.ts")
  throw new NotAPicture({ reason: "This server cannot take pictures, since its processor lacks x86-64-v2" })
}

/**
 * Loads the image library with the first picture, since it slows down the start. A failure that is not the file's
 * fault is a defect.
 */
const convert = <A>(run: (encoding: typeof Encoding) => Promise<A>): Effect.Effect<A, NotAPicture> =>
  Effect.tryPromise({ try: async () => run(await load()), catch: (cause) => cause }).pipe(
    Effect.catch((cause) => cause instanceof NotAPicture ? Effect.fail(cause) : Effect.die(cause))
  )

/**
 * Prepares a picture for a post. It uses one core for up to several seconds, so callers must limit how many run at
 * once.
 */
export const prepare = (input: Uint8Array, pixelsMax: number): Effect.Effect<Encoding.Prepared, NotAPicture> =>
  convert((encoding) => encoding.prepare(input, pixelsMax))

/** Crops a picture to the shape of an avatar or header. It keeps the middle of `part`, or of the whole picture. */
export const crop = (
  input: Uint8Array,
  pixelsMax: number,
  which: "avatar" | "header",
  part?: Encoding.Part
): Effect.Effect<Encoding.Cropped, NotAPicture> =>
  convert((encoding) => encoding.crop(input, pixelsMax, shapes[which], part))

/** Makes only a small WebP of the first frame, for a link preview. */
export const still = (
  input: Uint8Array,
  pixelsMax: number
): Effect.Effect<Encoding.Encoded & { readonly blurhash: string }, NotAPicture> =>
  convert((encoding) => encoding.still(input, pixelsMax))

export const logo = (input: Uint8Array, pixelsMax: number): Effect.Effect<Logo, NotAPicture> =>
  convert(async () => (await import("./Artwork.ts")).logo(input, pixelsMax))

export const emoji = (input: Uint8Array, pixelsMax: number): Effect.Effect<EmojiPictures, NotAPicture> =>
  convert(async () => (await import("./Artwork.ts")).emoji(input, pixelsMax))
