/** What backups have learned about media files: their checksums, their copies in the pool, and which are damaged. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE backup_media (
    key text PRIMARY KEY,
    size bigint NOT NULL,
    sha256 text NOT NULL,
    pool text,
    copy_name text,
    copy_size bigint,
    copy_sha256 text,
    verified_in integer
  )`,
  "CREATE TABLE backup_damage (key text PRIMARY KEY, held_backup text, held_since timestamptz)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
