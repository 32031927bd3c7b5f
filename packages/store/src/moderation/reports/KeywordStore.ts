/**
 * Keyword rules, and the check of new and edited posts against them. The check follows posts and edits by the
 * transaction that wrote them, up to the oldest open one, as streams do. So publishing does nothing for it, and it also
 * covers scheduled posts and earlier versions.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import type { Rule } from "@rookery/domain/moderation/Keywords"
import { flaggedMax, flaggedPerAccountMax } from "@rookery/domain/moderation/Reports"
import type { Post } from "@rookery/domain/posts/Post"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as IdLead from "../../clock/IdLead.ts"
import * as Moments from "../../db/Moments.ts"
import * as OpenTransactions from "../../db/OpenTransactions.ts"
import { operations, type Sql, storable } from "../../db/Statement.ts"
import { isComment, isOpenToFollowers } from "../../posts/AudienceSql.ts"
import { changeKinds } from "../../posts/PostChanges.ts"
import { postsOf } from "../../posts/PostRows.ts"
import type { AuditInfo } from "../ModerationLog.ts"
import * as ModerationLog from "../ModerationLog.ts"

export interface CheckResult {
  readonly flagged: number
  /** Posts that matched, but got no report because too many are open. */
  readonly dropped: number
  /** Whether more posts wait. */
  readonly more: boolean
}

const postsPerStep = 200

/** Once everything is checked, all processes together look again only after this time. */
const pause = "500 milliseconds"

const nothing: CheckResult = { flagged: 0, dropped: 0, more: false }

interface Progress {
  readonly arrived: string
  readonly postId: bigint
  readonly floor: bigint
  readonly now: bigint
  /** Whether the transaction ids are those of another server. */
  readonly isStale: boolean
}

interface Page {
  readonly ids: ReadonlyArray<PostId>
  readonly lastArrived: string | null
  /** The lowest new post that was not checked before this step. */
  readonly lowest: bigint | null
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const columns = sql.literal(`id, keyword, whole_word AS "wholeWord", coalesce(action, 'flag') AS action`)
  /** Newest first. */
  const all = sql<Rule>`SELECT ${columns} FROM keyword_rules ORDER BY id DESC`

  const lockProgress = sql<Progress>`
    SELECT arrived::text, post_id AS "postId", floor, millis_of(now()) + ${sql.literal(IdLead.ofAllProcesses)} AS now,
      arrived > pg_snapshot_xmax(pg_current_snapshot()) OR millis_of(at) < ${
        sql.literal(Moments.millisOf("restoredAt"))
      } AS "isStale"
    FROM keyword_progress WHERE at <= now() FOR UPDATE SKIP LOCKED`

  const pageAfter = ({ arrived, floor, postId }: Progress) => {
    const from = sql`${arrived}::text::xid8`
    return sql<Page>`
      WITH found AS MATERIALIZED (
        SELECT id, arrived, true AS is_new FROM posts
        WHERE id >= ${floor} AND (arrived, id) > (${from}, ${postId}::bigint) AND repost_of IS NULL AND NOT is_remote(id)
        UNION ALL
        SELECT post_id, arrived, false FROM post_changes
        WHERE arrived >= ${from} AND (arrived, post_id) > (${from}, ${postId}::bigint) AND kind = ${changeKinds.edit}
          AND NOT is_remote(post_id)
      ), page AS (
        SELECT id, arrived FROM found WHERE arrived < ${sql.literal(OpenTransactions.oldest)}
        ORDER BY arrived, id LIMIT ${postsPerStep}
      )
      SELECT coalesce(array_agg(id ORDER BY arrived, id), '{}') AS ids, max(arrived::text::bigint)::text AS "lastArrived",
        (SELECT min(id) FROM found WHERE is_new) AS lowest
      FROM page`
  }

