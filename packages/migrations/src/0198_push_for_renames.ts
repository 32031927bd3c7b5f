/** The web app has no switch for messages from the staff, so its push subscriptions get that of a rename (29). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.asVoid(sql`UPDATE push_subscriptions s SET alerts = alerts || 29::smallint
    FROM oauth_tokens t JOIN oauth_apps a ON a.id = t.app_id
    WHERE t.token_hash = s.token_hash AND a.client_id = 'web' AND 29 <> ALL (s.alerts)`)
)
