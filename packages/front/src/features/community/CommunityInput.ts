/** Checks that the community's routes share. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Effect } from "effect"
import { type ApiError, invalid, notFound } from "../../http/Errors.ts"
import type { Request } from "../../http/Route.ts"

export const refuse = (problem: string): Effect.Effect<never, ApiError> =>
  Effect.fail(invalid(`Validation failed: ${problem}`))

/** Returns the text without the space around it. `max` is in characters. */
export const optionalText = (field: string, text: string, max: number): Effect.Effect<string, ApiError> =>
  TextLength.fits(text.trim(), max)
    ? Effect.succeed(text.trim())
    : refuse(`${field} is too long (maximum is ${max} characters)`)

export const requiredText = (field: string, text: string, max: number): Effect.Effect<string, ApiError> =>
  text.trim() === "" ? refuse(`${field} can't be blank`) : optionalText(field, text, max)

export const found = <A>(value: A | undefined): Effect.Effect<A, ApiError> =>
  value === undefined ? Effect.fail(notFound()) : Effect.succeed(value)

/** Returns the id at the start of the path's parameters. */
export const idIn = (request: Request): Effect.Effect<bigint, ApiError> => found(Snowflake.parse(request.params[0]!))
