/**
 * The changes of the schema that would lock a large table for too long in a migration. Runners make them beside
 * traffic. Until then all statements must give the right answer without them.
 */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as ClearedMessages from "../../notifications/ClearedMessages.ts"
import * as NotificationRanges from "../../notifications/Ranges.ts"
import * as EarlyReplies from "../../posts/EarlyReplies.ts"
import * as ReplyLookups from "../../replies/ReplyLookups.ts"
import * as TopReplies from "../../replies/TopReplies.ts"
import * as AuthorIndexes from "../../timelines/AuthorIndexes.ts"
import * as Exclusions from "../../trends/Exclusions.ts"
import * as Blockers from "../Blockers.ts"
import type { Sql } from "../Statement.ts"
import { bytesOf, type Change, partsOf, smallBytesMax } from "./Change.ts"
import * as IndexBuild from "./IndexBuild.ts"
import * as TableFill from "./TableFill.ts"

const all: ReadonlyArray<Change> = [
  IndexBuild.of({
    name: "replicated_rows_unnumbered",
    table: "replicated_rows",
    shape: `USING btree (changed_at) WHERE ("position" = 0)`
  }),
  ...Exclusions.indexes.map(IndexBuild.of),
  IndexBuild.of({ name: "for_you_less_of_post", table: "for_you_less", shape: "USING btree (post_id)" }),
  IndexBuild.of({ name: "group_events_age", table: "group_events", shape: "USING btree (created_at)" }),
  IndexBuild.of({ name: "thread_locks_of_group", table: "thread_locks", shape: "USING btree (group_id)" }),
  IndexBuild.of({ name: "webhook_deliveries_age", table: "webhook_deliveries", shape: "USING btree (queued_at)" }),
  IndexBuild.of({ name: "reports_resolution", table: "reports", shape: "USING btree (resolved_at)" }),
  IndexBuild.of({
    name: "mail_progress_notified",
    table: "mail_progress",
    shape: "USING btree (notified_at) WHERE (notified_at IS NOT NULL)"
  }),
  IndexBuild.of({ name: "media_unmeasured", table: "media", shape: "USING btree (id) WHERE (bytes IS NULL)" }),
  IndexBuild.of(ReplyLookups.index),
  TableFill.of(TopReplies.table),
  IndexBuild.of({
    name: "follows_subscribed",
    table: "follows",
    shape: "USING btree (followee, follower_no) INCLUDE (follower) WHERE (active AND notify)",
    replaces: "follows_notifying"
  }),
  ...NotificationRanges.indexes.map(IndexBuild.of),
  TableFill.of(EarlyReplies.table),
  IndexBuild.of({
    name: "newcomer_mentions_counted",
    table: "newcomer_mentions",
    shape: "USING btree (sender, created_at) WHERE counted"
  }),
  IndexBuild.of({
    name: "newcomer_mentions_unreviewed",
    table: "newcomer_mentions",
    shape: "USING btree (sender) WHERE ((NOT held) AND (NOT in_crowd))"
  }),
  TableFill.of(ClearedMessages.table),
  IndexBuild.of({
    name: "conversations_unread",
    table: "conversations",
    shape: "USING btree (account, last_post DESC) WHERE (unread AND (last_post IS NOT NULL))"
  }),
  // For `notified_by`. The likes and reposts of one sender share a key, which Postgres stores once. Because of `+ 0`, no
  // other statement is planned with this index.
  IndexBuild.of({
    name: "notifications_of_sender",
    table: "notifications",
    shape: "USING btree (((from_account + 0)), ((object * ((kind > 1))::integer))) WHERE (filtered OR (NOT dismissed))"
  }),
  // These come last, since a replacement waits for the end of a rolling upgrade.
  ...AuthorIndexes.indexes.map(IndexBuild.of)
]

/** Between two steps, so that they never keep a server busy. */
export const pauseMillis = 100

export interface Pending extends Change {
  readonly share: number
}

/** In the order in which they are made. */
export const pending = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<Pending>> =>
  Effect.map(
    Effect.forEach(
      all,
      (change) => Effect.map(change.progress(sql), (share) => share === undefined ? [] : [{ ...change, share }])
    ),
    (found) => found.flat()
  )

/** One line about what is left and who holds it up, or none. */
export const report = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<string>> =>
  Effect.gen(function*() {
    const left = (yield* pending(sql)).map(({ name, share }) => `${name} (${Math.floor(100 * share)} %)`)
    if (left.length === 0) return []
    const blockers = yield* Blockers.describe(sql, "SELECT current_locker_pid FROM pg_stat_progress_create_index")
    return [`left for upgraded runners to build: ${left.join(", ")}${blockers && `; waiting for ${blockers}`}`]
  })

/** For a migration or a restore, whose transaction has the tables to itself. */
export const finishWhileLocked = (sql: SqlClient.SqlClient, which: "small tables" | "all tables"): Sql<void> =>
  Effect.gen(function*() {
    for (const { finish, source } of yield* pending(sql)) {
      if (which === "all tables" || bytesOf(yield* partsOf(sql, source)) <= smallBytesMax) yield* finish(sql)
    }
  })
