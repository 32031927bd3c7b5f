/**
 * Has the indexer add stems to the rows of earlier releases (search/SearchReindex.ts), also to those that they write
 * during an upgrade. The range has its own table, since their runners would use up one in `search_reindex`.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // The indexer holds this lock while it writes rows.
  "SELECT FROM search_progress FOR UPDATE",
  `CREATE TABLE search_unstemmed (
     above bigint NOT NULL,
     below bigint NOT NULL,
     single boolean PRIMARY KEY DEFAULT true CHECK (single)
   )`,
  "INSERT INTO search_unstemmed SELECT 0, max(post_id) + 1 FROM post_search HAVING max(post_id) IS NOT NULL",
  `CREATE OR REPLACE FUNCTION outdated_words_written() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO search_reindex AS r SELECT 'posts', min(post_id) - 1, max(post_id) + 1 FROM new_rows
     WHERE NOT words @@ '''=2'''::tsquery HAVING count(*) > 0
     ON CONFLICT (subject)
     DO UPDATE SET above = least(r.above, excluded.above), below = greatest(r.below, excluded.below);
     INSERT INTO search_unstemmed AS r SELECT min(post_id) - 1, max(post_id) + 1 FROM new_rows
     WHERE NOT words @@ '~:*'::tsquery HAVING count(*) > 0
     ON CONFLICT (single)
     DO UPDATE SET above = least(r.above, excluded.above), below = greatest(r.below, excluded.below);
     RETURN NULL;
   END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
