/** Brings back what a plan names. Run it in one transaction, while no server uses the database. */
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Array, Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { checkCounters } from "../../db/CounterRepair.ts"
import { hasRow } from "../../db/Lookups.ts"
import { int8s } from "../../db/Statement.ts"
import { isPerson } from "../../groups/GroupSql.ts"
import { taskKinds } from "../../outbox/OutboxTask.ts"
import { groupOf, isInGroup, isOpen } from "../../posts/AudienceSql.ts"
import * as SearchRows from "../../search/SearchRows.ts"
import { reloadAllWindows } from "../../timelines/WindowReload.ts"
import { quoted, readTriggers, runAll } from "../Layout.ts"
import * as Copy from "./Copy.ts"
import { type Databases, type Plan, returning } from "./Plan.ts"

const postsPerStep = 1_000

/**
 * Triggers would notify people, call webhooks and treat old rows as news. Only those of replicated tables stay, so that
 * a later second datacenter gets the rows.
 */
const withoutTriggers = Effect.fnUntraced(function*<A, E, R>(change: Effect.Effect<A, E, R>) {
  const triggers = (yield* readTriggers).filter(({ definition }) => !definition.includes("replicated_changed("))
  const set = (state: "ENABLE" | "DISABLE") =>
    runAll([
      // A table with deferred triggers that wait cannot be altered.
      "SET CONSTRAINTS ALL IMMEDIATE",
      ...triggers.map(({ name, table }) => `ALTER TABLE ${quoted(table)} ${state} TRIGGER ${quoted(name)}`)
    ])
  yield* set("DISABLE")
  yield* change
  yield* set("ENABLE")
})

const posts = "(TABLE returning_posts)"
const accounts = "(TABLE returning_accounts)"

/** Turns what `ended_relations` has kept into rows again. It runs before the follows are copied, so that those yield to it. */
const restoreEndedRelations = `
  WITH ended AS (
    DELETE FROM ended_relations e USING accounts a, accounts b WHERE a.id = e.subject AND b.id = e.target
      AND (a.id IN ${accounts} OR b.id IN ${accounts})
    RETURNING e.*, a.no AS subject_no, b.no AS target_no, a.shard
  ), blocked AS (
    INSERT INTO blocks (account, target, account_no, target_no)
    SELECT subject, target, subject_no, target_no FROM ended WHERE kind = 'block' ON CONFLICT DO NOTHING
  )
  INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
  SELECT subject, target, subject_no, target_no, shard, false FROM ended WHERE kind = 'follow' ON CONFLICT DO NOTHING`

/** Forgets the deletions, and does the work of the triggers that keep other rows in step. */
const afterCopy = [
  `DELETE FROM post_erasures WHERE post_id IN ${posts}`,
  `DELETE FROM post_changes WHERE post_id IN ${posts}`,
  `DELETE FROM outbox WHERE kind = ${taskKinds.Removed} AND post_id IN ${posts}`,
  `INSERT INTO past_loose (id) SELECT id FROM returning_posts WHERE past_chunk_of(id) IS NOT NULL`,
  // A name that the account took after the backup stays its own.
  `WITH freed AS (DELETE FROM retired_usernames WHERE account IN ${accounts} RETURNING *)
    INSERT INTO former_usernames (account, username, username_key, redirects)
    SELECT account, username, key, false FROM freed
    WHERE NOT ${hasRow("accounts", "username_key = freed.key")} AND NOT ${
      hasRow("former_usernames", "username_key = freed.key")
    }`,
  // A restore may have given files of the same upload to the sweep (ReplacedMedia.ts).
  `UPDATE media expired SET objects = ARRAY(SELECT unnest(expired.objects) EXCEPT SELECT unnest(m.objects))
    FROM media m WHERE expired.id < 0 AND m.id = -expired.id AND expired.objects && m.objects`,
  `DELETE FROM deleted_private_groups WHERE account IN ${accounts}`,
  `DELETE FROM ended_groups WHERE account IN ${accounts}`,
  `INSERT INTO group_counts (group_id, posts, last_post)
    SELECT ${groupOf("p")}, count(*), max(id) FROM posts p WHERE id IN ${posts} AND ${isInGroup("p")} AND ${
      isOpen("p")
    } GROUP BY 1`,
  `UPDATE conversations v SET last_post = (SELECT max(post_id) FROM conversation_posts WHERE conversation = v.id)
    WHERE id IN (SELECT id FROM conversations WHERE account IN ${accounts}
      UNION SELECT conversation FROM conversation_posts WHERE post_id IN ${posts})`,
  `DELETE FROM ended_relations WHERE kind = 'quote' AND subject IN ${posts}`,
  // A job hides the emoji of people whom the author has blocked meanwhile.
  `INSERT INTO reaction_reviews (account) SELECT id FROM returning_accounts WHERE newest_reactions(id, 1) IS NOT NULL`,
  "DROP TABLE returning_accounts, returning_posts"
]

/** The entry of the log has the backup's time, which the notification shows. */
const logAndNotify = (sql: SqlClient.SqlClient, plan: Plan, backupAt: Date) => sql`
  WITH logged AS (
    INSERT INTO moderation_log (action, account, subject, reason)
    SELECT 'bring_back', unnest(${int8s(returning(plan.accounts).map(({ id }) => id))}), ${backupAt.toISOString()}, ''
    RETURNING id, account
  )
  SELECT FROM logged l, notify_about(ARRAY[l.account], ${numberOf("account.return")}::int, l.id, l.account, NULL)
  WHERE ${sql.literal(isPerson("l.account"))}`

/** The backup must be prepared for the plan (Preparation.ts). */
export const run = (databases: Databases, plan: Plan, backupAt: Date, onStep: (step: string, share: number) => void) =>
  Effect.gen(function*() {
    const sql = databases.present
    yield* Copy.withoutTimeLimits(sql)
    yield* withoutTriggers(Effect.gen(function*() {
      yield* Copy.createReturning(sql, plan)
      for (const [index, table] of Copy.tables.entries()) {
        yield* Copy.copy(databases, table)
        if (table === "blocks") yield* runAll([restoreEndedRelations])
        onStep("copy", (index + 1) / Copy.tables.length)
      }
      yield* runAll(afterCopy)
    }))
    const steps = Array.chunksOf(returning(plan.posts).map(({ id }) => id), postsPerStep)
    for (const [index, ids] of steps.entries()) {
      yield* SearchRows.replace(sql, yield* SearchRows.rowsOf(sql, ids))
      onStep("search", (index + 1) / steps.length)
    }
    yield* Stream.runForEach(
      checkCounters({ repair: true }),
      ({ share }) => Effect.sync(() => onStep("counters", share))
    )
    yield* reloadAllWindows(sql, (share) => onStep("timelines", share))
    yield* logAndNotify(sql, plan, backupAt)
  }).pipe(Effect.provideService(SqlClient.SqlClient, databases.present))
