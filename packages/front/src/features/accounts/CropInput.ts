/** Parses which part of an uploaded avatar or header a person or a group wants to show. */
import { Effect } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import { valuesOf } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import type { Part } from "../media/pictures/Encoding.ts"

/** Four numbers with many digits. */
const Crop = Input.maybe(Input.shortText(200))

export const fields = { avatar_crop: Crop, header_crop: Crop }

const about = (which: string): string =>
  `The part of the uploaded \`${which}\` to keep: \`left,top,width,height\`, as fractions of the upright picture`

export const descriptions = { avatar_crop: about("avatar"), header_crop: about("header") }

/** Clients round their fractions. */
const endMax = 1.001

const partOf = (
  request: Request,
  which: string,
  text: string | null | undefined
): Effect.Effect<Part | undefined, ApiError> => {
  const name = `${which}_crop`
  // Any other text in place of the file is what an app has read, and sends back.
  if (valuesOf(request.fields, [which]).some((value) => typeof value === "string" && value.startsWith("data:"))) {
    return refuse(`${which} must be a file in a multipart body`)
  }
  if (!text) return Effect.succeed(undefined)
  if (!request.files.get(which)?.length) return refuse(`${name} needs the file ${which} in the same request`)
  const numbers = text.split(",").map((number) => number.trim() === "" ? NaN : Number(number))
  const [left = NaN, top = NaN, width = NaN, height = NaN] = numbers
  const fits = (start: number, length: number): boolean => start >= 0 && length > 0 && start + length <= endMax
  return numbers.length === 4 && fits(left, width) && fits(top, height)
    ? Effect.succeed({ left, top, width, height })
    : Effect.fail(
      invalid(`Validation failed: ${name} must be left,top,width,height within the picture, as fractions from 0 to 1`)
    )
}

export const partsOf = (
  request: Request,
  input: { readonly [Name in keyof typeof fields]?: string | null | undefined }
): Effect.Effect<Readonly<Record<"avatar" | "header", Part | undefined>>, ApiError> =>
  Effect.all({
    avatar: partOf(request, "avatar", input.avatar_crop),
    header: partOf(request, "header", input.header_crop)
  })
