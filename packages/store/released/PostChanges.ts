/** `PostChanges` for programs that were written against a release. */
import type { SqlClient } from "effect/sql"
import { notificationKind, notifiedMax } from "./NotificationWrites.ts"

export * from "../src/posts/PostChanges.ts"

/** @public Selects this datacenter's people who reposted an edited post in `changed`, the latest first. */
export const repostersOfEdit = (
  sql: SqlClient.SqlClient
) => sql`SELECT r.account, ${notificationKind.update}::int, changed.author, changed.id, false
      FROM changed CROSS JOIN LATERAL (
        SELECT account FROM reposts WHERE post_id = changed.id AND NOT is_remote(account)
        ORDER BY wrapper DESC LIMIT ${notifiedMax}
      ) r`
