/**
 * Turns request parameters into the optional content of a new, scheduled or edited post
 * (docs/development/post-parts.md).
 */
import { ActivityType } from "@rookery/domain/posts/ActivityTypes"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Effect, Result, Schema } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as CustomInput from "../activities/CustomInput.ts"
import * as QuoteInput from "../quotes/QuoteInput.ts"
import * as ReplyInput from "../replies/ReplyInput.ts"

/** The parameters, under their names in the client API. */
export const parameters = {
  ...ReplyInput.parameters,
  activity_type: Input.maybe(Schema.Union([ActivityType.check(Input.noPlaceholder), Schema.Literal("")])),
  custom: Input.maybe(CustomInput.Custom),
  ...QuoteInput.parameters
}

type Given = Schema.Struct.Type<typeof parameters>

/** One line for each field. Undefined keeps the field in an edit, and null removes it. */
const changesOf = ({ activity_type: activityType, custom }: Given): Result.Result<Parts.Changes, string> =>
  Result.all({
    activityType: Result.succeed(activityType === "" ? null : activityType),
    custom: custom ? CustomFields.textOf(custom) : Result.succeed(custom === undefined ? undefined : null)
  })

const refuse = (reason: string): ApiError => invalid(`Validation failed: ${reason}`)

const checked = <A>(result: Result.Result<A, string>): Effect.Effect<A, ApiError> =>
  Effect.mapError(Effect.fromResult(result), refuse)

/**
 * Returns the changes that a request asks for; undefined if there are none. `looked` has those that need more than the
 * request, such as a quote.
 */
export const patchOf = (
  given: Given,
  looked: Parts.Changes = {}
): Effect.Effect<PartsBlob.Patch | undefined, ApiError> =>
  Effect.map(
    checked(Result.flatMap(changesOf(given), (changes) => Parts.patchOf({ ...changes, ...looked }))),
    (patch) => Object.keys(patch).length > 0 ? patch : undefined
  )

/** Returns the parts of a new post; undefined for a plain one. */
export const blobOf = (
  given: Given,
  looked?: Parts.Changes
): Effect.Effect<PartsBlob.PartsBlob | undefined, ApiError> =>
  Effect.flatMap(
    patchOf(given, looked),
    (patch) => patch === undefined ? Effect.undefined : checked(PartsBlob.patched(undefined, patch))
  )
