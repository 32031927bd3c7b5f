/**
 * The indexes of posts by author. Nearly every entry in such an index is the first change of its page since a
 * checkpoint, so Postgres writes the whole page to the WAL. Most rows of a cell are remote. These therefore stay out
 * of the indexes for one audience, and are found through `posts_of_author`, which has all rows.
 *
 * With one datacenter `is_remote` is the constant false, and the planner drops the parts for remote authors.
 */
import type { SqlClient, Statement } from "effect/sql"
import { textLocations } from "../archive/Reader.ts"
import type * as IndexBuild from "../db/online/IndexBuild.ts"
import { isOpen, reachesFollowers, reachesFollowersInCatalog } from "../posts/AudienceSql.ts"

/** Condition on a row of `posts`: this datacenter owns it. Unlike `is_remote`, it does not depend on the topology. */
export const isOwnRow = `(content <> ${textLocations.remote})`

const isRemoteRow = `(content = ${textLocations.remote})`

const byAuthor = (condition: string) => ({
  table: "posts",
  shape: `USING btree (author, id DESC) WHERE ((deleted_at IS NULL) AND ${condition})`
})

const groupInCatalog = "((parts ->> 'group'::text))::bigint"

export const indexes: ReadonlyArray<IndexBuild.Definition> = [
  {
    name: "posts_own_in_group",
    table: "posts",
    shape: `USING btree (author, (${groupInCatalog}), id DESC) ` +
      `WHERE ((deleted_at IS NULL) AND ${isOwnRow} AND (${groupInCatalog} IS NOT NULL))`
  },
  { name: "posts_remote_not_for_followers", ...byAuthor(`${isRemoteRow} AND (NOT (${reachesFollowersInCatalog}))`) },
  {
    name: "posts_own_for_followers",
    ...byAuthor(`${isOwnRow} AND ${reachesFollowersInCatalog}`),
    replaces: "posts_for_followers"
  },
  { name: "posts_own_open", ...byAuthor(`${isOwnRow} AND ${isOpen()}`), replaces: "posts_open_of_author" }
]

/**
 * Selects posts of one author. `select` gets the condition that the row `p` is by this author, once for an own author
 * and once for a remote one. Only one of the two parts has rows, so their order and limit hold for the whole.
 */
export const ofAuthor = (
  sql: SqlClient.SqlClient,
  author: Statement.Fragment,
  select: (isByAuthor: Statement.Fragment) => Statement.Fragment,
  selectRemote: typeof select = select
): Statement.Fragment => sql`
  (${select(sql`NOT is_remote(${author}) AND p.author = ${author} AND ${sql.literal(isOwnRow)}`)})
  UNION ALL (${selectRemote(sql`is_remote(${author}) AND p.author = ${author}`)})`

/** Condition: the row `p` is a remote message or a remote post in a group. */
export const isRemoteAndNotForFollowers = `${isRemoteRow} AND NOT ${reachesFollowers("p")}`
