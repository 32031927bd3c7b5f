/** Keyword rules that hold or refuse a post. A held post is a scheduled post that waits for a moderator. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.all([
    // Null means that the rule flags, as in the rows that datacenters of 0.11 send.
    sql`ALTER TABLE keyword_rules ADD COLUMN action text`,
    sql`ALTER TABLE scheduled_posts ADD COLUMN review text, ADD COLUMN review_id bigint, ADD COLUMN keywords text`,
    // 0.11 takes a held post for a failed one, and would let its author give it a new time.
    sql`
      ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_need_approval
      CHECK (review IS NULL OR review = 'approved' OR attempt_at IS NULL) NOT VALID`,
    sql`CREATE INDEX scheduled_posts_held ON scheduled_posts (review_id) WHERE review = 'pending'`,
    // The web app has no switch for the push messages about held posts.
    sql`
      UPDATE push_subscriptions s SET alerts = alerts || '{30,31,32}'::smallint[]
      FROM oauth_tokens t JOIN oauth_apps a ON a.id = t.app_id WHERE t.token_hash = s.token_hash AND a.client_id = 'web'`
  ], { discard: true }))
