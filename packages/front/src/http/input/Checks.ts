/** Checks of input that fail with 422, in Mastodon's words. */
import type { Code } from "@rookery/domain/errors/ErrorCodes"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Effect } from "effect"
import { type ApiError, invalid, withCode } from "../Errors.ts"

export const refuse = (problem: string, code: Code = "invalid", limit?: number): Effect.Effect<never, ApiError> =>
  Effect.fail(withCode(invalid(`Validation failed: ${problem}`), code, limit))

/** Returns the text without the space around it. `max` is in characters. */
export const optionalText = (field: string, text: string, max: number): Effect.Effect<string, ApiError> =>
  TextLength.fits(text.trim(), max)
    ? Effect.succeed(text.trim())
    : refuse(`${field} is too long (maximum is ${max} characters)`, "too_long", max)

export const requiredText = (field: string, text: string, max: number): Effect.Effect<string, ApiError> =>
  text.trim() === "" ? refuse(`${field} can't be blank`, "blank") : optionalText(field, text, max)
