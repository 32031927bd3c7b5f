/**
 * Lookups of replies whose cost does not depend on the size of their thread. With a plain equality, the planner may
 * get the order from the primary key, and read a whole month. `= ANY` keeps the column in the order, which only the
 * intended index has.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { SqlClient, Statement } from "effect/sql"
import type * as IndexBuild from "../db/online/IndexBuild.ts"

export const index: IndexBuild.Definition = {
  name: "posts_in_thread",
  table: "posts",
  shape: "USING btree (conversation, author, id) WHERE ((conversation IS NOT NULL) AND (deleted_at IS NULL))"
}

type Direction = "ASC" | "DESC"
type Id = bigint | Statement.Fragment

/** From `FROM` to `ORDER BY`: the direct replies to a post from an id on, deleted ones too. */
export const repliesTo = (
  sql: SqlClient.SqlClient,
  parent: Id,
  from: Id,
  direction: Direction = "ASC"
): Statement.Fragment => sql`
  FROM posts WHERE reply_to = ANY(ARRAY[${parent}::bigint]) AND id >= ${from}
  ORDER BY ${sql.literal(`reply_to ${direction}, id ${direction}`)}`

/**
 * From `FROM` to `ORDER BY`: the replies of an account, or of an SQL array of them, anywhere in the thread that `post`
 * is in. By default each account's newest come first.
 */
export const repliesBy = (
  sql: SqlClient.SqlClient,
  authors: Id,
  post: PostId,
  condition: Statement.Fragment,
  direction: Direction = "DESC"
): Statement.Fragment => sql`
  FROM posts WHERE conversation = ANY(ARRAY[coalesce((SELECT conversation FROM posts WHERE id = ${post}), ${post})])
    AND author = ANY(${typeof authors === "bigint" ? sql`ARRAY[${authors}::bigint]` : authors})
    AND deleted_at IS NULL AND ${condition}
  ORDER BY ${sql.literal(`conversation ${direction}, author ${direction}, id ${direction}`)}`
