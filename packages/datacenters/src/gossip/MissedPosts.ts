/**
 * Repairs what digests cannot compare: posts that a sparse datacenter needs for reasons which their owner does not know
 * (`LocalInterests.ts`). It asks the owner for their ids, and fetches those that have no row. A lost edit needs no
 * repair, since fronts ask the owner for newer versions, and digests cover all tombstones.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { idTime } from "@rookery/store/ids/IdSource"
import { Effect } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import type { Followed } from "../rows/LocalInterests.ts"
import { nameOf } from "../Topology.ts"
import * as OwnerRequests from "./OwnerRequests.ts"
import type { Pass } from "./Repair.ts"

const fetchOf = Effect.fnUntraced(
  function*(pass: Pass, followed: Followed, from: bigint, to: bigint) {
    const { context, listener, origin } = pass
    // The announcements of younger posts may still be on their way.
    const lostBelow = Snowflake.floorAt((yield* idTime) - context.settings.graceMillis)
    const limit = ReadRequests.postsMax
    for (let maxId: bigint | undefined = to; maxId !== undefined;) {
      const { ids }: typeof ReadRequests.followed.answer.Type = yield* DatacenterCalls.ask(
        context,
        origin,
        ReadRequests.followed,
        { ...followed, maxId, sinceId: from === 0n ? 0n : from - 1n, minId: 0n, limit }
      )
      const missed = ids.length === 0 ? [] : yield* context.gossip.withoutRow(ids)
      if (missed.some((id) => id < lostBelow)) pass.repaired++
      yield* OwnerRequests.posts(context, listener, origin, missed)
      Metrics.gossipRepaired.at(nameOf(context, origin), "posts").value += missed.length
      maxId = ids.length < limit ? undefined : ids.at(-1)
    }
  }
)

/** Covers the ids from `oldest` on and below `to`, as far as their rows have not expired. */
export const fetch = Effect.fnUntraced(function*(pass: Pass, oldest: bigint, to: bigint) {
  const { context: { gossip }, origin } = pass
  const { askedOwners, rowsFrom } = yield* gossip.retention
  const from = oldest > rowsFrom ? oldest : rowsFrom
  if (!askedOwners.has(origin) || from >= to) return
  for (let author = 0n, tag = "";;) {
    const followed = yield* gossip.localNeeds(origin, author, tag)
    if (followed.authors.length + followed.tags.length === 0) return
    yield* fetchOf(pass, followed, from, to)
    author = followed.authors.at(-1) ?? author
    tag = followed.tags.at(-1) ?? tag
  }
})
