/**
 * Fetches the text of remote posts for the search index of this datacenter. One loop for each owner requests the newest
 * missing texts, one request at a time. The texts go only into the index. The post cache is for posts that people read.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import * as PendingWork from "@rookery/store/PendingWork"
import { Clock, Effect } from "effect"
import type { ApplyListener } from "../gossip/ApplyListener.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import { wantsMax } from "../messages/PostContentCodec.ts"
import { nameOf } from "../Topology.ts"
import * as RemoteContents from "./RemoteContents.ts"

/** Requests missing texts once, if there are any. Returns the time until the next check, in milliseconds. */
export const fetch = (
  context: GossipContext,
  listener: ApplyListener,
  origin: number
): Effect.Effect<number, RemoteContents.AskOwnerError> =>
  Effect.gen(function*() {
    const { searchAgeMillis, searchTextMillis } = context.settings
    if (!context.links.state(nameOf(context, origin)).connected) return searchTextMillis
    const wants = yield* context.gossip.postsWithoutText(
      origin,
      Snowflake.floorAt((yield* Clock.currentTimeMillis) - searchAgeMillis),
      wantsMax
    )
    if (wants.length === 0) return searchTextMillis
    const { contents, missing } = yield* RemoteContents.askOwner(context, listener, origin, wants)
    const indexed = yield* context.gossip.addTexts([...contents.values()], missing)
    Metrics.remoteSearchTextFetches.at(nameOf(context, origin)).value += indexed
    // Texts of another version than the row are skipped, and requested again when the row of that version has arrived.
    return wants.length === wantsMax && indexed > 0 ? 0 : searchTextMillis
  })

export const start = (context: GossipContext, listener: ApplyListener, origin: number) => {
  const { searchAgeMillis, searchTextMillis: everyMillis } = context.settings
  const name = nameOf(context, origin)
  const failure = `fetching texts from ${name} for search failed; retrying`
  const job: Jobs.Job = { name: `remote-search-text:${name}`, everyMillis, retryMillis: "backoff", failure }
  const round = Effect.map(fetch(context, listener, origin), (pause) => pause === 0 ? Jobs.after(0) : undefined)
  const run = Effect.flatMap(
    Clock.currentTimeMillis,
    (now) =>
      Jobs.run({ ...job, when: PendingWork.remoteTexts(origin, Snowflake.floorAt(now - searchAgeMillis)) }, round)
  )
  return searchAgeMillis === 0 ? Effect.void : Jobs.onOneRunner(`gossip-words-${name}`, run)
}
