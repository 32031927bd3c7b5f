/** The store of release 0.2 edits, archives and erases posts with parts, as its runners do during an upgrade. */
import { assert, describe, inject, it } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/internal/posts/PartsBlob"
import { AccountStore } from "@rookery/store/internal/accounts/AccountStore"
import type * as Archive from "@rookery/store/internal/archive/Archive"
import { PostStore } from "@rookery/store/internal/posts/PostStore"
import * as Drafts from "@rookery/testkit/internal/Drafts"
import * as TestCluster from "@rookery/testkit/internal/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { released } from "./MessageVersions.ts"
import { commitOf } from "./Releases.ts"

const parts = PartsBlob.ofJson({ later: "🐦" })!
const text = (value: string) => ({ text: value, spoiler: "", sensitive: false, language: null })
/** Small ids are in the oldest partition. */
const [author, kept, edited] = [1_001n as AccountId, 1_002n as PostId, 1_003n as PostId]

describe("a runner of release 0.2", () => {
  const old = released(commitOf("0.2"))

  it.live("keeps the parts of posts that it edits and archives, and erases them with the account", () =>
    Effect.scoped(Effect.gen(function*() {
      const url = yield* TestCluster.database(inject("postgresUrl"))
      yield* Effect.gen(function*() {
        const [sql, posts] = [yield* SqlClient.SqlClient, yield* PostStore]
        const oldPosts = yield* old<{ make: Effect.Effect<PostStore["Service"]> }>(
          "@rookery/store/postgres/PostStorePostgres"
        ).make
        const oldAccounts = yield* old<{ make: Effect.Effect<AccountStore["Service"]> }>(
          "@rookery/store/postgres/AccountStorePostgres"
        ).make
        const archive = old<typeof Archive>("@rookery/store/postgres/archive/archive").step(
          Snowflake.floorAt(Date.now())
        )
        const archiveAll = Effect.repeat(archive, { until: ({ did }) => did === "idle" })
        const stored = Effect.map(posts.byIds([kept, edited]), (all) => all.map((post) => post.parts))

        yield* (yield* AccountStore).create({
          id: author,
          shard: 1,
          username: "ann",
          email: null,
          passwordHash: null,
          admin: false
        })
        const draft = Drafts.draft("first", { parts })
        yield* posts.publish(
          [kept, edited].map((id) => ({ id, author, version: undefined, requestKey: `${id}`, draft, claimMillis: 0 }))
        )
        yield* oldPosts.edit(edited, 1, text("second"))
        assert.deepStrictEqual((yield* posts.history(edited)).map((one) => one.parts), [parts, parts])

        yield* archiveAll
        assert.lengthOf(yield* sql`SELECT FROM posts WHERE content = 2`, 2)
        assert.isDefined(yield* oldPosts.edit(edited, 2, text("third")))
        // This writes the chunk again, without the edited post.
        yield* archiveAll
        assert.deepStrictEqual(yield* stored, [parts, parts])

        yield* oldAccounts.remove(author)
        assert.isEmpty(yield* sql`SELECT FROM posts WHERE parts IS NOT NULL UNION ALL SELECT FROM post_edits`)
      }).pipe(Effect.provide(TestCluster.stores(url, "parts beside a release")))
    })))
})
