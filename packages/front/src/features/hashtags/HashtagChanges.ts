/** What changes of hashtags invalidate. Featured hashtags are not cached. */
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"

/** The person followed or unfollowed a hashtag or a feed. If their window does not answer now, the outbox updates it. */
export const followed = (
  deps: Pick<Deps, "blocksAndMutes" | "bus" | "calls">,
  me: Account,
  outboxId: bigint
): Effect.Effect<void> =>
  Effect.andThen(RelationChanges.viewerContext(deps, me), Effect.ignore(deps.calls.resumeRelation(me.id, outboxId)))
