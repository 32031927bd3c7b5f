import { assert, describe, it } from "@effect/vitest"
import { LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import { authorStarts, followerCacheLoads } from "@rookery/observe/Metrics"
import { Publisher } from "@rookery/protocol/Publisher"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { importPosts } from "@rookery/store/graph/BulkImport"
import { IdSource } from "@rookery/store/ids/IdSource"
import * as PostChanges from "@rookery/store/posts/PostChanges"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import * as Client from "@rookery/testkit/Client"
import { draft } from "@rookery/testkit/Drafts"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import { newest } from "./Perform.ts"
import * as Scenario from "./Scenario.ts"
import { quiesce } from "./Verify.ts"

/** Commits a post without its fan-out, as a runner does that is killed right after the commit. */
const commitWithoutFanout = (
  author: Scenario.TestPerson,
  requestKey: string,
  visibility: "public" | "direct",
  claimMillis = 1
) =>
  Effect.gen(function*() {
    const { version } = (yield* (yield* AuthorStore).load(author.id))!
    const id = PostId.make(yield* (yield* IdSource).mint)
    const row = { id, author: author.id, version, requestKey, claimMillis }
    const [result] = yield* (yield* PostStore).publishTogether([{ ...row, draft: draft("hello", { visibility }) }])
    assert.strictEqual(result?._tag, "Published")
    return id
  })

const withPeople = <E, R>(test: (scenario: Scenario.Scenario) => Effect.Effect<void, E, R>) =>
  Effect.gen(function*() {
    const cluster = TestCluster.layer({
      databaseUrl: yield* TestCluster.database(inject("postgresUrl")),
      snapshots,
      settings: { sweepMillis: 100, claimMillis: 1_000 }
    })
    const run = Effect.gen(function*() {
      const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
      yield* test(yield* Scenario.make(client, "recovery", 2))
    })
    yield* Effect.provide(run, cluster)
  })

const snapshots = SnapshotStoreMemory.layer({ entriesMax: 10_000, ttlSeconds: 60 })

const withoutJob = (job: string) =>
  Effect.provideService(Jobs.AroundRounds, (name, round) => name === job ? Effect.void : round)

const homeOf = (scenario: Scenario.Scenario, reader: Scenario.TestPerson) =>
  Effect.map(scenario.client.home(reader, newest(10)), (page) => page.map((post) => post.id))

it.live("after a crash between the deletion of a post and that of its reposts, the outbox deletes them", () =>
  withPeople(({ client, people: [author, fan] }) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [deleted, kept] = yield* Effect.forEach(["a", "b"], (key) => client.publish(author.id, key, draft(key)))
      for (const { id } of [deleted, kept]) yield* client.publish(fan.id, String(id), draft("", { repostOf: id }))
      const { outboxId } = yield* PostChanges.remove(sql, deleted.id)
      yield* sql`UPDATE outbox SET claimed_until = now() WHERE id = ${outboxId}`
      yield* quiesce(10_000)
      assert.deepStrictEqual(yield* sql`SELECT statuses::int FROM authors WHERE account = ${fan.id}`, [{ statuses: 1 }])
      assert.deepStrictEqual(yield* sql`SELECT post_id AS id FROM reposts`, [{ id: kept.id }])
    })
  ))

