/** Faults between a commit and a client. The stored state survives them, so only a history shows what they break. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { operatorLayer } from "@rookery/store/db/Client"
import * as Client from "@rookery/testkit/Client"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { violated } from "../oracle/Scenario.ts"
import { pauseRunner, replaceRunner } from "./Faults.ts"
import type { Fixture } from "./Fixture.ts"
import { staleMillis } from "./history/Checker.ts"
import { linkTo } from "./Links.ts"

/** Longer than the time limits of a statement and of a request. */
const stallMillis = 7_000

/** Runs a fault with connections that have no time limits. */
const asOperator = (fault) => (fixture: Fixture, random: Seeded) =>
  Effect.provide(
    SqlClient.SqlClient.use((sql) => Effect.gen(() => fault(sql, fixture, random))),
    operatorLayer({ url: Redacted.make(fixture.postgresUrl), applicationName: "fault" })
  )

const cutSessions = (sql: SqlClient.SqlClient, condition: string) =>
  sql.unsafe(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND ${condition}`)

/** Makes statements wait for a table, and then runs `last`. The lock is tried again if it ends in a deadlock. */
const locking = (sql: SqlClient.SqlClient, table: string, millis: number, last = Effect.void) =>
  Effect.retry(sql.withTransaction(Effect.andThen(sql`LOCK ${sql(table)}`, Effect.delay(last, millis))), { times: 3 })

const cutSlices = asOperator(function*(sql, fixture, random) {
  // In new sessions, even the smallest audience is notified in slices. Sessions with shard locks stay.
  yield* sql`ALTER ROLE CURRENT_USER SET rookery.audience_room = 0`
  yield* cutSessions(
    sql,
    "application_name LIKE 'rookery runner %' AND pid NOT IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')"
  )
  const slices = cutSessions(sql, "state = 'active' AND query LIKE '%continue_notification_fanouts%'")
  for (let round = 0, cuts = 0; cuts < 2; round++) {
    if (round === 30) return yield* violated("the fault finds slices to cut", { cuts })
    yield* Effect.sleep(300 + random.int(1_000))
    cuts += (yield* locking(sql, "notifications", 1_000, slices)).length
  }
  yield* replaceRunner(fixture, random)
  return yield* sql`ALTER ROLE CURRENT_USER RESET rookery.audience_room`
})

/** `authors` are the people of the history. The number of runners is the same before and after each fault. */
export const deliveryFaults = {
  "NATS is down": (fixture: Fixture) => fixture.nats.restart(2 * staleMillis.withoutBus),
  "a runner is frozen until its requests were repeated and undone": pauseRunner(10_000),
  "the posts are locked": asOperator(function*(sql) {
    yield* locking(sql, "posts", stallMillis)
  }),
  "authors change between push and pull": Effect.fnUntraced(function*(_, random, authors: Array<AccountId>) {
    const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 40_000 })
    for (let n = 0; n * authors.length < 40; n++) {
      const change = (author) => client.setOverride(author, n % 2 === 0 ? "pull" : "push")
      yield* Effect.delay(Effect.forEach(authors, change, { concurrency: "unbounded" }), random.int(1_000))
    }
  }),
  "the fronts' connections to Postgres are cut": asOperator(function*(sql, _, random) {
    const cut = cutSessions(sql, "application_name LIKE 'rookery front %'")
    for (let n = 0; n < 12; n++) yield* Effect.delay(locking(sql, "posts", 50, cut), random.int(800))
  }),
  "a runner commits without getting the responses": Effect.fnUntraced(function*(fixture: Fixture) {
    const link = yield* linkTo(fixture.postgresUrl)
    const runner = yield* fixture.startRunner({ env: { DATABASE_URL: link.url } })
    yield* Effect.delay(link.change({ isCut: true }), 3_000)
    yield* Effect.delay(link.change({ isCut: false }), stallMillis)
    yield* runner.stop
  }, Effect.scoped),
  "slices of notifications are cut, and a runner is killed": cutSlices
}
