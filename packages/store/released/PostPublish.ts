/** `PostPublish` for programs that were written against a release. */
import type { SqlClient, Statement } from "effect/sql"
import { reachesFollowers } from "../src/posts/AudienceSql.ts"
import { notificationKind, notifiedMax } from "./NotificationWrites.ts"

export * from "../src/posts/PostPublish.ts"

/** @public */
export { notifyNamedPeople } from "../src/posts/PublishSteps.ts"

/** @public Selects the people who subscribed to the authors of the posts in `accepted`. */
export const notifySubscribers = (
  sql: SqlClient.SqlClient
): Statement.Fragment => sql`SELECT f.follower, ${notificationKind.status}::int, a.author, a.id, false FROM accepted a CROSS JOIN LATERAL (
        SELECT follower FROM follows WHERE followee = a.author AND active AND notify LIMIT ${notifiedMax}
      ) f
      WHERE a.wrapped IS NULL AND ${sql.literal(reachesFollowers("a"))}
        AND (a.answered IS NULL OR a.answered_author = a.author)`
