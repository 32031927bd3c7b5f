/** The parameter `custom`: an object, or in a form its JSON. */
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Parts from "@rookery/domain/posts/Parts"
import type { Post } from "@rookery/domain/posts/Post"
import { Effect, Result, Schema } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"

export const Custom = Schema.Union([Schema.Record(Schema.String, Schema.Unknown), Schema.String])

export const decodeMerge = Input.decoder(Schema.Struct({ custom: Custom }))

export const refusal = (reason: string): ApiError => invalid(`Validation failed: ${reason}`)

export const textOf = (given: typeof Custom.Type): Effect.Effect<string, ApiError> =>
  Effect.mapError(Effect.fromResult(CustomFields.textOf(given)), refusal)

interface Given {
  readonly status?: string | null
  readonly spoiler_text?: string | null
  readonly custom?: typeof Custom.Type | null
}

/**
 * Whether a new or `edited` post has custom fields in place of a text. A content warning that is sent alone still becomes
 * the text. Invalid fields count, so that the error is about them.
 */
export const replacesText = ({ custom, spoiler_text: warning, status }: Given, edited?: Post): boolean => {
  if (status?.trim() || warning?.trim()) return false
  if (custom === undefined) return CustomFields.hasAny(Parts.read(edited?.parts).custom)
  return custom !== null && custom !== "" &&
    Result.getOrElse(Result.map(CustomFields.textOf(custom), CustomFields.hasAny), () => true)
}

export const aboutMerge = "A JSON merge patch (RFC 7396): objects are merged, null removes a key, and other values " +
  `replace it. The patch and the result may have ${CustomFields.bytesMax} bytes each`
