/** A migrated database with all stores, and helpers to write test data. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PostDraft } from "@rookery/domain/posts/Post"
import { type AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import type { PublishRow } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import * as Drafts from "@rookery/testkit/Drafts"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer } from "effect"
import { inject } from "vitest"

/** Returns the stores and their `SqlClient` on a new database. Each call creates another one. */
export const makeLayer = () =>
  Layer.unwrap(
    Effect.map(TestCluster.database(inject("postgresUrl")), (url) => TestCluster.stores(url, "datacenter tests"))
  )

let lastId = 1_000n
export const newId = (): bigint => ++lastId

export const account = (username: string, id = newId() as AccountId) =>
  Effect.gen(function*() {
    const accounts = yield* AccountStore
    const created = yield* accounts.create({ id, shard: 1, username, email: null, passwordHash: null, admin: false })
    return typeof created === "string" ? yield* Effect.die(new Error(`${created} is taken`)) : created
  })

/** Makes the row of a post. `version` is the author's current one. */
export const row = (id: PostId, author: AccountRow, version: number, draft: Partial<PostDraft> = {}): PublishRow => ({
  id,
  author: author.id,
  version,
  requestKey: `key ${id}`,
  draft: Drafts.draft("hello", draft),
  claimMillis: 60_000
})

export const follow = (follower: AccountRow, followee: AccountRow, following = true) =>
  Effect.gen(function*() {
    const follows = yield* FollowStore
    const { followVersion } = (yield* follows.reader(follower.id))!
    return yield* follows.set({
      follower: follower.id,
      followee: followee.id,
      following,
      followVersion,
      claimMillis: 60_000
    })
  })
