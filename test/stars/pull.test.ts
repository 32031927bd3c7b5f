/** Holds what the readers of many pulled authors cost a runner. */
import { assert, it } from "@effect/vitest"
import * as Jobs from "@rookery/observe/Jobs"
import { feedCacheHits, windowsFromRecentIds } from "@rookery/observe/Metrics"
import { int8s } from "@rookery/store/db/Statement"
import * as Client from "@rookery/testkit/Client"
import { draft } from "@rookery/testkit/Drafts"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import { inject } from "vitest"
import { newest } from "../oracle/Perform.ts"
import { quiesce } from "../oracle/Verify.ts"
import { follow, people, write } from "./Network.ts"

const pull = (authors) =>
  SqlClient.SqlClient.use((sql) => sql`
    UPDATE authors SET mode = 2, heading = 1, epoch = 2 WHERE account = ANY(${int8s(authors.map(({ id }) => id))})`)

const populate = Effect.fnUntraced(function*(starCount: number) {
  const [stars, ordinary, [fan, other]] = yield* Effect.forEach([starCount, 100, 2], people)
  const followed = stars.filter((_, i) => i % (starCount / 100) === 0)
  yield* Effect.all([pull(stars), follow(fan, followed), follow(other, ordinary), write(ordinary)])
  return { fan, followed, old: yield* write([...followed, ...followed]), ordinary, other }
})

/** `read` returns a page of ids, and the number of the runner's statements for it. */
const withStars = (starCount: number, settings, test) => {
  let sent = 0
  return Effect.gen(function*() {
    const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
    const network = yield* Effect.provide(populate(starCount), TestCluster.withoutActors(databaseUrl), { local: true })
    const all = { pauseMaxMillis: 600_000, ...settings }
    yield* Effect.gen(function*() {
      const client = yield* Client.make({ attemptMillis: 20_000, patienceMillis: 20_000 })
      const read = Effect.fnUntraced(function*(reader, query = newest(40)) {
        yield* quiesce(20_000)
        sent = 0
        const ids = (yield* client.skeleton(reader, query)).map(({ id }) => id)
        return { ids, statements: sent }
      })
      const post = (authors, text = "new") =>
        Effect.map(
          Effect.forEach(authors, ({ id }) => client.publish(id, text, draft(text))),
          (posts) => posts.map(({ id }) => id).toReversed()
        )
      yield* Effect.gen(() => test({ ...network, client, post, read, sent: Effect.sync(() => sent) }))
    }).pipe(Effect.provide(TestCluster.layer({ databaseUrl, snapshots: NoSnapshots.layer, settings: all })))
  }).pipe(
    Effect.provideService(Statement.CurrentTransformer, (statement) => Effect.as(Effect.sync(() => sent++), statement)),
    Effect.provideService(
      Jobs.AroundRounds,
      (_, round) => Effect.provideService(round, Statement.CurrentTransformer, undefined)
    )
  )
}

it.live("with 100 of 10,000 stars, a first Home costs the one statement of push, and a later one none", () =>
  withStars(10_000, { feedCacheMaxAgeMillis: 0 }, function*({ client, fan, followed, old, other, post, read }) {
    assert.strictEqual((yield* client.describe(followed[0].id)).mode.mode, "pull")
    assert.strictEqual((yield* read(other)).statements, 1)
    assert.deepStrictEqual(yield* read(fan), { ids: old.slice(0, 40), statements: 1 })
    const [deleted, ...fresh] = yield* post(followed.slice(0, 10))
    yield* client.remove(followed[9].id, deleted)
    assert.deepStrictEqual(yield* read(fan), { ids: [...fresh, ...old].slice(0, 40), statements: 0 })
  }))

it.live("evicted feed caches cost a reader one statement, once (I8, I12)", () =>
  withStars(100, { feedCacheBytesMax: 1_500 }, function*({ client, fan, followed, old, post, read }) {
    yield* read(fan)
    const ids = [...yield* post(followed.slice(0, 20)), ...old].slice(0, 40)
    assert.deepStrictEqual(yield* read(fan), { ids, statements: 1 })
    assert.deepStrictEqual(yield* read(fan), { ids, statements: 0 })

    // An author goes back to push, with a feed cache that has begun anew.
    const evicted = yield* post(followed.slice(0, 10), "second")
    const kept = yield* post([followed[0]], "third")
    yield* client.setOverride(followed[0].id, "push")
    yield* eventually(client.describe(followed[0].id), ({ mode }) => mode.mode === "push")
    assert.deepStrictEqual((yield* read(fan)).ids, [...kept, ...evicted, ...ids].slice(0, 40))
  }))

it.live("a runner that has missed a change of mode shows the post, and then learns the mode", () =>
  withStars(100, { modesIntervalMillis: 50 }, function*({ ordinary: [author], other, post, read }) {
    yield* read(other)
    yield* pull([author])
    const hits = feedCacheHits.value
    const [id] = yield* post([author])
    assert.strictEqual((yield* read(other)).ids[0], id)
    const another = Effect.suspend(() => post([author], crypto.randomUUID()))
    yield* eventually(Effect.andThen(another, read(other)), () => feedCacheHits.value > hits)
  }))

it.live("a reader's 50 hashtags are loaded by one statement, and renewed by one", () =>
  withStars(100, { feedCacheMaxAgeMillis: 0 }, function*({ client, fan, ordinary, other, post, read, sent }) {
    // The first reader of any hashtag subscribes the runner to the bus, which empties the cache.
    yield* Effect.andThen(client.followTag(other.id, "first", true), read(other))
    for (let n = 0; n < 50; n++) yield* client.followTag(fan.id, `tag${n}`, true)
    const tagged = [...yield* post([ordinary[0]], "#tag7"), ...yield* post([ordinary[1]], "#tag49")]
    const first = yield* read(fan, newest(2))
    assert.deepStrictEqual(first.ids, tagged.toReversed())
    assert.isAtMost(first.statements, 3, "the window, the hashtags and their renewal")
    yield* eventually(Effect.andThen(read(fan), Effect.delay(sent, 10)), (statements) => statements > 0)
    assert.strictEqual(yield* sent, 1)
  }))

it.live("once rare readers come, three cold pages take one statement", () =>
  withStars(100, { recentIdsDemandMin: 100 }, function*({ fan, old, ordinary, other, read }) {
    const built = windowsFromRecentIds.value
    yield* read(other)
    yield* eventually(Effect.suspend(() => read(ordinary.pop())), () => windowsFromRecentIds.value > built)
    for (const from of [0, 40, 80]) {
      const page = yield* read(fan, { ...newest(80), maxId: old[from - 1] })
      assert.deepStrictEqual(page, { ids: old.slice(from, from + 80), statements: from === 0 ? 1 : 0 })
    }
  }))
