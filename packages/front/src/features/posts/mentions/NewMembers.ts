/**
 * A commit finds mentioned accounts among this datacenter's rows, and takes any other name for plain text. So a text
 * that names a new account of another datacenter has to wait for that account's row.
 */
import * as Audience from "@rookery/domain/posts/Audience"
import type { Visibility } from "@rookery/domain/posts/Post"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema, type Scope } from "effect"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"
import * as Waiting from "../../../datacenters/Waiting.ts"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, unavailable } from "../../../http/Errors.ts"

export interface Needs {
  /** Fails with 503 if the post would miss somebody whom it names. `names` are in lower case. */
  readonly awaitMentioned: (
    names: ReadonlyArray<string>,
    visibility: Visibility
  ) => Effect.Effect<void, ApiError | StoreError>
}

const Names = Schema.Array(Schema.String)

/** The answer has those of the names that the datacenter's own accounts have. */
const question = { name: "own-usernames", request: Names, answer: Names }

export const make = Effect.fnUntraced(function*(
  { accounts, hydration }: Pick<Deps, "accounts" | "hydration">
): Effect.fn.Return<Needs["awaitMentioned"], never, Scope.Scope> {
  const ask = yield* (yield* ScatterGather).share(question, accounts.ownUsernames)
  return Effect.fnUntraced(function*(names, visibility) {
    const unknown = hydration.hasRemotePosts && names.length > 0 ? yield* accounts.unknownUsernames(names) : []
    if (unknown.length === 0) return
    const { answers, missing } = yield* ask.all(unknown)
    const late = answers.flatMap(({ answer }) => answer)
    const haveArrived = Effect.map(accounts.unknownUsernames(late), ({ length }) => length === 0)
    if (late.length > 0 && !(yield* Waiting.until(haveArrived))) {
      return yield* Effect.fail(unavailable(`@${late[0]} is new and cannot be reached yet, try again shortly`, 5))
    }
    // Other posts have readers anyway, and must not fail during an outage because of a stray `@`.
    const doubted = unknown.find((name) => !late.includes(name))
    if (doubted !== undefined && missing.length > 0 && Audience.meansMessage(visibility)) {
      const reason =
        `@${doubted} is unknown here, and another datacenter cannot be reached. Check the name, or try again later`
      return yield* Effect.fail(unavailable(reason, 5))
    }
  })
})
