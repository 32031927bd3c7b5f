/** Turns request parameters into the optional content of a new, scheduled or edited post (docs/post-parts.md). */
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Effect, type Result, Schema } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"

/** The parameters, under their names in the client API. */
export const parameters = {
  quoted_status_id: Input.maybe(Schema.Unknown.check(Input.noPlaceholder))
}

type Given = Schema.Struct.Type<typeof parameters>

/** One line for each field. Undefined keeps the field in an edit, and null removes it. */
const changesOf = (_given: Given): Parts.Changes => ({})

const isGiven = (value: unknown): boolean =>
  Array.isArray(value) ? value.some(isGiven) : value !== undefined && value !== null && value !== ""

const refuse = (reason: string): ApiError => invalid(`Validation failed: ${reason}`)

const checked = <A>(result: Result.Result<A, string>): Effect.Effect<A, ApiError> =>
  Effect.mapError(Effect.fromResult(result), refuse)

/** Returns the changes that a request asks for; undefined if there are none. */
export const patchOf = (given: Given): Effect.Effect<PartsBlob.Patch | undefined, ApiError> =>
  // Ignoring an unsupported parameter would surprise people.
  isGiven(given.quoted_status_id)
    ? Effect.fail(refuse("Quotes are not supported"))
    : Effect.map(checked(Parts.patchOf(changesOf(given))), (patch) => Object.keys(patch).length > 0 ? patch : undefined)

/** Returns the parts of a new post; undefined for a plain one. */
export const blobOf = (given: Given): Effect.Effect<PartsBlob.PartsBlob | undefined, ApiError> =>
  Effect.flatMap(
    patchOf(given),
    (patch) => patch === undefined ? Effect.undefined : checked(PartsBlob.patched(undefined, patch))
  )
