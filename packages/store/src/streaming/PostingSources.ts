/** Saves a stream's queries the lookup of new posts for each of thousands of followees. */
import type { SqlClient, Statement } from "effect/sql"
import { groupOf } from "../posts/AudienceSql.ts"
import { fewSourcesMax, rowsPerLookup } from "../timelines/SourcePages.ts"

/**
 * Defines the CTE `posting`: the rows of the CTE `sources` whose `author` may have delivered a post from the id `floor`
 * up. It scans at most as many posts as there are sources, or for many sources as many as the lookups would cost. If
 * there are more posts, it has all rows. `scanned` aggregates first, since on a large server the planner would estimate
 * a plain `IN (SELECT …)` as too large for a hash, and walk the posts for each source.
 */
export const posting = (sql: SqlClient.SqlClient, floor: Statement.Fragment): Statement.Fragment => sql`
  scan_bound AS MATERIALIZED (
    SELECT CASE WHEN count(*) > ${fewSourcesMax}::int THEN count(*) * ${rowsPerLookup}::int ELSE count(*) END AS rows
    FROM sources
  ), scanned AS MATERIALIZED (
    SELECT count(*) = (SELECT rows FROM scan_bound) AS is_cut, array_agg(p.author) || array_agg(p.of_group) AS accounts
    FROM (
      SELECT author, ${sql.literal(groupOf("posts"))} AS of_group FROM posts WHERE id >= ${floor}
      ORDER BY id LIMIT (SELECT rows FROM scan_bound)
    ) p
  ), posting AS MATERIALIZED (
    SELECT * FROM sources WHERE (SELECT is_cut FROM scanned) OR author IN (SELECT unnest(accounts) FROM scanned)
  )`
