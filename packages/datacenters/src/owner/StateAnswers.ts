/** Answers the one request that a page of another datacenter sends to an owner: posts, counters and contents. */
import { Effect } from "effect"
import { isOwn } from "../Datacenters.ts"
import { answer } from "../links/DatacenterCalls.ts"
import * as Positions from "../messages/Positions.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import { encodeChanges } from "../messages/requests/ReplicationRequests.ts"
import { type Linked, nameOf } from "../Topology.ts"
import type { OwnedPost } from "./OwnedPosts.ts"
import type { OwnerCache } from "./OwnerCache.ts"

/** Leaves room for Base64 and for the counters within the limit of an answer. */
const changesAndContentsBytesMax = 256 * 1024

/** Leaves out the contents that do not fit. The asker fetches those separately. */
const encodeContents = (posts: ReadonlyArray<OwnedPost>, bytesMax: number): Uint8Array => {
  let bytes = 0
  const fitting = posts.filter(({ contentBytes }) => (bytes += contentBytes) <= bytesMax)
  return PostContentCodec.encodeAnswer({ contents: fitting.map(({ content }) => content), later: [] })
}

/** Answers until the scope closes. */
export const start = (topology: Linked, cache: OwnerCache) =>
  answer(
    topology,
    ReadRequests.states,
    Effect.fnUntraced(function*({ copyVersions, ids, rowVersions }, asker) {
      const wanted = ids.map((id, i) => [id, rowVersions?.[i] ?? 0] as const)
      const posts = yield* cache.posts(new Map(wanted.filter(([id]) => isOwn(topology.datacenters, id))), asker)
      const named = posts.map(({ positions }) => positions)
      const changes = encodeChanges(
        nameOf(topology, topology.datacenters.own),
        [...posts.map(({ announced }) => announced), ...posts.flatMap(({ poll }) => poll ?? [])],
        named.every((positions) => positions !== undefined) ? Positions.highest(named) : undefined
      )
      const copies = new Map(ids.map((id, i) => [id, copyVersions?.[i] ?? Infinity]))
      const lacking = posts.filter(({ announced: { id, repostOf, version } }) =>
        repostOf === null && copies.get(id)! < version
      )
      return {
        changes,
        totals: posts.map(({ totals }) => totals),
        authors: yield* cache.accounts([...new Set(posts.map(({ announced }) => announced.author))]),
        ...lacking.length > 0 && { contents: encodeContents(lacking, changesAndContentsBytesMax - changes.length) }
      }
    })
  )
