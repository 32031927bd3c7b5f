/**
 * Records how old the posts were that arrived late from other datacenters. Snapshots of home timelines that were made
 * before may lack them. A row says: posts from `lowest` up have arrived before the time of the id `until`. There are
 * few rows, usually one for an hour with late posts.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`CREATE TABLE late_posts (until bigint NOT NULL, lowest bigint NOT NULL, PRIMARY KEY (until, lowest))`
)
