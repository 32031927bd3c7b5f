/** What changes of hashtags invalidate. Featured hashtags are not cached. */
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"

/**
 * The person followed or unfollowed a hashtag or a feed. If their window does not answer now, the outbox updates it.
 * A repeated request has no `outboxId`, but its first attempt may have failed before the invalidation.
 */
export const followed = (
  deps: Pick<Deps, "blocksAndMutes" | "bus" | "calls">,
  me: Account,
  outboxId: bigint | undefined
): Effect.Effect<void> =>
  Effect.andThen(
    RelationChanges.viewerContext(deps, me),
    outboxId === undefined ? Effect.void : Effect.ignore(deps.calls.resumeRelation(me.id, outboxId))
  )
