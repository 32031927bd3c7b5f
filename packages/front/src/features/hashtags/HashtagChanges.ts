/** What changes of hashtags invalidate. Featured hashtags are not cached. */
import type { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"

/** The person followed or unfollowed a hashtag. */
export const followed = (deps: Pick<Deps, "blocksAndMutes" | "bus">, me: Account): Effect.Effect<void> =>
  RelationChanges.viewerContext(deps, me)
