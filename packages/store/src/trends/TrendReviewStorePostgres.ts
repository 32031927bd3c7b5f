/** Reviews of trends in Postgres. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { Candidate, TrendKind, TrendReviewStore } from "./TrendReviewStore.ts"

/** SQL for the decision about a trend; null without one. `key` is an expression. */
export const decision = (kind: TrendKind, key: string): string =>
  `(SELECT approved FROM trend_reviews review WHERE review.kind = '${kind}' AND review.key = ${key}::text)`

/** SQL for whether people may see a trend. Without a decision, the owner's option counts. */
export const mayTrend = (kind: TrendKind, key: string): string => `coalesce(${decision(kind, key)},
    NOT EXISTS (SELECT FROM server_options WHERE name = 'trends_need_review' AND value = 'true'))`

export const make = Effect.map(SqlClient.SqlClient, (sql): TrendReviewStore["Service"] => ({
  tags: operation(
    "TrendReviewStore.tags",
    sql<Candidate<string>>`
      SELECT tag AS key, ${sql.literal(decision("tag", "tag"))} AS approved FROM trending_tags ORDER BY score DESC, tag`
  ),
  posts: operation(
    "TrendReviewStore.posts",
    sql<Candidate<PostId>>`
      SELECT post_id AS key, ${sql.literal(decision("status", "post_id"))} AS approved
      FROM trending_posts ORDER BY score DESC, post_id DESC`
  ),
  decide: (kind, key, approved, audit, about) =>
    operation(
      "TrendReviewStore.decide",
      sql.withTransaction(Effect.gen(function*() {
        const changed = yield* sql`
          INSERT INTO trend_reviews AS r VALUES (${kind}, ${key}, ${approved})
          ON CONFLICT (kind, key) DO UPDATE SET approved = excluded.approved WHERE r.approved <> excluded.approved
          RETURNING 1`
        if (changed.length > 0) {
          yield* ModerationLog.record(sql, audit, approved ? "approve_trend" : "reject_trend", about)
        }
      }))
    )
}))
