/**
 * Ends sanctions whose time is over, deletes the posts that the staff of other datacenters has named, and withholds or
 * restores reactions. One runner at a time does this, in each datacenter.
 */
import * as Jobs from "@rookery/observe/Jobs"
import { PostOwner } from "@rookery/protocol/PostOwner"
import { type PostRemoval, SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import type { Runtime } from "../Runtime.ts"

const intervalMillis = 2_000
const batchMax = 100

export const start = (runner: Runtime) =>
  Effect.gen(function*() {
    const sanctions = yield* SanctionStore
    const postOwner = yield* PostOwner.client
    const removePost = ({ by, post, reason }: PostRemoval) =>
      postOwner(String(post)).Moderate({ by, reason }).pipe(
        Effect.catchTag("NotFound", () => Effect.void),
        Effect.timeout(runner.settings.messageTimeoutMillis),
        Effect.andThen(sanctions.completePostRemoval(post))
      )
    const round = Effect.gen(function*() {
      yield* Effect.repeat(sanctions.expire(batchMax), { while: (count) => count === batchMax })
      yield* Effect.forEach(yield* sanctions.postRemovals(batchMax), removePost, { discard: true })
      return (yield* sanctions.reviewReactions()) ? Jobs.after(0) : undefined
    })
    const failure = "carrying out decisions of the staff failed; trying again"
    yield* Jobs.singleton(
      { name: "sanctions", everyMillis: intervalMillis, when: PendingWork.sanctions, failure },
      round
    )
  })
