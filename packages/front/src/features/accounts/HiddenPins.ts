/** A pin that nobody sees cannot be found to be removed, so it gives way to a new one. Until then it stays. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"

/** Returns the pin that makes room for `post`, if that is needed. `keeper` sees every pin that anybody sees. */
export const givingWay = (
  deps: Pick<Deps, "hydration" | "reader">,
  keeper: Account,
  pins: ReadonlyArray<PostId>,
  post: PostId
): Effect.Effect<PostId | undefined, StoreError> =>
  pins.length < Limits.pinsMax || pins.includes(post) ? Effect.undefined : Effect.map(
    deps.reader.visible(keeper, pins, "named"),
    (shown) =>
      pins.findLast((id) => !shown.some(({ rendered }) => rendered.id === id) && !deps.hydration.isUnavailable(id))
  )
