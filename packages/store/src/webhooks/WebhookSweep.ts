/** Keeps the deliveries of each hook within their limits, and drops the triggers that no hook needs. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int4s, type Sql, texts } from "../db/Statement.ts"

const remove = (sql: SqlClient.SqlClient, ids: Statement.Fragment): Sql<number> =>
  Effect.gen(function*() {
    const rows = yield* sql<{ isLost: boolean }>`
      DELETE FROM webhook_deliveries d WHERE id = ANY (ARRAY(${ids}))
      RETURNING state = 'pending' AND EXISTS (SELECT FROM webhooks WHERE id = d.hook) AS "isLost"`
    const count = rows.filter(({ isLost }) => isLost).length
    if (count > 0) {
      Metrics.webhookDeliveries.at("dropped").value += count
      yield* Effect.annotateLogs(Effect.logWarning("a webhook is too far behind, and has lost events"), { count })
    }
    return rows.length
  })

/** Deletes the deliveries of removed hooks, and old ones. Returns how many, at most `limit`. */
export const sweepOld = (sql: SqlClient.SqlClient, limit: number): Sql<number> =>
  remove(
    sql,
    sql`WITH RECURSIVE used (hook) AS (
        SELECT min(hook) FROM webhook_deliveries
        UNION ALL SELECT (SELECT min(hook) FROM webhook_deliveries WHERE hook > used.hook) FROM used WHERE hook IS NOT NULL
      )
      SELECT id FROM webhook_deliveries WHERE hook = ANY(ARRAY(TABLE used EXCEPT SELECT id FROM webhooks))
      UNION ALL SELECT id FROM webhook_deliveries WHERE queued_at < now() - ${Webhooks.keptDays}::int * interval '1 day'
      LIMIT ${limit}`
  )

/** Deletes deliveries beyond the number that a hook keeps. Returns how many, at most `limit`. */
export const sweepSurplus = (sql: SqlClient.SqlClient, limit: number, keptMax = Webhooks.keptMax): Sql<number> =>
  remove(
    sql,
    sql`SELECT d.id FROM webhooks w, unnest(${texts(Object.keys(keptMax))}, ${
      int4s(Object.values(keptMax))
    }) k (state, most),
      LATERAL (
        SELECT id FROM webhook_deliveries WHERE hook = w.id AND state = k.state ORDER BY id DESC OFFSET k.most
      ) d LIMIT ${limit}`
  )

/** A backup or a long query keeps the table busy. Then a later sweep does it. */
export const dropUnusedTriggers = (sql: SqlClient.SqlClient): Sql<void> =>
  sql.withTransaction(
    Effect.andThen(sql`LOCK TABLE webhooks IN SHARE MODE`, sql`SELECT 1 FROM adjust_webhook_triggers(true)`)
  ).pipe(Effect.asVoid, Effect.catchIf(({ reason }) => reason._tag === "LockTimeoutError", () => Effect.void))