describe("after a crash between a post's commit and its fan-out", () => {
  it.live("followers and the author find the post in their windows", () =>
    withPeople((scenario) =>
      Effect.gen(function*() {
        const [author, follower] = scenario.people as [Scenario.TestPerson, Scenario.TestPerson]
        yield* scenario.client.setFollow(follower.id, author.id, true)
        for (const person of scenario.people) assert.deepStrictEqual(yield* homeOf(scenario, person), [])
        const id = yield* commitWithoutFanout(author, "key", "public")
        yield* quiesce(10_000)
        for (const person of scenario.people) assert.deepStrictEqual(yield* homeOf(scenario, person), [id])
      })
    ))

  it.live("all posts of the commit reach their windows", () =>
    withPeople((scenario) =>
      Effect.gen(function*() {
        const [author, follower] = scenario.people
        yield* scenario.client.setFollow(follower.id, author.id, true)
        for (const person of scenario.people) assert.deepStrictEqual(yield* homeOf(scenario, person), [])
        const ids = (yield* (yield* IdSource).mintMany(3)).map((id) => PostId.make(id))
        const row = { version: undefined, draft: draft("hello"), claimMillis: 50 }
        yield* (yield* PostStore).publishTogether(
          [follower, author, author].map((by, i) => ({ ...row, id: ids[i], author: by.id, requestKey: `key ${i}` }))
        )
        yield* quiesce(10_000)
        assert.deepStrictEqual(yield* homeOf(scenario, follower), ids.toReversed())
        assert.deepStrictEqual(yield* homeOf(scenario, author), ids.slice(1).toReversed())
      })
    ))

  it.live("authors find their direct posts in their own windows", () =>
    withPeople((scenario) =>
      Effect.gen(function*() {
        const [author] = scenario.people as [Scenario.TestPerson]
        assert.deepStrictEqual(yield* homeOf(scenario, author), [])
        const id = yield* commitWithoutFanout(author, "key", "direct")
        yield* quiesce(10_000)
        assert.deepStrictEqual(yield* homeOf(scenario, author), [id])
      })
    ))

  it.live("authors who repeat the request with the same key find the post at once", () =>
    withPeople((scenario) =>
      Effect.gen(function*() {
        const [author] = scenario.people as [Scenario.TestPerson]
        assert.deepStrictEqual(yield* homeOf(scenario, author), [])
        const id = yield* commitWithoutFanout(author, "key", "public")
        const repeated = yield* scenario.client.publish(author.id, "key", draft("hello"))
        assert.strictEqual(repeated.id, id)
        assert.deepStrictEqual(yield* homeOf(scenario, author), [id])
      })
    ))
})

describe("an author's actor that an envelope has started", () => {
  // A new runner releases all claims of its shards. The sweep could then deliver the follow, or start the actor's
  // entity. An actor with an entity does not check its followers after a commit.
  it.live("keeps the order of its posts, and learns what another owner did meanwhile", () =>
    withPeople((scenario) =>
      Effect.gen(function*() {
        const [author, follower] = scenario.people
        const publisher = (yield* Publisher.client)(scenario.client.directory.timelineShardId(1))
        const send = (keys: Array<string>) =>
          Effect.map(
            publisher.PublishAll({
              posts: keys.map((key) => ({ author: author.id, requestKey: key, draft: draft(key) }))
            }),
            (posts) => posts.map((post) => post.id)
          )
        assert.deepStrictEqual(yield* homeOf(scenario, follower), [])
        const startsBefore = authorStarts.value
        yield* Effect.repeat(publisher.Shards(), {
          until: (held) => held.length === scenario.client.directory.shardCount
        })
        yield* send(["first"])
        yield* quiesce(10_000)
        // The actor hears neither of this follow nor of the direct post, as if its shard had been on another runner.
        const follows = yield* FollowStore
        const { followVersion } = (yield* follows.reader(follower.id))!
        const edge = {
          follower: follower.id,
          followee: author.id,
          following: true,
          followVersion,
          claimMillis: 600_000
        }
        yield* follows.set(edge)
        const loadsBefore = followerCacheLoads.value
        yield* send(["second"])
        const isLoaded = Effect.sync(() => followerCacheLoads.value > loadsBefore)
        assert.isTrue(yield* Effect.repeat(Effect.delay(isLoaded, 10), { until: (is) => is, times: 1_000 }))
        yield* commitWithoutFanout(author, "elsewhere", "direct", 600_000)
        const ids = yield* send(["a", "b", "c"])
        assert.deepStrictEqual((yield* homeOf(scenario, author)).slice(0, 3), ids.toReversed())
        assert.strictEqual(authorStarts.value - startsBefore, 1)
      })
    ).pipe(withoutJob("outbox-sweep")))
})

