/** A migrated database with all stores, and helpers to write test data. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import { type AccountRow, AccountStore } from "../src/accounts/AccountStore.ts"
import { AuthorStore } from "../src/author/AuthorStore.ts"
import * as AllStores from "../src/db/AllStores.ts"
import * as Client from "../src/db/Client.ts"
import { migrate } from "../src/db/Migrate.ts"
import { int8s } from "../src/db/Statement.ts"
import { ModerationStore } from "../src/moderation/ModerationStore.ts"
import { PostStore, type PublishResult, type PublishRow } from "../src/posts/PostStore.ts"
import { FollowStore } from "../src/relations/FollowStore.ts"

const url = () =>
  TestDatabase.make({
    serverUrl: inject("postgresUrl"),
    template: "store",
    migrate: (address) =>
      migrate.pipe(
        Effect.provide(Client.operatorLayer({ url: Redacted.make(address), applicationName: "store migrations" }))
      )
  })

/** Returns the stores and their `SqlClient` on a new database. Each call creates another one. */
export const makeLayer = () =>
  Layer.unwrap(Effect.map(url(), (address) => {
    const settings = { url: Redacted.make(address), maxConnections: 16, applicationName: "store tests" }
    return Layer.provideMerge(AllStores.layer, Client.layer(settings))
  }))

/** The same with the connections of an operator's command, which have no time limits. */
export const makeOperatorLayer = () =>
  Layer.unwrap(
    Effect.map(
      url(),
      (address) =>
        Layer.provideMerge(
          AllStores.layer,
          Client.operatorLayer({ url: Redacted.make(address), applicationName: "store tests" })
        )
    )
  )

export const layer = makeLayer()

let lastId = 1_000n
export const newId = (): bigint => ++lastId

export const account = (username = `user${lastId + 1n}`) =>
  Effect.gen(function*() {
    const accounts = yield* AccountStore
    const created = yield* accounts.create({
      id: newId() as AccountId,
      shard: 1,
      username,
      email: null,
      passwordHash: null,
      admin: false
    })
    return typeof created === "string" ? yield* Effect.die(new Error(`${created} is taken`)) : created
  })

/** Suspends an account as an operator. */
export const suspend = (whom: AccountRow, suspended = true) =>
  Effect.flatMap(
    ModerationStore,
    (moderation) => moderation.setSuspended(whom.id, suspended, { by: null, reason: "a test" })
  )

/** Creates `count` accounts. */
export const people = (count: number) => Effect.forEach(Array.from({ length: count }), () => account())

const emptyDraft: PostDraft = {
  text: "hello",
  spoiler: "",
  sensitive: false,
  visibility: "public",
  language: null,
  replyTo: null,
  repostOf: null
}

export const row = (
  author: AccountRow,
  version: number | undefined,
  draft: Partial<PostDraft> = {},
  key?: string
): PublishRow => {
  const id = newId() as PostId
  return {
    id,
    author: author.id,
    version,
    requestKey: key ?? `key ${id}`,
    draft: { ...emptyDraft, ...draft },
    claimMillis: 60_000
  }
}

/** Publishes a post with the author's current version. Dies if the post is refused. */
export const post = (author: AccountRow, draft: Partial<PostDraft> = {}) =>
  Effect.gen(function*() {
    const result = yield* attempt(author, draft)
    return result._tag === "Published" ? result.post : yield* Effect.die(new Error(`not published: ${result._tag}`))
  })

export const versionOf = (author: AccountRow) =>
  Effect.gen(function*() {
    const authors = yield* AuthorStore
    return (yield* authors.load(author.id))!.version
  })

/** Publishes like an actor: retries with the newer version while the result is `Stale`. */
export const attempt = (author: AccountRow, draft: Partial<PostDraft> = {}, key?: string) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    let result: PublishResult = { _tag: "Stale" }
    for (let i = 0; i < 100 && result._tag === "Stale"; i++) {
      result = (yield* posts.publish([row(author, yield* versionOf(author), draft, key)]))[0]!
    }
    return result
  })

export const follow = (follower: AccountRow, followee: AccountRow, following = true) =>
  Effect.gen(function*() {
    const follows = yield* FollowStore
    const reader = yield* follows.reader(follower.id)
    return yield* follows.set({
      follower: follower.id,
      followee: followee.id,
      following,
      followVersion: reader!.followVersion,
      claimMillis: 60_000
    })
  })

/** Runs `effect` in a transaction. Returns its result, and the number of its index scans of these tables. */
export const withLookups = Effect.fnUntraced(function*(tables: ReadonlyArray<string>, effect) {
  const sql = yield* SqlClient.SqlClient
  const scans = sql`
    SELECT sum(pg_stat_get_xact_numscans(indexrelid))::int AS count FROM pg_index
    WHERE indrelid::regclass::text IN ${sql.in(tables)}`
  const [[before], result, [after]] = yield* sql.withTransaction(Effect.all([scans, effect, scans]))
  return [result, after.count - before.count]
})

/** Runs `effect` in a transaction. Returns its result, and the buffers that it touched in tables and indexes. */
export const withBuffers = Effect.fnUntraced(function*(effect) {
  const sql = yield* SqlClient.SqlClient
  const buffers = sql`
    SELECT sum(pg_stat_get_xact_blocks_fetched(oid))::int AS count FROM pg_class
    WHERE relnamespace = current_schema()::regnamespace`
  const [[before], result, [after]] = yield* sql.withTransaction(Effect.all([buffers, effect, buffers]))
  return [result, after.count - before.count]
})

/** Like `people`, in one statement. The rows have only `id`, `no` and `username`. */
export const crowd = (count: number) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql<AccountRow>`
    WITH made AS (
      INSERT INTO accounts (id, shard, username, username_key)
      SELECT id, 1, 'fan' || id, 'fan' || id FROM unnest(${int8s(Array.from({ length: count }, newId))}) id
      RETURNING id, no, username
    ), writing AS (INSERT INTO authors (account, no) SELECT id, no FROM made),
    reading AS (INSERT INTO readers (account) SELECT id FROM made)
    TABLE made`)
