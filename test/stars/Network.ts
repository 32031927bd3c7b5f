/** Accounts, follows and old posts, written without the actors. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { importAccounts, importEdges, importPosts } from "@rookery/store/graph/BulkImport"
import { Array as Arrays, Effect } from "effect"

let made = 0n

export const idAgo = (millis: number): bigint => Snowflake.floorAt(Date.now() - millis) + ++made

export const people = Effect.fnUntraced(function*(count: number) {
  const { shardOf } = yield* ShardDirectory.make
  const ids = Array.from({ length: count }, () => idAgo(7_200_000))
  const accounts = ids.map((id) => ({ id, shard: shardOf(String(id)), username: `u${id}` }))
  return (yield* Effect.forEach(Arrays.chunksOf(accounts, 1_000), importAccounts)).flat()
})

export const follow = (reader, authors) => importEdges(authors.map(({ id }) => ({ follower: reader.id, followee: id })))

/** One post for each author. Returns the ids, newest first. */
export const write = (authors, agoMillis = 3_600_000) =>
  Effect.suspend(() => {
    const posts = authors.map(({ id, no }) => ({ id: idAgo(agoMillis), author: id, authorNo: no, text: "hello" }))
    return Effect.as(importPosts(posts), posts.map(({ id }) => id).toReversed())
  })
