/**
 * Has the indexer check all posts for words that only an invisible character separates (search/SearchReindex.ts). The
 * progress has its own table, since runners of earlier releases would use up a range in `search_reindex`.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE search_unseparated (below bigint NOT NULL, single boolean PRIMARY KEY DEFAULT true CHECK (single))",
  // The largest id, since 0.8 goes on indexing during the upgrade.
  "INSERT INTO search_unseparated SELECT 9223372036854775807 WHERE EXISTS (SELECT FROM accounts)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
