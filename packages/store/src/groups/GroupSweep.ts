/**
 * Deletes what deleted groups leave behind, and the pictures that groups no longer show. Finds owners for groups that
 * had no heir when they lost theirs. Each datacenter has its part.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Clock, Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { inSlice } from "../db/Slices.ts"
import type { Sql } from "../db/Statement.ts"
import { groupOf } from "../posts/AudienceSql.ts"
import { remove, removeReposts } from "../posts/PostChanges.ts"
import { isOfApp } from "./GroupSql.ts"

/** Each deletion is a transaction of its own. */
const postsPerStep = 100
/** Of one post. The next sweep of reposts deletes the rest. */
const repostsMax = 1_000

/** Release 0.4 made a group in several steps, and may have left one without its account. */
const creationMillis = 60_000

/** A datacenter may be cut off for days, and then does not know which picture a group shows. */
const pictureMillis = 7 * 86_400_000

const sweepAmong = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, slice: Statement.Fragment) {
  const groups = sql`(SELECT account FROM ended_groups UNION SELECT account FROM ${slice} s)`
  const now = yield* Clock.currentTimeMillis
  // Only its own datacenter can tell a deleted account from one that has not arrived yet.
  const deleted = sql`
    SELECT g.account FROM ${groups} g LEFT JOIN accounts a ON a.id = g.account
    WHERE coalesce(a.gone, NOT is_remote(g.account) AND g.account < ${Snowflake.floorAt(now - creationMillis)})`
  const posts = yield* sql<{ id: PostId }>`
    SELECT p.id FROM (${deleted} OFFSET 0) g CROSS JOIN LATERAL (
      SELECT id FROM posts p WHERE ${
        sql.literal(groupOf("p"))
      } = g.account AND deleted_at IS NULL AND NOT is_remote(id) ORDER BY id DESC LIMIT ${postsPerStep}
    ) p LIMIT ${postsPerStep}`
  for (const { id } of posts) {
    yield* Effect.andThen(remove(sql, id, undefined, false), removeReposts(sql, id, repostsMax))
  }
  const pictures = yield* sql`
    WITH deleted AS MATERIALIZED (${deleted}), rules_erased AS (
      UPDATE groups SET rules = '' WHERE account = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(account) AND rules <> ''
    ), unowned AS (
      DELETE FROM group_roles WHERE group_id = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(group_id)
    ), uninvited AS (
      DELETE FROM group_invitations WHERE group_id = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(group_id)
    ), removals_deleted AS (
      DELETE FROM group_removals WHERE group_id = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(group_id)
    ), unlocked AS (
      DELETE FROM thread_locks WHERE group_id = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(group_id)
    ), unmarked AS (
      DELETE FROM important_posts WHERE group_id = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(group_id)
    ), forgotten AS (
      DELETE FROM group_events WHERE group_id = ANY(ARRAY(TABLE deleted)) AND NOT is_remote(group_id)
    )
    UPDATE media m SET expires_at = now()
    WHERE m.account = ANY(ARRAY(${groups})) AND m.expires_at IS NULL AND (m.id < ${
      Snowflake.floorAt(now - pictureMillis)
    }) IS TRUE
      AND NOT EXISTS (SELECT FROM accounts a WHERE a.id = m.account AND NOT a.gone AND m.objects && ARRAY[a.avatar, a.header] OFFSET 0)
    RETURNING 1`
  const ownerless = yield* sql<{ id: AccountId }>`
    SELECT g.account AS id FROM ${slice} g
    WHERE NOT is_remote(g.account) AND (SELECT followers + followers_elsewhere FROM authors WHERE account = g.account) > 0
    AND NOT ${sql.literal(isOfApp("g.account"))} AND NOT EXISTS (
      SELECT FROM group_roles r WHERE r.group_id = g.account AND r.role = 'owner' AND can_act_in_group(r.account, g.account) OFFSET 0)`
  const inherited = yield* Effect.forEach(ownerless, ({ id }) => sql`SELECT WHERE keep_group_owner(${id})`)
  return posts.length + pictures.length + inherited.flat().length
})

/**
 * Looks at the groups that were deleted lately, and at a slice of the others. Returns how many rows it changed. Call it
 * until that is 0.
 */
export const sweepGroups = (sql: SqlClient.SqlClient): Sql<number> =>
  Effect.tap(
    inSlice(sql, "groups", (slice) => sweepAmong(sql, slice)),
    // For an hour, since a post may be committed after the deletion of its group.
    (changed) =>
      changed > 0
        ? Effect.void
        : Effect.asVoid(sql`DELETE FROM ended_groups WHERE ended_at < now() - interval '1 hour'`)
  )
