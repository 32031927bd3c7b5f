/** Checks of input that fail with 422, in Mastodon's words. */
import * as TextLength from "@rookery/domain/internal/text/TextLength"
import { Effect } from "effect"
import { type ApiError, invalid } from "../Errors.ts"

export const refuse = (problem: string): Effect.Effect<never, ApiError> =>
  Effect.fail(invalid(`Validation failed: ${problem}`))

/** Returns the text without the space around it. `max` is in characters. */
export const optionalText = (field: string, text: string, max: number): Effect.Effect<string, ApiError> =>
  TextLength.fits(text.trim(), max)
    ? Effect.succeed(text.trim())
    : refuse(`${field} is too long (maximum is ${max} characters)`)

export const requiredText = (field: string, text: string, max: number): Effect.Effect<string, ApiError> =>
  text.trim() === "" ? refuse(`${field} can't be blank`) : optionalText(field, text, max)
