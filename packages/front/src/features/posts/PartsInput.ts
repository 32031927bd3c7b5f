/**
 * Turns request parameters into the optional content of a new, scheduled or edited post
 * (docs/development/post-parts.md).
 */
import { ActivityType } from "@rookery/domain/posts/ActivityTypes"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Result, Schema } from "effect"
import { type ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as CustomInput from "../activities/CustomInput.ts"
import * as ServerFields from "../activities/ServerFields.ts"
import type { Identity } from "../auth/Identity.ts"
import * as QuoteInput from "../quotes/QuoteInput.ts"
import * as ReplyInput from "../replies/ReplyInput.ts"

/** The parameters, under their names in the client API. */
export const parameters = {
  ...ReplyInput.parameters,
  activity_type: Input.maybe(Schema.Union([ActivityType.check(Input.noPlaceholder), Schema.Literal("")])),
  custom: Input.maybe(CustomInput.Custom),
  shown_at: Input.maybe(Input.orBlank(Input.Instant)),
  ...QuoteInput.parameters
}

type Given = Schema.Struct.Type<typeof parameters>

/** The clock of the app's server may be this far ahead, as for its signed tokens. */
const clockLeadMillis = 60_000

const shownAtOf = (text: string): Result.Result<number, string> => {
  const at = IsoTime.instantOf(text)!
  const now = Date.now()
  if (at > now + clockLeadMillis) return Result.fail("shown_at is in the future")
  // A time near 0 comes from a device whose clock was never set.
  return at < Date.UTC(1970, 0, 2)
    ? Result.fail("shown_at is before 2 January 1970")
    : Result.succeed(Math.min(at, now))
}

/** One line for each field. Undefined keeps the field in an edit, and null removes it. */
const changesOf = (
  { activity_type: activityType, custom, shown_at: shownAt }: Given
): Result.Result<Parts.Changes, string> =>
  Result.all({
    activityType: Result.succeed(activityType === "" ? null : activityType),
    custom: custom ? CustomFields.textOf(custom) : Result.succeed(custom === undefined ? undefined : null),
    shownAt: typeof shownAt === "string" ? shownAtOf(shownAt) : Result.succeed(shownAt)
  })

const refuse = (reason: string): ApiError => invalid(`Validation failed: ${reason}`)

const checked = <A>(result: Result.Result<A, string>): Effect.Effect<A, ApiError> =>
  Effect.mapError(Effect.fromResult(result), refuse)

/** Who writes, and the parts of the post that they edit. */
interface Writer {
  readonly identity: Identity
  readonly before?: PartsBlob.PartsBlob | undefined
}

/**
 * Returns the changes that a request asks for; undefined if there are none. `looked` has those that need more than the
 * request, such as a quote.
 */
export const patchOf = Effect.fnUntraced(
  function*(deps: ServerFields.Needs, { before, identity }: Writer, given: Given, looked: Parts.Changes) {
    const changes = { ...yield* checked(changesOf(given)), ...looked }
    yield* ServerFields.check(deps, identity, changes, before)
    const patch = yield* checked(Parts.patchOf(changes))
    return Object.keys(patch).length > 0 ? patch : undefined
  }
)

/** Returns the parts of a new post; undefined for a plain one. */
export const blobOf = (
  ...given: Parameters<typeof patchOf>
): Effect.Effect<PartsBlob.PartsBlob | undefined, ApiError | StoreError> =>
  Effect.flatMap(
    patchOf(...given),
    (patch) => patch === undefined ? Effect.undefined : checked(PartsBlob.patched(undefined, patch))
  )
