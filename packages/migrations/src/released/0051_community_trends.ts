/**
 * Trending posts of each community. The number of a community has a meaning only within one run of the whole-graph job.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    CREATE TABLE community_trends (
      run bigint NOT NULL,
      community integer NOT NULL,
      post_id bigint NOT NULL,
      score float8 NOT NULL,
      PRIMARY KEY (run, community, post_id)
    )`)
