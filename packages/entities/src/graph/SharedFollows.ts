/** Shares the followees of home timelines and the follower sets of authors with the follow graph. */
import * as FollowerSet from "@rookery/fanout/internal/FollowerSet"
import type { ActorLists } from "@rookery/graph/internal/ActorLists"
import * as FollowGraph from "@rookery/graph/internal/FollowGraph"
import type { Elsewhere } from "@rookery/graph/internal/RemoteLists"
import { graphListMax } from "@rookery/store/internal/graph/GraphStore"
import { Effect } from "effect"
import type { FollowerCache } from "../author/FollowerCache.ts"
import type { Settings } from "../Settings.ts"
import type { ShardWindows } from "../userTimeline/ShardWindows.ts"

/** Leave out `followerCache` if its sets are incomplete. They lack followers in other datacenters. */
export const make = (shards: ReadonlyMap<number, ShardWindows>, followerCache?: FollowerCache): ActorLists => ({
  followees: (shard, reader) => {
    const resident = shards.get(shard)?.byNo.get(reader)
    return resident?.followees && { version: resident.followVersion, numbers: resident.followees }
  },
  followers: (author) => {
    const cached = followerCache?.peek(author)
    // The graph bounds its work by the length of its lists.
    if (cached === undefined || cached.followers.count > graphListMax) return undefined
    return { version: cached.edgeSequence, numbers: FollowerSet.numbersOf(cached.followers) }
  }
})

export interface GraphMemory {
  readonly graph: FollowGraph.FollowGraph
}

/** Makes the follow graph of a runner. It uses the lists that windows and authors have in memory anyway. */
export const makeGraph = (
  { graphBytesMax }: Settings,
  shards: ReadonlyMap<number, ShardWindows>,
  followerCache: FollowerCache,
  elsewhere: Elsewhere | undefined
) => {
  const lists = make(shards, elsewhere === undefined ? followerCache : undefined)
  return Effect.map(FollowGraph.make(graphBytesMax, lists, elsewhere), (graph): GraphMemory => ({ graph }))
}
