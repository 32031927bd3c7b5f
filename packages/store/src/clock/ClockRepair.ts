/**
 * After the clock was set back, brings forward what would otherwise wait until it shows that time again. It leaves the
 * ages of notifications and evidence alone, since the clock may now be behind, and the ends that people chose.
 */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operation, type Stored } from "../db/Statement.ts"
import { sharedHolder } from "../ids/MachineRanges.ts"
import { StoreError } from "../StoreError.ts"
import { reloadAllWindows } from "../timelines/WindowReload.ts"

const rowsPerStep = 5_000

/** A column of times, and how far they may lie ahead. All are SQL. */
type Limit = readonly [table: string, column: string, ahead: string, where?: string]

/** Long enough for a claim that somebody holds. A retry that was to wait longer only comes early. */
const claim = "30 seconds"

const limits: ReadonlyArray<Limit> = [
  // Effect's cluster takes a runner to be alive until some seconds after these times.
  ["cluster_runners", "last_heartbeat", "0"],
  ["cluster_locks", "acquired_at", "0"],
  ["outbox", "claimed_until", claim],
  ["scheduled_posts", "attempt_at", claim, "scheduled_at <= now()"],
  ["gossip_waiting", "retry_at", claim],
  ["mails", "attempt_at", claim],
  ["push_messages", "due_at", claim],
  ["webhook_deliveries", "due_at", claim],
  ["webhook_pauses", "ends_at", "1 hour"],
  ["sign_up_hold", "ends_at", "6 hours", "actor IS NULL"],
  ["link_jobs", "due_at", claim],
  ["media_conversions", "claimed_until", claim],
  ["group_joins", "due_at", claim],
  ["inviter_follows", "due_at", claim],
  ["mail_progress", "due_at", claim],
  ["mail_progress", "notified_at", "0"],
  ["mail_progress", "digest_at", "0"],
  ["mail_search", "due_at", "0"],
  ["mail_search", "checked_to", "0"],
  ["trend_progress", "computed_at", "0"],
  ["graph_runs", "started_at", "0"],
  ["graph_runs", "published_at", "0"],
  ["graph_runs", "seen_at", "0"],
  ["graph_runs", "retry_at", claim],
  ["gossip_datacenters", "raised_at", "0"],
  ["topology_readers", "seen_at", "0"],
  ["address_claims", "locked_until", "1 minute"],
  ["username_claims", "expires_at", "1 hour"],
  ["setup_links", "reserved_until", claim],
  ["login_methods", "blocked_until", "1 hour"],
  ["last_backup", "written_at", "0"],
  // Secrets must still expire.
  ["oauth_codes", "expires_at", "10 minutes"],
  ["pending_logins", "expires_at", "10 minutes"],
  ["account_keys", "expires_at", "1 day"],
  // Deleted content must still be erased (I22). The first two are matched by their times.
  ["post_changes", "created_at", "0"],
  ["post_erasures", "deleted_at", "0"],
  ["post_erasures", "due_at", "0"],
  ["link_pages", "expires_at", "0"],
  ["media", "expires_at", "1 day"]
]

const name = "ClockRepair"

/** Gives all rows that are too far ahead the same time. */
const applyLimit = (sql: SqlClient.SqlClient, now: Date, [table, column, ahead, where = "true"]: Limit) => {
  const latest = sql`${now}::timestamptz + ${ahead}::text::interval`
  const step = sql`
    UPDATE ${sql(table)} SET ${sql(column)} = ${latest} WHERE ctid = ANY(ARRAY(
      SELECT ctid FROM ${sql(table)} WHERE ${sql(column)} > now() + ${ahead}::text::interval AND ${sql.literal(where)}
      LIMIT ${rowsPerStep} FOR UPDATE
    )) RETURNING 1`
  return Effect.repeat(operation(name, step), { while: (rows) => rows.length === rowsPerStep })
}

/** Repairs the step back to `setBackTo`. Safe to repeat, also by several processes at once. */
export const repair = (sql: SqlClient.SqlClient, setBackTo: number): Stored<void> =>
  Effect.gen(function*() {
    // A snapshot claims to be complete up to the time at which it was made.
    yield* Effect.mapError(reloadAllWindows(sql, () => {}), (cause) => new StoreError({ operation: name, cause }))
    const [found] = yield* operation(
      name,
      sql<{ now: Date; tables: ReadonlyArray<string> }>`
        WITH leases AS (
          -- Those of processes that have ended. Their high water stays, so no id can be minted twice.
          UPDATE machine_leases SET expires_at = millis_of(now() + ${claim}::text::interval)
          WHERE expires_at > millis_of(now() + ${claim}::text::interval) AND holder <> ${sharedHolder}
        ), restored AS (
          UPDATE cluster_settings SET value = millis_of(now())::text
          WHERE CASE WHEN name IN ('restoredAt', 'movedAt') THEN value::bigint > millis_of(now()) END
        )
        SELECT now(), ARRAY(SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()) AS tables`
    )
    for (const limit of limits) {
      // Only a cluster has the tables of Effect.
      if (!limit[0].startsWith("cluster_") || found!.tables.includes(limit[0])) {
        yield* applyLimit(sql, found!.now, limit)
      }
    }
    yield* operation(name, sql`UPDATE clock_state SET is_repaired = true WHERE set_back_to = ${BigInt(setBackTo)}`)
  })
