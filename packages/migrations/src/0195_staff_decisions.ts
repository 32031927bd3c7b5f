/** The texts of posts that the staff has deleted, and push for the notifications of roles in groups. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.all([
    sql`CREATE TABLE sanction_posts (
      sanction bigint PRIMARY KEY, text text NOT NULL, media_count integer NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now())`,
    sql`CREATE INDEX sanction_posts_age ON sanction_posts (created_at)`,
    sql`SELECT replicate_table('sanction_posts')::text`,
    // The web app has one switch for all notifications of groups, such as an approval (15).
    sql`UPDATE push_subscriptions s SET alerts = alerts || '{27,28}'::smallint[]
      FROM oauth_tokens t JOIN oauth_apps a ON a.id = t.app_id
      WHERE t.token_hash = s.token_hash AND a.client_id = 'web' AND 15 = ANY (s.alerts)`
  ], { discard: true }))