describe("a follow that commits while its answer is lost", () => {
  it.live("reaches the follower's window, and so does its end", () =>
    withPeople((scenario) =>
      Effect.gen(function*() {
        const [author, follower] = scenario.people as [Scenario.TestPerson, Scenario.TestPerson]
        const { id } = yield* scenario.client.publish(author.id, "key", draft("hello"))
        assert.deepStrictEqual(yield* homeOf(scenario, follower), [])
        const follows = yield* FollowStore
        for (const following of [true, false]) {
          const { followVersion } = (yield* follows.reader(follower.id))!
          yield* follows.set({ follower: follower.id, followee: author.id, following, followVersion, claimMillis: 1 })
          yield* quiesce(10_000)
          assert.deepStrictEqual(yield* homeOf(scenario, follower), following ? [id] : [])
        }
      })
    ))
})

describe("a runner that gets the shards of another", () => {
  it.live("continues its claimed outbox rows at once", () =>
    Effect.gen(function*() {
      const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
      const cluster = TestCluster.layer({ databaseUrl, snapshots })
      const [scenario, id] = yield* Effect.gen(function*() {
        const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
        const made = yield* Scenario.make(client, "inherit", 2)
        const [author, follower] = made.people as [Scenario.TestPerson, Scenario.TestPerson]
        yield* made.client.setFollow(follower.id, author.id, true)
        yield* quiesce(10_000)
        return [made, yield* commitWithoutFanout(author, "key", "public", 600_000)] as const
      }).pipe(Effect.provide(cluster, { local: true }), withoutJob("outbox-takeover"))
      yield* Effect.gen(function*() {
        yield* quiesce(30_000)
        const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
        for (const person of scenario.people) {
          assert.deepStrictEqual(yield* homeOf({ ...scenario, client }, person), [id])
        }
      }).pipe(Effect.provide(cluster, { local: true }))
    }), 60_000)
})

/** Inserts posts that are one day old, since snapshots may miss the last seconds. */
const importOldPosts = (author: Scenario.TestPerson, count: number) =>
  Effect.gen(function*() {
    const from = Snowflake.floorAt(Date.now() - 86_400_000)
    const ids = Array.from({ length: count }, (_, n) => PostId.make(from + BigInt(n)))
    yield* importPosts(ids.map((id) => ({ id, author: author.id, authorNo: LocalNo.make(author.no), text: "old" })))
    return ids.toReversed()
  })

describe("a runner that is lost in the middle of a follow", () => {
  it.live("leaves no snapshot behind that lacks the followee's posts", () =>
    Effect.gen(function*() {
      const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
      const snapshotStore = yield* Layer.build(snapshots)
      const cluster = (timelines: (store: TimelineStore["Service"]) => TimelineStore["Service"]) =>
        TestCluster.layer({
          databaseUrl,
          snapshots: Layer.succeedContext(snapshotStore),
          settings: { snapshotMillis: 20, sweepMillis: 100, claimMillis: 500 },
          timelines
        })
      const slow = (store: TimelineStore["Service"]): TimelineStore["Service"] => ({
        ...store,
        newestOf: (authors, limit) => Effect.delay(store.newestOf(authors, limit), 60_000)
      })
      const [scenario, old] = yield* Effect.gen(function*() {
        const client = yield* Client.make({ attemptMillis: 400, patienceMillis: 1 })
        const made = yield* Scenario.make(client, "lost", 2)
        const [reader, author] = made.people as [Scenario.TestPerson, Scenario.TestPerson]
        const ids = yield* importOldPosts(author, 3)
        assert.deepStrictEqual(yield* homeOf(made, reader), [])
        yield* Effect.exit(client.setFollow(reader.id, author.id, true))
        return [made, ids] as const
      }).pipe(Effect.provide(cluster(slow), { local: true }))
      yield* Effect.gen(function*() {
        const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
        const [reader] = scenario.people as [Scenario.TestPerson]
        assert.deepStrictEqual(yield* homeOf({ ...scenario, client }, reader), old)
      }).pipe(Effect.provide(cluster((store) => store), { local: true }))
    }), 60_000)
})
