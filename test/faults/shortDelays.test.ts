/** Tests that clients only wait during the delays that an upgrade causes: locks of a migration, and a busy machine. */
import { assert, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Fixture from "./Fixture.ts"
import * as RequestLoops from "./RequestLoops.ts"
import * as Visitors from "./Visitors.ts"

/** Twice the time after which a silent Postgres counts as away, and less than a write may take. */
const lockedMillis = 6_000
/** Above the time limit of a lock's refresh and the pause that a runner notices, and below the locks' expiry. */
const stalledMillis = 2_800

const env = { LOG_LEVEL: "Info", WEB_APP: "false", DATABASE_POOL_MAX: "6" }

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

        const holding = <E>(statement: string, use: Effect.Effect<unknown, E>) =>
          Effect.scoped(Effect.gen(function*() {
            const connection = yield* sql.reserve
            const run = (text: string) => Effect.orDie(connection.executeUnprepared(text, [], undefined))
            yield* Effect.acquireRelease(run("BEGIN"), () => run("ROLLBACK"))
            yield* run("SET LOCAL idle_in_transaction_session_timeout = 0")
            yield* run(statement)
            yield* use
          }))
        const failures: Array<string> = []
        /** Sends requests every 250 ms during a delay and after it, whether or not the earlier ones are answered. */
        const during = <E>(name: string, delay: Effect.Effect<unknown, E>, requests: Array<() => Promise<Response>>) =>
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
