/** Gives rows to the posts of other cells that an import is about to like or repost, as a front does before a like. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { int8s } from "@rookery/store/db/Statement"
import type { Act } from "@rookery/store/imports/ImportLikes"
import { Array, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { ownerOf } from "../Datacenters.ts"
import { unanswered } from "../links/DatacenterCalls.ts"
import type { Positions } from "../messages/Positions.ts"
import { postsMax } from "../messages/requests/ReadRequests.ts"
import { apply } from "../postgres/Apply.ts"
import * as RestrictionsLive from "../restrictions/RestrictionsLive.ts"
import * as StateRequests from "../rows/StateRequests.ts"
import type { Linked } from "../Topology.ts"

/** Each owner takes a connection to the database, which the cell's requests need too. */
const ownersAtOnce = 4

export const makeKeep = Effect.fnUntraced(function*(topology: Linked) {
  const sql = yield* SqlClient.SqlClient
  const { datacenters } = topology
  const { shardOf } = yield* ShardDirectory.make
  // The age of a post matters only if its owner has not confirmed it.
  const settings = { datacenters, shardOf, tombstoneMillis: Date.now() }
  const { restrictions } = yield* RestrictionsLive.addForCommand(topology, shardOf, "running")
  /** An import can be repeated, so it fails instead of queueing the posts. */
  const catchUp = (owner: number, positions: Positions) =>
    Effect.catchTag(
      restrictions.catchUp(owner, positions),
      "NotCaughtUp",
      ({ message }) => unanswered(topology, owner, message)
    )
  const fetch = Effect.fnUntraced(function*(owner: number, ids: ReadonlyArray<PostId>) {
    for (const some of Array.chunksOf(ids, postsMax)) {
      const { changes } = yield* StateRequests.ask(topology, owner, { ids: some })
      const positions = changes[0]?.senderPositions
      if (positions !== undefined) yield* catchUp(owner, positions)
      yield* apply(sql, settings, owner, changes, { confirmed: true, wanted: some })
    }
  })
  return Effect.fnUntraced(function*(likes: ReadonlyArray<Act>) {
    const ids = int8s(likes.map(({ post }) => post))
    const missing = yield* sql<{ id: PostId }>`
      SELECT id FROM unnest(${ids}) AS id WHERE is_remote(id) EXCEPT SELECT id FROM posts WHERE id = ANY(${ids})`
    const byOwner = Map.groupBy(missing.map(({ id }) => id), (id) => ownerOf(datacenters, id)!)
    yield* Effect.forEach(byOwner, ([owner, own]) => fetch(owner, own), { concurrency: ownersAtOnce, discard: true })
  })
})
