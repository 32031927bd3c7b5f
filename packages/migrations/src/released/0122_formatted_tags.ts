/** Has the indexer add the hashtags that release 0.5 did not find in formatted posts (search/SearchReindex.ts). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.asVoid(sql`
    INSERT INTO search_reindex SELECT 'tags', 0, max(post_id) + 1 FROM post_search HAVING max(post_id) IS NOT NULL
    ON CONFLICT DO NOTHING`))
