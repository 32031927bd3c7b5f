/** What Postgres knows for the page for the cluster. It only reads. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations } from "../db/Statement.ts"
import { postWith } from "../posts/RecentPosts.ts"
import * as Members from "./Members.ts"

export type { Member } from "./Members.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql) =>
  operations("ClusterStore", {
    members: Members.read(sql),

    /** The connections are those of the whole server, since its limit is. */
    server: Effect.map(
      sql<{ version: string; open: number; active: number; max: number }>`
        SELECT split_part(current_setting('server_version'), ' ', 1) AS version, count(*)::int AS open,
          (count(*) FILTER (WHERE state = 'active' AND pid <> pg_backend_pid()))::int AS active,
          current_setting('max_connections')::int AS max
        FROM pg_stat_activity WHERE datid IS NOT NULL`,
      ([row]) => row!
    ),

    /** The pulled authors with the most followers here. Each row has the number of all. */
    pulled: (limit: number) => sql<{ id: AccountId; username: string; followers: number; count: number }>`
        SELECT id, username, followers, count FROM (
          SELECT account, followers, (count(*) OVER ())::int AS count FROM authors WHERE mode <> 0
          ORDER BY followers DESC, account LIMIT ${limit}::int
        ) largest JOIN accounts ON id = account ORDER BY followers DESC, id`,

    /** Only followers in this datacenter have a shard. */
    followersByShard: (followee: AccountId) => sql<{ shard: number; followers: number }>`
        SELECT follower_shard::int AS shard, count(*)::int AS followers FROM follows
        WHERE followee = ${followee} AND active AND follower_shard <> 0 AND NOT is_remote(follower) GROUP BY 1`,

    hasPost: (id: PostId) =>
      Effect.map(
        sql`
          SELECT 1 FROM (SELECT ${id}::bigint AS id) wanted
          CROSS JOIN LATERAL ${sql.literal(postWith("wanted.id", "deleted_at"))} p WHERE p.deleted_at IS NULL`,
        (rows) => rows.length > 0
      )
  }))

export class ClusterStore extends Context.Service<ClusterStore>()("rookery/store/ClusterStore", { make }) {}
