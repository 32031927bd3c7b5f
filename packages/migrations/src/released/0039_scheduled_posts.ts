/** Posts that people have scheduled. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `attempt_at` is when to publish next. It is later than `scheduled_at` after a failure or while a runner works on the
 * post, and NULL if the post was refused. `begun` means that the post may exist already, so the row cannot be changed
 * until that is certain.
 */
const table = `
CREATE TABLE scheduled_posts (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  scheduled_at timestamptz NOT NULL,
  draft jsonb NOT NULL,
  media bigint[] NOT NULL,
  request_key text NOT NULL,
  attempt_at timestamptz,
  begun boolean NOT NULL DEFAULT false,
  UNIQUE (account, request_key)
)`

const indexes = [
  "CREATE INDEX scheduled_posts_of_account ON scheduled_posts (account, id)",
  "CREATE INDEX scheduled_posts_due ON scheduled_posts (attempt_at) WHERE attempt_at IS NOT NULL",
  "CREATE INDEX scheduled_posts_refused ON scheduled_posts (scheduled_at) WHERE attempt_at IS NULL"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([table, ...indexes], (text) => sql.unsafe(text), { discard: true })
)
