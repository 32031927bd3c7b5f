/** Tests that clients only wait during the delays that an upgrade causes: locks of a migration, a busy machine, and shards that move. */
import { assert, it } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Logs from "@rookery/observe/Logs"
import { Author } from "@rookery/protocol/Author"
import { failIfActorStops, type Unavailable } from "@rookery/protocol/Errors"
import { Publisher } from "@rookery/protocol/Publisher"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { UserTimeline } from "@rookery/protocol/UserTimeline"
import { draft } from "@rookery/testkit/Drafts"
import { Effect, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import * as Fixture from "./Fixture.ts"
import * as RequestLoops from "./RequestLoops.ts"
import * as Visitors from "./Visitors.ts"

/** Twice the time after which a silent Postgres counts as away, and less than a write may take. */
const lockedMillis = 6_000
/** Above the time limit of a lock's refresh and the pause that a runner notices, and below the locks' expiry. */
const stalledMillis = 2_800

const env = { LOG_LEVEL: "Info", WEB_APP: "false", DATABASE_POOL_MAX: "6" }

const holding = <A, E>(statement: string, use: Effect.Effect<A, E>) =>
  Effect.scoped(Effect.gen(function*() {
    const connection = yield* (yield* SqlClient.SqlClient).reserve
    const run = (text: string) => Effect.orDie(connection.executeUnprepared(text, [], undefined))
    yield* Effect.acquireRelease(run("BEGIN"), () => run("ROLLBACK"))
    yield* run("SET LOCAL idle_in_transaction_session_timeout = 0")
    yield* run(statement)
    return yield* use
  }))

it.live(
  "a migration's locks and a stalled runner cause no 503",
  () =>
    Fixture.withFixture(
      env,
      Effect.fnUntraced(function*(fixture) {
        const sql = yield* SqlClient.SqlClient
        const [runner, { url }] = yield* Effect.all([fixture.startRunner(), fixture.startFront()], { concurrency: 2 })
        const [reader, writer] = yield* Visitors.populate(2, 2)
        const send = ({ token }: Visitors.Visitor, path: string, init: RequestInit = {}) =>
          fetch(`${url}/api/v1/${path}`, { headers: { authorization: `Bearer ${token}` }, ...init })
        const post = () => send(writer!, "statuses", { method: "POST", body: new URLSearchParams({ status: "again" }) })
        const home = () => send(reader!, "timelines/home")
        yield* Visitors.post(writer!, url, "first")
        yield* Visitors.home(reader!, url, 20)

        const failures: Array<string> = []
        /** Sends requests every 250 ms during a delay and after it, whether or not the earlier ones are answered. */
        const during = <E, R>(
          name: string,
          delay: Effect.Effect<unknown, E, R>,
          requests: Array<() => Promise<Response>>
        ) =>
          Effect.gen(function*() {
            const answers: Array<Promise<Response>> = []
            const sending = Effect.forever(
              Effect.delay(Effect.sync(() => answers.push(...requests.map((one) => one()))), 250)
            )
            yield* Effect.raceFirst(Effect.andThen(delay, Effect.sleep(3_000)), sending)
            for (const { status, url } of yield* Effect.promise(() => Promise.all(answers))) {
              if (status !== 200) failures.push(`${name}: ${status} for ${url}`)
            }
          })

        // Requests that wait for the table take all connections of the front.
        const favourites = () => send(writer!, "favourites")
        const migration = holding("LOCK TABLE posts, likes", Effect.sleep(lockedMillis))
        yield* during("a migration", migration, [post, favourites])

        const stop = runner.kill("SIGSTOP")
        const goOn = Effect.delay(runner.kill("SIGCONT"), stalledMillis)
        yield* during("a stall", Effect.andThen(stop, goOn), [post, home])

        const isRefreshing = sql`SELECT FROM pg_stat_activity WHERE application_name LIKE 'rookery runner%'
      AND wait_event_type = 'Lock' AND query LIKE '%SET last_heartbeat%'`
        const stopInRefresh = holding(
          `SELECT FROM cluster_runners FOR UPDATE`,
          Effect.andThen(
            RequestLoops.until("the runner refreshes", Effect.map(isRefreshing, (rows) => rows.length > 0)),
            stop
          )
        )
        yield* during("a stall in a refresh of the locks", Effect.andThen(stopInRefresh, goOn), [post, home])

        assert.deepStrictEqual(failures, [])
        assert.notInclude(fixture.recentLogs(), Logs.names.dependencyLost)
        assert.notMatch(fixture.recentLogs(), /runner 1: .*Shard lock storage is unhealthy/)
      })
    ),
  120_000
)

it.live(
  "a write that commits while its shard moves does not hold up the move, and can be repeated",
  () =>
    Fixture.withFixture(
      { ...env, HANDOVER_MILLIS: "0" },
      Effect.fnUntraced(function*(fixture) {
        const sql = yield* SqlClient.SqlClient
        const { shardCount, shardOf, timelineShardId } = yield* ShardDirectory.make
        const [author, timeline, publisher] = yield* Effect.all([Author.client, UserTimeline.client, Publisher.client])
        const [, leaving] = yield* Effect.all([fixture.startRunner(), fixture.startRunner()], { concurrency: 2 })
        yield* Visitors.populate(60, 0)
        const [other, ...people] = Array.from({ length: 60 }, (_, i) => BigInt(i + 1) as AccountId)
        const home = shardOf(`${other}`)
        const shardsBeside = (shard: number) => Effect.orDie(publisher(timelineShardId(shard)).Shards())
        const areShared = Effect.gen(function*() {
          const here = yield* shardsBeside(home)
          const elsewhere = people.map((id) => shardOf(`${id}`)).find((shard) => !here.includes(shard))
          if (elsewhere === undefined) return false
          const there = yield* shardsBeside(elsewhere)
          return !there.includes(home) && here.length + there.length === shardCount
        })
        yield* RequestLoops.until("both runners have their shards", areShared)

        // Each kind of write goes to both runners.
        const here = yield* shardsBeside(home)
        const sides = [true, false].map((isHere) =>
          people.filter((id) => shardOf(`${id}`) !== home && here.includes(shardOf(`${id}`)) === isHere).map(String)
        )
        const writes = sides.flatMap(([poster, follower, blocker]): Array<Effect.Effect<unknown, unknown>> => [
          author(poster!).Publish({ requestKey: "once", draft: draft("moving") }),
          timeline(follower!).SetFollow({ followee: other!, following: true }),
          timeline(blocker!).SetBlock({ other: other!, blocked: true })
        ])
        const sendAll = Effect.forEach(
          writes,
          (write) =>
            Effect.match(failIfActorStops(write), {
              onSuccess: () => "done",
              onFailure: (error) => (error as Unavailable).reason
            }),
          { concurrency: "unbounded" }
        )

        const waiting = sql`SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'`
        const answers = yield* holding(
          "LOCK TABLE posts, follows, blocks IN SHARE MODE",
          Effect.gen(function*() {
            const sent = yield* Effect.forkDetach(sendAll)
            const allWait = Effect.map(Effect.orDie(waiting), (rows) => rows.length >= writes.length)
            yield* RequestLoops.until("all commits wait", allWait)
            yield* Effect.forkDetach(leaving.stop)
            const haveMoved = Effect.map(shardsBeside(home), (held) => held.length >= shardCount - writes.length)
            yield* RequestLoops.until("the other shards have moved", haveMoved)
            return sent
          })
        ).pipe(Effect.flatMap(Fiber.join))

        const moves = "the shard moves to another runner"
        assert.sameMembers(answers, ["done", "done", "done", moves, moves, moves])
        assert.deepStrictEqual(yield* sendAll, writes.map(() => "done"))
        assert.lengthOf(yield* sql`SELECT FROM posts`, 2)
      })
    ),
  120_000
)
