/** Deletes again what was deleted after the backup. Each step returns the number of its changes. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../../db/Statement.ts"
import * as PostErasure from "../../erasure/PostErasure.ts"
import { purposes, states } from "../../media/MediaRows.ts"
import { hideDeleted } from "../../moderation/ModerationStore.ts"
import * as FailedPosts from "../../posts/FailedPosts.ts"
import * as PostChanges from "../../posts/PostChanges.ts"
import * as Copies from "./Copies.ts"
import { audit, count, forEachPage, isGone } from "./Steps.ts"

/** Hides the accounts and groups with their posts. The runners' job erases them, as after any other deletion. */
export const accounts = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, since: Date) {
  // These names stay taken. They also tell a later restore of deleted accounts that this backup does not have.
  yield* Copies.insertInto(
    "retired_usernames",
    `NOT EXISTS (SELECT FROM accounts WHERE username_key = n.key) AND account IN (SELECT account FROM newer_deleted_accounts)
      AND (retired_at > '${since.toISOString()}' OR NOT EXISTS (SELECT FROM accounts WHERE id = n.account))`
  )
  const deleted = sql`
    SELECT a.id, EXISTS (SELECT FROM groups WHERE account = a.id) AS "isGroup"
    FROM accounts a JOIN newer_deleted_accounts n ON n.account = a.id
    WHERE NOT a.remote AND n.deleted_at > ${since} AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id)`
  const remove = ({ id, isGroup }: { readonly id: AccountId; readonly isGroup: boolean }) =>
    Effect.andThen(
      sql`INSERT INTO account_removals (account) VALUES (${id})`,
      hideDeleted(sql, id, isGroup ? "delete_group" : "delete_account", audit)
    )
  return yield* forEachPage(
    sql,
    deleted,
    (rows: ReadonlyArray<Parameters<typeof remove>[0]>) => Effect.forEach(rows, remove, { discard: true })
  )
})

/** Erases their content at once: it has had its time. The posts of deleted accounts go with the account. */
export const posts = (sql: SqlClient.SqlClient, since: Date): Sql<number> =>
  forEachPage(
    sql,
    sql`
      SELECT p.id FROM newer_deleted_posts n JOIN posts p USING (id)
      WHERE n.deleted_at > ${since} AND p.deleted_at IS NULL
        AND NOT EXISTS (SELECT FROM account_removals WHERE account = p.author)`,
    Effect.fnUntraced(function*(rows: ReadonlyArray<{ readonly id: PostId }>) {
      const ids = rows.map(({ id }) => id)
      for (const id of ids) yield* PostChanges.remove(sql, id, undefined, false)
      yield* PostChanges.removeRemainingReposts(sql, ids)
      yield* PostErasure.erase(sql, ids)
    })
  )

/** Avatars and headers that were removed without a replacement. */
export const pictures = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  let removed = 0
  for (const picture of ["avatar", "header"] as const) {
    const isRemoved = sql`n.id = a.id AND n.${sql(picture)} IS NULL AND a.${sql(picture)} IS NOT NULL`
    yield* sql`
      UPDATE media m SET state = ${states.expired}, expires_at = now() FROM accounts a JOIN newer_accounts n ON ${isRemoved}
      WHERE m.account = a.id AND m.purpose = ${purposes[picture]} AND m.state = ${states.stored}`
    removed += yield* count(
      sql,
      sql`UPDATE accounts a SET ${sql(picture)} = NULL FROM newer_accounts n WHERE ${isRemoved} RETURNING 1`
    )
  }
  return removed
})

/** Holds back those that were cancelled or published since the backup. A published one may have been deleted. */
export const scheduledPosts = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const gone = sql`SELECT id FROM scheduled_posts t WHERE attempt_at IS NOT NULL AND ${
    sql.literal(isGone("scheduled_posts", "id"))
  }`
  const held = yield* count(sql, gone)
  yield* FailedPosts.fail(sql, sql`id IN (${gone})`, "restored")
  return held
})
