/** The staff's decisions about what may trend. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations } from "../db/Statement.ts"
import type { About } from "../moderation/ModerationLog.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"

/** The key of a tag is its normalised name, that of a post or link its id, and that of a publisher its host. */
export type TrendKind = "tag" | "status" | "link" | "publisher"

export interface Candidate<Key> {
  readonly key: Key
  /** Null if nobody has decided. */
  readonly approved: boolean | null
}

/** SQL for the decision about a trend; null without one. `key` is an expression. */
export const decision = (kind: TrendKind, key: string): string =>
  `(SELECT approved FROM trend_reviews review WHERE review.kind = '${kind}' AND review.key = ${key}::text)`

/** SQL for whether people may see a trend. Without a decision, the owner's option counts. */
export const mayTrend = (kind: TrendKind, key: string): string => `coalesce(${decision(kind, key)},
    NOT EXISTS (SELECT FROM server_options WHERE name = 'trends_need_review' AND value = 'true'))`

export const make = Effect.map(SqlClient.SqlClient, (sql) => operations("TrendReviewStore", {
  /** What would trend without any review, best first. */
  tags: sql<Candidate<string>>`
    SELECT tag AS key, ${sql.literal(decision("tag", "tag"))} AS approved FROM trending_tags ORDER BY score DESC, tag`,
  posts: sql<Candidate<PostId>>`
    SELECT post_id AS key, ${sql.literal(decision("status", "post_id"))} AS approved
    FROM trending_posts ORDER BY score DESC, post_id DESC`,
  /** The decision holds until it is changed. `about` is for the log. */
  decide: (kind: TrendKind, key: string, approved: boolean, audit: AuditInfo, about: About) =>
    sql.withTransaction(Effect.gen(function*() {
      const changed = yield* sql`
        INSERT INTO trend_reviews AS r VALUES (${kind}, ${key}, ${approved})
        ON CONFLICT (kind, key) DO UPDATE SET approved = excluded.approved WHERE r.approved <> excluded.approved
        RETURNING 1`
      if (changed.length > 0) {
        yield* ModerationLog.record(sql, audit, approved ? "approve_trend" : "reject_trend", about)
      }
    }))
}))

export class TrendReviewStore extends Context.Service<TrendReviewStore>()("rookery/store/TrendReviewStore", { make }) {}