  /**
   * A post's open reports cover its edit unless that has a further keyword. The limit for one account does not stop the
   * report of such an edit, since a post has few edits.
   */
  const flag = ({ author, id }: Post, comment: string) =>
    Effect.map(
      sql<{ isKnown: boolean; hasRoom: boolean }>`
        WITH automatic AS (
          SELECT target = ${author} AS of_author, target = ${author} AND ${id}::bigint = ANY(posts) AS of_post, comment
          FROM reports WHERE automatic AND resolved_at IS NULL
        ), open AS (
          SELECT coalesce(string_to_array(string_agg(comment, ', ') FILTER (WHERE of_post), ', ')
              @> string_to_array(${storable(comment)}::text, ', '), false) AS "isKnown",
            (count(*) FILTER (WHERE of_post) > 0 OR count(*) FILTER (WHERE of_author) < ${flaggedPerAccountMax})
              AND count(*) < ${flaggedMax} AS "hasRoom"
          FROM automatic
        ), made AS (
          INSERT INTO reports (target, category, comment, posts, automatic)
          SELECT ${author}::bigint, 0, ${
            storable(comment)
          }, ARRAY[${id}::bigint], true FROM open WHERE "hasRoom" AND NOT "isKnown"
        )
        SELECT * FROM open`,
      ([row]) => row!.isKnown ? "known" as const : row!.hasRoom ? "flagged" as const : "dropped" as const
    )

  const check = Effect.fnUntraced(function*(commentFor: (post: Post) => string | undefined) {
    const [progress] = yield* lockProgress
    if (progress === undefined) return nothing
    if (progress.isStale) return yield* Effect.as(sql`SELECT 1 FROM keyword_restart()`, nothing)
    const { ids, lastArrived, lowest } = (yield* pageAfter(progress))[0]!
    const counts = { known: 0, flagged: 0, dropped: 0 }
    for (
      const post of ids.length === 0
        ? []
        : yield* postsOf(sql, ids, sql`AND ${sql.literal(`(${isOpenToFollowers("p")} OR ${isComment("p")})`)}`)
    ) {
      const comment = commentFor(post)
      if (comment !== undefined) counts[yield* flag(post, comment)]++
    }
    const more = ids.length === postsPerStep
    // No transaction that is still open can write a post below this id.
    const settled = Snowflake.floorAt(Number(progress.now) - 2 * Limits.overlapMillis)
    yield* sql`
      UPDATE keyword_progress SET arrived = ${lastArrived ?? progress.arrived}::text::xid8,
        post_id = ${ids.at(-1) ?? progress.postId}, floor = least(${lowest}::bigint, ${settled}::bigint),
        at = now() + ${more ? "0" : pause}::text::interval`
    return { flagged: counts.flagged, dropped: counts.dropped, more }
  })

  return operations("KeywordStore", {
    all,
    /**
     * `problemWith` gets the existing rules while no other can be added. If it returns a text, so does this function.
     */
    add: (
      { action, keyword, wholeWord }: Omit<Rule, "id">,
      audit: AuditInfo,
      problemWith: (others: ReadonlyArray<Rule>) => string | undefined
    ): Sql<Rule | string> =>
      sql.withTransaction(Effect.gen(function*() {
        yield* sql`LOCK TABLE keyword_rules IN SHARE ROW EXCLUSIVE MODE`
        const problem = problemWith(yield* all)
        if (problem !== undefined) return problem
        const [rule] = yield* sql<Rule>`
          INSERT INTO keyword_rules (keyword, whole_word, action) VALUES (${
            storable(keyword)
          }, ${wholeWord}, ${action}) RETURNING ${columns}`
        yield* ModerationLog.record(sql, audit, action === "flag" ? "add_keyword" : `add_${action}_keyword`, {
          subject: keyword
        })
        return rule!
      })),
    remove: (id: bigint, audit: AuditInfo): Sql<boolean> =>
      sql.withTransaction(Effect.gen(function*() {
        const [rule] = yield* sql<Rule>`DELETE FROM keyword_rules WHERE id = ${id} RETURNING ${columns}`
        if (rule !== undefined) yield* ModerationLog.record(sql, audit, "remove_keyword", { subject: rule.keyword })
        return rule !== undefined
      })),
    /**
     * Checks the next posts of this datacenter, except direct ones. A post for which `commentFor` returns a text gets a
     * report without evidence, unless open ones name its keywords. Each version is checked once, by one
     * process.
     */
    check: (commentFor: (post: Post) => string | undefined): Sql<CheckResult> => sql.withTransaction(check(commentFor))
  })
})

export class KeywordStore extends Context.Service<KeywordStore>()("rookery/store/KeywordStore", { make }) {}
