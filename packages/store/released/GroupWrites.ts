/** `GroupWrites` for programs that were written against a release. */
import type { SqlClient, Statement } from "effect/sql"
import { namedMembers } from "../src/groups/GroupWrites.ts"
import { groupOf } from "../src/posts/AudienceSql.ts"
import { notificationKind, notifiedMax } from "./NotificationWrites.ts"

export * from "../src/groups/GroupWrites.ts"

/** @public Selects the members whom the posts in `accepted` name, and those who subscribed. */
export const notifyMembers = (sql: SqlClient.SqlClient): Statement.Fragment => sql`${namedMembers(sql)}
      UNION ALL
      SELECT f.follower, ${notificationKind.status}::int, a.author, a.id, false FROM accepted a CROSS JOIN LATERAL (
        SELECT follower FROM follows WHERE followee = ${
          sql.literal(groupOf("a"))
        } AND active AND notify LIMIT ${notifiedMax}
      ) f
      WHERE a.answered IS NULL AND a.parts IS NOT NULL`
