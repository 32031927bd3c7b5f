/** Deletes posts and resolves reports for operators. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { PostOwner } from "@rookery/protocol/PostOwner"
import { trackRetries } from "@rookery/protocol/TrackRetries"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { Sharding } from "effect/cluster"
import { AdminError } from "./AdminError.ts"

const CALL_LIMIT = "15 seconds"
const PAGE = 200

export const idOf = (text: string): Effect.Effect<bigint, AdminError> => {
  const id = Snowflake.parse(text)
  return id === undefined ? Effect.fail(new AdminError({ message: `"${text}" is not an id` })) : Effect.succeed(id)
}

/** Deletes a post through its actor. Needs a runner. */
export const deleteThroughActor = Effect.fnUntraced(function*(text: string, reason: string) {
  const id = yield* idOf(text)
  const client = yield* (yield* Sharding.Sharding).makeClient(PostOwner)
  return yield* trackRetries((again) => client(`${id}`).Moderate({ by: null, reason, again })).pipe(
    // The cluster resends only the second attempt by itself (`FencedWrites.ts`).
    Effect.retry({ times: 1, while: (error) => error._tag === "Unavailable" }),
    Effect.timeout(CALL_LIMIT),
    Effect.mapError((error) =>
      new AdminError({
        message: error._tag === "NotFound"
          ? `there is no post ${text}`
          : `the cluster refused the change: ${error.message || error._tag}`
      })
    )
  )
})

/** Deletes a post in the database, for when no actor can be reached. Servers find the deletion in the outbox. */
export const deleteFromStore = Effect.fnUntraced(function*(text: string, reason: string) {
  const id = yield* idOf(text)
  const removed = yield* (yield* PostStore).remove(id as PostId, { by: null, reason })
  return removed?.post ?? (yield* new AdminError({ message: `there is no post ${text}` }))
})

/** Newest first. */
export const reports = (resolved: boolean) =>
  Effect.flatMap(
    ModerationStore,
    (moderation) =>
      moderation.reports(
        { resolved, reporter: undefined, target: undefined },
        { before: undefined, after: undefined, limit: PAGE }
      )
  )

export const resolve = Effect.fnUntraced(function*(text: string, reason: string) {
  const id = yield* idOf(text)
  const report = yield* (yield* ModerationStore).setResolved(id, true, { by: null, reason })
  return report ?? (yield* new AdminError({ message: `there is no report ${text}` }))
})
