/** Background work on tables with many rows: it costs no more than on fewer, and still finds what is due. */
import { assert, layer } from "@effect/vitest"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as GroupEvents from "../../src/groups/GroupEvents.ts"
import { sweepGroups } from "../../src/groups/GroupSweep.ts"
import * as ActivityMailStore from "../../src/mail/ActivityMailStore.ts"
import { sweepLeftovers } from "../../src/moderation/Leftovers.ts"
import { eraseEvidence } from "../../src/moderation/reports/EvidenceSweep.ts"
import * as WebhookSweep from "../../src/webhooks/WebhookSweep.ts"
import * as Database from "../Database.ts"

const [few, many] = [1_500, 6_000]
/** Row `n` of each table belongs to the account `first + n`. */
const first = 1_000_000

const run = (text: string) => Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(text))

const fill = Effect.fnUntraced(function*(from: number, to: number) {
  const sql = yield* SqlClient.SqlClient
  const inserts = [
    "accounts (id, shard, username, username_key, email) SELECT n, 1, 'u' || n, 'u' || n, n || '@example.org'",
    "groups (account, private, joining) SELECT n, false, 'open'",
    "group_roles SELECT n, n, 'moderator'",
    "thread_locks SELECT n, n",
    "group_events (id, group_id, kind, account, sender) SELECT n, n, 13, n, n",
    "reports (id, target, category, comment, posts, resolved_at) SELECT n, n, 0, '', '{}', now() - interval '1 year'",
    "webhook_deliveries (id, hook, event, state) SELECT n, 1, 'status.created', 'failed'",
    "mail_progress (account, notified_at) SELECT n, now() - interval '2 days'"
  ]
  yield* sql.withTransaction(Effect.forEach([
    "SET LOCAL session_replication_role = replica",
    "INSERT INTO webhooks (id, url, description, events, private, secrets) VALUES (1, '', '', '{}', false, '') ON CONFLICT DO NOTHING",
    ...inserts.map((one) => `INSERT INTO ${one} FROM generate_series(${first + from}, ${first + to - 1}) n`)
  ], run))
})

const buffersOf = Effect.fnUntraced(function*(effect) {
  const sql = yield* SqlClient.SqlClient
  const fetched = sql`
    SELECT sum(pg_stat_get_xact_blocks_fetched(oid))::int AS count FROM pg_class WHERE relnamespace = 'public'::regnamespace`
  const [[before], , [after]] = yield* sql.withTransaction(Effect.all([fetched, effect, fetched]))
  return after.count - before.count
})

/** All that a front does until the search rests. */
const search = Effect.gen(function*() {
  const store = yield* ActivityMailStore.make
  yield* run("UPDATE mail_search SET due_at = now()")
  const defaults = { mail_notifications: true, mail_digest: "off" } as const
  yield* Effect.repeat(store.search(defaults, 100, 60_000), { while: (goesOn) => goesOn })
})

const sweepsOf = (sql: SqlClient.SqlClient) => ({
  groups: sweepGroups(sql),
  groupEvents: GroupEvents.sweepOld(sql, 90, 5_000),
  leftovers: sweepLeftovers(sql, 5_000),
  evidence: eraseEvidence(sql),
  deliveries: WebhookSweep.sweepOld(sql, 5_000)
})

const countOf = (rows: string) => Effect.map(run(`SELECT count(*)::int AS count FROM ${rows}`), ([row]) => row.count)

layer(Database.layer, { excludeTestServices: true })("background work on large tables", (it) => {
  it.effect("reads as many buffers with four times the rows", () =>
    Effect.gen(function*() {
      const work = { ...sweepsOf(yield* SqlClient.SqlClient), search }
      const measure = Effect.forEach(
        Object.values(work),
        (one) => Effect.andThen(run("DELETE FROM sweep_positions"), buffersOf(one))
      )
      const before = yield* Effect.andThen(fill(0, few), measure)
      const after = yield* Effect.andThen(fill(few, many), measure)
      const grown = Object.keys(work).flatMap((name, i) =>
        after[i] > 1.3 * before[i] + 10 ? `${name}: ${before[i]} to ${after[i]}` : []
      )
      assert.deepStrictEqual(grown, [])
    }))

  it.effect("finds at once what has just changed, far from its slice", () =>
    Effect.gen(function*() {
      const sweeps = sweepsOf(yield* SqlClient.SqlClient)
      const [deleted, gone, reported, mentioned, paused] = [1, 2, 3, 4, 5].map((n) => first + many - n)
      yield* Effect.forEach([
        "DELETE FROM sweep_positions",
        `DELETE FROM accounts WHERE id = ${deleted}`,
        `UPDATE accounts SET gone = true WHERE id = ${gone}`,
        `UPDATE reports SET resolved_at = now() - interval '90 days 1 minute' WHERE id = ${reported}`,
        `INSERT INTO report_evidence VALUES (${reported}, 1, 0, 1, '')`,
        "INSERT INTO webhook_deliveries (hook, event) VALUES (2, 'status.created')",
        `INSERT INTO notifications (account, kind, from_account, created_at) VALUES
          (${mentioned}, ${numberOf("mention")}, ${first}, now() - interval '13 minutes'),
          (${paused}, ${numberOf("mention")}, ${first}, now() - interval '50 minutes')`,
        `UPDATE mail_progress SET notified_at = now() - interval '61 minutes' WHERE account = ${paused}`,
        "UPDATE mail_search SET after = 0, checked_to = now() - interval '7 minutes'"
      ], run)
      yield* Effect.all([sweeps.groups, sweeps.evidence, sweeps.deliveries, search])
      assert.strictEqual(yield* countOf(`thread_locks WHERE group_id IN (${deleted}, ${gone})`), 0)
      assert.strictEqual(yield* countOf("thread_locks"), many - 2)
      assert.strictEqual(yield* countOf("report_evidence"), 0)
      assert.strictEqual(yield* countOf("webhook_deliveries"), many)
      const due = yield* run("SELECT account::int FROM mail_progress WHERE due_at IS NOT NULL ORDER BY 1")
      assert.deepStrictEqual(due.map(({ account }) => account), [paused, mentioned])
    }))

  it.effect("goes round a table, again and again", () =>
    Effect.gen(function*() {
      const { leftovers } = sweepsOf(yield* SqlClient.SqlClient)
      const before = yield* countOf("group_roles")
      for (const rest of [0, 1]) {
        // There are no accounts below `first`.
        yield* run(`UPDATE group_roles SET account = 1 WHERE group_id % 500 = ${rest}`)
        assert.strictEqual(yield* countOf("group_roles WHERE account = 1"), many / 500)
        const left = Effect.andThen(leftovers, countOf("group_roles WHERE account = 1"))
        assert.strictEqual(yield* Effect.repeat(left, { until: (count) => count === 0, times: 40 }), 0)
      }
      assert.strictEqual(yield* countOf("group_roles"), before - 2 * many / 500)
    }))
})
