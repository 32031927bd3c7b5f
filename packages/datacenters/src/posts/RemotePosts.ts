/** Implements the port `RemotePosts` of fronts. */
import type { PostCache, RemotePosts } from "@rookery/front/read/RemotePosts"
import { Effect } from "effect"
import { remoteOwnerOf, type Topology } from "../Topology.ts"
import * as Histories from "./Histories.ts"
import * as PostContents from "./PostContents.ts"

/** Maximum concurrent requests to owners. Each asks for many posts. */
const loadsMax = 16

/** How long a page waits for the texts of remote posts, in milliseconds. */
const waitMillis = 1_500

/** Combines the caches of local and remote posts. */
const combine = (own: PostCache, remote: PostCache, isRemote: (id: bigint) => boolean): PostCache => ({
  all: (ids) => {
    const remoteIds = ids.filter(isRemote)
    if (remoteIds.length === 0) return own.all(ids)
    const ownIds = ids.filter((id) => !isRemote(id))
    return Effect.map(
      Effect.all([own.all(ownIds), remote.all(remoteIds)], { concurrency: 2 }),
      ([ownPosts, remotePosts]) => {
        let [nextOwn, nextRemote] = [0, 0]
        return ids.map((id) => isRemote(id) ? remotePosts[nextRemote++] : ownPosts[nextOwn++])
      }
    )
  },
  unavailablePosts: remote.unavailablePosts,
  invalidate: (id) => isRemote(id) ? remote.invalidate(id) : own.invalidate(id),
  clear: () => {
    own.clear()
    remote.clear()
  },
  revalidate: () => {
    own.revalidate()
    remote.revalidate()
  }
})

/** Makes the port from a source of contents. */
export const of = (topology: Topology, { byIds, fill }: PostContents.PostContents): RemotePosts => {
  const isRemote = (id: bigint): boolean => remoteOwnerOf(topology, id) !== undefined
  return {
    isRemote,
    addTo: (own, makeCache) => Effect.map(makeCache({ byIds, loadsMax }), (remote) => combine(own, remote, isRemote)),
    fill: (post, before) =>
      Effect.map(fill(post), (filled) => before?.id === post.id ? PostContents.withContent(filled, before) : filled),
    history: (post) => Histories.of(topology, post),
    filterFor: (origin) => origin
  }
}

export const make = (topology: Topology) =>
  Effect.map(PostContents.make(topology, waitMillis), (contents) => of(topology, contents))
