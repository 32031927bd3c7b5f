/** A cluster loses its synchronous standby, and later its primary, while clients post, like and follow. */
import { assert, it } from "@effect/vitest"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Fiber } from "effect"
import { join } from "node:path"
import { ask } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import * as Visitors from "../faults/Visitors.ts"
import * as Address from "./Address.ts"
import * as Group from "./PostgresGroup.ts"

/** More than the clients can follow during the test. */
const accounts = 200

const start = Effect.gen(function*() {
  const folder = yield* Program.folder
  const { primary, standbys } = yield* Group.start({ standbys: ["s1"] })
  const standby = standbys[0]!
  const address = yield* Address.make(primary)
  const postgresUrl = Group.urlOfAll([{ ...primary, port: address.port }, standby])
  const redis = yield* RedisServer.start({ folder: join(folder, "redis") })
  const nats = yield* NatsServer.start({ folder: join(folder, "nats") })
  const lines: Array<string> = []
  yield* Effect.addFinalizer((exit) => Effect.sync(() => exit._tag === "Failure" && console.log(lines.join("\n"))))
  const cluster = yield* LocalCluster.make({
    folder,
    servers: { postgresUrl, redisUrl: redis.url, natsUrl: nats.url },
    env: { WEB_APP: "false", RATE_LIMITS: "off", REQUEST_WAIT_MILLIS_MAX: "0", RATE_LIMIT_EXEMPT: "127.0.0.1" },
    onLine: (member, line) => void lines.push(`${member}: ${line}`)
  })
  const people = yield* Effect.provide(Visitors.populate(accounts, 4), TestCluster.withoutActors(primary.url))
  yield* primary.set({ synchronous_standby_names: "s1" })
  const [, front] = yield* Effect.all([cluster.startRunner(), cluster.startFront()], { concurrency: 2 })
  return { address, front, people, postgresUrl, primary, standby }
})

const textAt = (url: string) => Effect.promise(async () => (await fetch(url)).text())

/**
 * The bus drops a write's cached entries at once, and the change log again up to a second later. Waits until a read of
 * the log has begun and ended.
 */
const changeLogIsRead = Effect.fnUntraced(function*(opsUrl: string) {
  const lastRead = Effect.map(
    textAt(`${opsUrl}/metrics`),
    (text) => /^rookery_job_last_success_time_seconds\{name="change-log"\} (.+)$/m.exec(text)?.[1]
  )
  // The first read that ends may have begun earlier.
  for (let reads = 0; reads < 2; reads++) {
    const before = yield* lastRead
    assert.isDefined(before, "the metric of the change log's last read")
    yield* Group.until(Effect.map(lastRead, (now) => now !== before))
  }
})

it.live(
  "no acknowledged write is lost or doubled, and the cluster follows the new primary",
  () =>
    Effect.gen(function*() {
      const { address, front, people, postgresUrl, primary, standby } = yield* start
      const [ann, bob] = people
      const api = `${front.url}/api/v1`
      const home = ask(`${api}/timelines/home`, bob!.token)
      yield* Visitors.write(bob!, `${api}/accounts/1/follow`)
      const first = yield* Visitors.post(ann!, front.url, "first")
      yield* changeLogIsRead(front.opsUrl)
      yield* Group.until(Effect.map(home, ({ body }) => JSON.stringify(body).includes(first)))

      // The standby is unavailable. Somebody also cancels the waits, so that the rows become visible.
      yield* standby.stop
      const writes = ["favourite", "bookmark"].map((what) => `${api}/statuses/${first}/${what}`)
      const firstTries = yield* Effect.forEach(writes, (url) => Effect.forkChild(ask(url, bob!.token, {})))
      yield* Group.until(Effect.map(textAt(`${front.url}/ready`), (text) => text.includes('"degraded":["postgres"')))
      assert.include(yield* textAt(`${front.opsUrl}/metrics`), 'rookery_dependency_up{name="postgres"} 0')
      yield* primary.query("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
      const repeats = yield* Effect.forEach(writes, (url) => ask(url, bob!.token, {}), { concurrency: 2 })
      const answers = [...repeats, ...yield* Fiber.joinAll(firstTries)]
      assert.deepStrictEqual(answers.map(({ status }) => status), [503, 503, 503, 503])
      const cached = yield* home
      assert.strictEqual(cached.status, 200)
      assert.include(JSON.stringify(cached.body), first)
      yield* standby.start
      for (const url of writes) yield* Visitors.write(bob!, url)

      // The primary's machine is lost.
      const rounds = people.map(() => 0)
      let roundsMax = accounts - people.length
      const hasMore = (i: number) => rounds[i]! < roundsMax
      const clients = yield* Effect.forkChild(Effect.forEach(people, (person, i) =>
        Effect.gen(function*() {
          while (hasMore(i)) {
            const post = yield* Visitors.post(person, front.url, `post ${i} ${rounds[i]}`)
            yield* Visitors.write(person, `${api}/statuses/${post}/favourite`)
            yield* Visitors.write(person, `${api}/accounts/${accounts - rounds[i]!}/follow`)
            rounds[i]!++
            yield* Effect.sleep(100)
          }
        }), { concurrency: "unbounded" }))
      const moreRounds = (count: number) => {
        const before = [...rounds]
        return Effect.raceFirst(
          Group.until(Effect.sync(() => rounds.every((now, i) => now >= before[i]! + count))),
          Fiber.join(clients)
        )
      }
      yield* moreRounds(3)
      yield* address.fallSilent
      yield* primary.kill
      yield* standby.promote
      const promotedAt = performance.now()
      const shards = yield* Effect.forkChild(Program.run("rookery", ["shards", "131"], { DATABASE_URL: postgresUrl }))
      const last = yield* Visitors.post(ann!, front.url, "last")
      console.log(
        `the first post was acknowledged ${Math.round(performance.now() - promotedAt)} ms after the promotion`
      )
      yield* moreRounds(3)
      roundsMax = 0
      yield* Fiber.join(clients)
      assert.include((yield* Fiber.join(shards)).output, "a server uses this database")

      const total = rounds.reduce((sum, count) => sum + count)
      const counts = yield* standby.query(`SELECT
      (SELECT count(*) FROM posts)::int AS posts, (SELECT count(DISTINCT text) FROM posts)::int AS texts,
      (SELECT count(*) FROM likes)::int AS likes, (SELECT count(*) FROM bookmarks)::int AS bookmarks,
      (SELECT count(*) FROM follows WHERE active)::int AS follows, (SELECT sum(followers) FROM authors)::int AS followers`)
      assert.deepStrictEqual(counts, [
        { posts: total + 2, texts: total + 2, likes: total + 1, bookmarks: 1, follows: total + 1, followers: total + 1 }
      ])
      // Delivery, a background job, and the locks of both members and of all shards.
      yield* Group.until(Effect.map(Visitors.home(bob!, front.url, 40), (ids) => ids.includes(last)))
      yield* Group.until(standby.holds(`EXISTS (SELECT FROM post_search WHERE post_id = ${last})`))
      const locks = (condition: string) =>
        `(SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND ${condition})`
      yield* Group.until(standby.holds(`${locks("mode = 'ShareLock'")} = 2 AND ${locks("objsubid = 2")} = 127`))
    }),
  180_000
)
