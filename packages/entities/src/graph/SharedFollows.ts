/** Shares the followees of home timelines and the follower sets of authors with the follow graph. */
import type { ActorLists } from "@rookery/graph/ActorLists"
import * as FollowGraph from "@rookery/graph/FollowGraph"
import type { FollowsElsewhere } from "@rookery/graph/RemoteLists"
import { graphListMax } from "@rookery/store/graph/GraphStore"
import { Effect } from "effect"
import * as FollowerCache from "../author/FollowerCache.ts"
import type { Settings } from "../Settings.ts"
import type { ReadonlyShard } from "../userTimeline/ShardWindows.ts"

/** Leave out `followerCache` if its sets are incomplete. They lack followers in other datacenters. */
export const make = (
  shards: ReadonlyMap<number, ReadonlyShard>,
  followerCache?: FollowerCache.ReadonlyFollowerCache
): ActorLists => ({
  followees: (shard, reader) => {
    const resident = shards.get(shard)?.byNo.get(reader)
    // The graph shares the array, and only reads it.
    return resident?.followees && { version: resident.followVersion, numbers: resident.followees as Uint32Array }
  },
  followers: (author) => {
    const cached = followerCache?.peek(author)
    // The graph bounds its work by the length of its lists.
    if (cached === undefined || cached.followers.count > graphListMax) return undefined
    return { version: cached.edgeSequence, numbers: FollowerCache.numbersOf(cached) }
  }
})

export interface GraphMemory {
  readonly graph: FollowGraph.FollowGraph
}

/** Makes the follow graph of a runner. It uses the lists that windows and authors have in memory anyway. */
export const makeGraph = (
  { graphBytesMax }: Settings,
  shards: ReadonlyMap<number, ReadonlyShard>,
  followerCache: FollowerCache.ReadonlyFollowerCache,
  elsewhere: FollowsElsewhere | undefined
) => {
  const lists = make(shards, elsewhere === undefined ? followerCache : undefined)
  return Effect.map(FollowGraph.make(graphBytesMax, lists, elsewhere), (graph): GraphMemory => ({ graph }))
}
