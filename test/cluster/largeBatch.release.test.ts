/** A batch of 10,000 accounts, in a real process. */
import { PgClient } from "@effect/sql-pg"
import { assert, inject, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Redacted, Schedule } from "effect"
import { ask, makeToken, startOne } from "./One.ts"
import * as Program from "./Program.ts"

const size = 10_000

/** The test's time limit ends the wait. */
const waitFor = (read, until) => Effect.repeat(read, { until, schedule: Schedule.spaced(500) })

const scenario = Effect.fnUntraced(function*(databaseUrl) {
  const sql = yield* PgClient.PgClient
  const env = { DATA_DIR: yield* Program.folder, DATABASE_URL: databaseUrl, RATE_LIMITS: "off" }
  let server = yield* startOne(env.DATA_DIR, env)
  const mona = yield* makeToken(env, "mona", "--admin")
  const ann = yield* makeToken(env, "ann")
  const call = Effect.fnUntraced(function*(token, path, form?) {
    const { body, status } = yield* ask(`${server.url}/api/${path}`, token, form)
    assert.strictEqual(status, 200, JSON.stringify(body))
    return body
  })
  yield* sql`
    WITH made AS (
      INSERT INTO accounts (id, shard, username, username_key)
      SELECT ${Snowflake.make(Date.now(), 900, 0)}::bigint + n, 1, 'wave' || n, 'wave' || n
      FROM generate_series(1, ${size}::int) n RETURNING id, no
    ), author AS (INSERT INTO authors (account, no) TABLE made)
    INSERT INTO readers (account) SELECT id FROM made`
  yield* sql`
    INSERT INTO reports (target, category, comment, posts)
    SELECT id, 1, '', '{}' FROM accounts WHERE username LIKE 'wave%00'`
  yield* sql`ANALYZE`
  const { spared_ids: ids } = yield* call(mona, "x/admin/accounts/selection?name=wave")
  const totals = sql`
    SELECT (SELECT count(*)::int FROM sanctions WHERE kind = 'suspend'), (SELECT count(*)::int FROM authors WHERE disabled),
      (SELECT count(*)::int FROM reports WHERE resolved_at IS NULL)`.values

  // This lock stops the batch in the middle of a slice.
  const holder = yield* sql.reserve
  yield* holder.executeValues("BEGIN", [])
  yield* holder.executeValues("SET LOCAL idle_in_transaction_session_timeout = 0", [])
  yield* holder.executeValues(`SELECT FROM authors WHERE account = ${ids[size / 2]} FOR UPDATE`, [])
  const { id } = yield* call(mona, "x/admin/batches", { action: "suspend", account_ids: ids.join() })
  const batch = Effect.suspend(() => call(mona, `x/admin/batches/${id}`))
  yield* waitFor(batch, ({ processed }) => processed >= size / 2 - 100)
  yield* waitFor(
    sql`SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`,
    (waiting) => waiting.length > 0
  )

  const post = yield* call(ann, "v1/statuses", { status: "Still here, @mona" })
  yield* call(mona, `v1/statuses/${post.id}/favourite`, {})
  yield* call(mona, `v1/accounts/${post.account.id}/follow`, {})
  yield* call(mona, `v1/admin/accounts/${post.account.id}/action`, { type: "none" })
  assert.lengthOf(yield* call(ann, "v1/timelines/home"), 1)
  assert.strictEqual((yield* ask(`${server.url}/api/x/admin/batches/${id}/delete`, mona, {})).status, 409)

  server.one.kill("SIGKILL")
  yield* server.one.ended
  yield* holder.executeValues("ROLLBACK", [])
  server = yield* startOne(env.DATA_DIR, env)
  const finished = waitFor(batch, ({ processed }) => processed === size)
  assert.include(yield* finished, { changed: size })
  assert.deepStrictEqual(yield* totals, [[size, size, 0]])
  yield* call(mona, `x/admin/batches/${id}/undo`, {})
  yield* finished
  assert.deepStrictEqual(yield* totals, [[size, 0, 100]])
}, Effect.scoped)

it.live("a large batch blocks no bystander, continues after a crash, and is undone", () =>
  Effect.scoped(Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(scenario(url), PgClient.layer({ url: Redacted.make(url) }))
  )), 600_000)
