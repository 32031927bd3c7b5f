import { assert, it } from "@effect/vitest"
import * as Problems from "@rookery/domain/health/Problems"
import { english } from "@rookery/domain/words/Words"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { mkdtempDisposableSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as TransactionCheck from "../../src/health/TransactionCheck.ts"
import * as EmbeddedPostgres from "../../src/servers/EmbeddedPostgres.ts"

/** Slots belong to the whole server, so the test has its own. */
const ownServer = Layer.unwrap(Effect.gen(function*() {
  const { path } = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempDisposableSync(join(tmpdir(), "rookery-slots-"))),
    (folder) => Effect.sync(() => folder.remove())
  )
  const settings = { fsync: "off", max_prepared_transactions: "1", idle_in_transaction_session_timeout: "0" }
  const { url } = yield* EmbeddedPostgres.start({ folder: path, settings })
  return Client.operatorLayer({ url: Redacted.make(url), applicationName: "psql" })
}))

const findings = Effect.map(
  TransactionCheck.find({ writerMillis: 0, readerMillis: 0, slotMillis: 0, slotBytes: -1 }),
  (problems) => problems.map((problem) => Problems.describe(problem, english).text).join("\n")
)

it.live("names old transactions and stale slots, and ends none", () =>
  Effect.gen(function*() {
    const sql = yield* Effect.andThen(migrate, SqlClient.SqlClient)
    const other = yield* sql.reserve
    const run = (text) => other.executeValuesUnprepared(text, [])
    const [[pid]] = yield* run("SELECT pg_backend_pid()")
    assert.isEmpty(yield* findings)
    yield* run("BEGIN")
    assert.include(yield* findings, "has had a transaction open")
    yield* run("SELECT pg_current_xact_id()::text")
    assert.include(yield* findings, "has had a write transaction open")

    yield* sql`CREATE ROLE plain IN ROLE pg_read_all_data`
    yield* sql`INSERT INTO accounts (id, shard, username, username_key) VALUES (1, 1, 'ann', 'ann'), (2, 1, 'bob', 'bob')`
    yield* sql`INSERT INTO notifications (account, kind, from_account) VALUES (1, 1, 2)`
    assert.include(yield* sql.withTransaction(Effect.andThen(sql`SET LOCAL ROLE plain`, findings)), `PID ${pid} (psql,`)

    const unprivileged = sql.withTransaction(Effect.andThen(sql`SET LOCAL ROLE plain`, TransactionCheck.find()))
    yield* sql`
      INSERT INTO post_changes (post_id, author, kind, created_at)
      VALUES (1, 1, 1, now() - interval '1 day'), (2, 1, 1, now() - interval '6 minutes')`
    assert.isAtLeast((yield* unprivileged)[0]?.facts.ageMillis, 23 * 3_600_000)

    yield* sql`SELECT FROM pg_create_physical_replication_slot('old_standby', true)`
    assert.isEmpty(yield* TransactionCheck.check.run)
    yield* run("PREPARE TRANSACTION 'forgotten'")
    assert.include(yield* findings, "prepared transaction forgotten")
    assert.include(yield* findings, "slot old_standby")
    yield* Effect.andThen(
      run("ROLLBACK PREPARED 'forgotten'"),
      run("SELECT FROM pg_drop_replication_slot('old_standby')")
    )
    assert.isEmpty(yield* findings)

    const besideReader = Effect.acquireUseRelease(
      Effect.forEach(["BEGIN", "SELECT FROM posts"], run),
      () => Effect.map(unprivileged, (problems) => problems.map(({ facts, kind }) => [kind, facts.pid])),
      () => run("COMMIT")
    )
    assert.isEmpty(yield* besideReader)
    const months = yield* sql`SELECT relname::text FROM pg_class WHERE relname ~ '^posts_[0-9]{6}$'`
    for (const { relname } of months) yield* sql`DROP TABLE ${sql(relname)}`
    assert.deepStrictEqual(yield* besideReader, [["partition-blocked", String(pid)]])

    // A temporary slot is active as long as its session.
    yield* run("SELECT FROM pg_create_physical_replication_slot('stuck', true, true)")
    assert.isEmpty(yield* TransactionCheck.check.run)
    assert.include(yield* findings, "slot stuck is far behind")
  }).pipe(Effect.scoped, Effect.provide(ownServer)), 120_000)
