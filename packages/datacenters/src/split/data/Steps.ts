/** The steps of the sweep after a split, in their order. Each is idempotent. */
import * as Catalog from "@rookery/store/catalog/Catalog"
import { hasRow } from "@rookery/store/db/Lookups"
import type { Sql } from "@rookery/store/db/Statement"
import type { SqlClient } from "effect/sql"
import * as Counters from "./Counters.ts"
import * as Posts from "./Posts.ts"
import * as Relations from "./Relations.ts"
import * as Rules from "./Rules.ts"
import { firstStep } from "./SweepState.ts"

interface Named {
  /** Stored with the progress, and shown to the operator. */
  readonly name: string
  readonly table: string
}

/** Goes through the ids in the column `key`, the newest first. */
export interface ByKey extends Named {
  readonly key: string
  /** SQL for the number of rows that `run` counts for an id. */
  readonly weight: string
  readonly run: (sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>) => Sql<unknown>
}

/** Goes through the table's pages without triggers. That needs no index, and no crowd makes a transaction longer. */
export interface ByPage extends Named {
  readonly convert: Relations.Conversion
}

export type Step = ByKey | ByPage

const byCatalog: ReadonlyArray<Step> = Catalog.entries.flatMap(({ name, split }) =>
  typeof split !== "object" || split.inSweep !== true ? [] : [{
    name,
    table: name,
    convert: (sql, other, among) =>
      sql`DELETE FROM ${sql(name)} WHERE ${among} AND ${sql.literal(Rules.leaves(split.by, other))} RETURNING 1`
  }]
)

const shedMessages: Relations.Conversion = (sql, _, among) => sql`
  DELETE FROM conversation_posts m WHERE ${among} AND NOT ${
    sql.literal(hasRow("conversations", "id = m.conversation"))
  } RETURNING 1`

/** No index finds the bookmarks of a post, so its counter cannot be recounted. */
const shedBookmarks: Relations.Conversion = (sql, _, among) => sql`
  WITH gone AS (
    DELETE FROM bookmarks WHERE ${among} AND is_remote(account) RETURNING post_id
  ), locked AS MATERIALIZED (
    SELECT post_id FROM post_counts WHERE post_id = ANY(ARRAY(TABLE gone)) ORDER BY post_id FOR NO KEY UPDATE
  ), counted AS (
    UPDATE post_counts c SET bookmarks = bookmarks - g.n
    FROM (SELECT post_id, count(*) AS n FROM gone GROUP BY 1) g JOIN locked USING (post_id) WHERE c.post_id = g.post_id
  )
  TABLE gone`

/** Counters come first, since people see them. Posts come last, since the other tables say which of them are needed. */
export const steps: ReadonlyArray<Step> = [
  {
    name: firstStep,
    table: "post_counts",
    key: "post_id",
    weight: "likes + reposts + replies",
    run: Counters.separate
  },
  {
    name: "counters of accounts",
    table: "authors",
    key: "account",
    weight: "followers + followers_elsewhere",
    run: (sql, _, ids) => Counters.recountFollowers(sql, ids)
  },
  { name: "follows between the halves", table: "follows", convert: Relations.recordFollows },
  { name: "other follows", table: "follows", convert: Relations.shedFollows },
  { name: "blocks", table: "blocks", convert: Relations.convertBlocks },
  { name: "likes", table: "likes", convert: Relations.convertLikes },
  { name: "bookmarks", table: "bookmarks", convert: shedBookmarks },
  ...byCatalog,
  { name: "conversation_posts", table: "conversation_posts", convert: shedMessages },
  { name: "posts", table: "posts", key: "id", weight: "0", run: Posts.shed }
]

/** The sweep begins with the first step, also if another release has stored a name that this one lacks. */
export const stepNamed = (name: string): Step => steps.find((step) => step.name === name) ?? steps[0]!
