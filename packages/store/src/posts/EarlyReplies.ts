/**
 * A reply is newer than its parent, so a thread needs no older partitions. But an import or a wrong clock can give a
 * reply the older id. `early_replies` has the periods between which that has happened, and is nearly always empty.
 */
import * as TableFill from "../db/online/TableFill.ts"

/** A period is an id without these bits: about 19 hours. The trigger `early_reply_posted` has the same number. */
const periodBits = 48n

export const table: TableFill.Definition = {
  name: "early_replies",
  source: "posts",
  fill: (sql, above, upTo) => sql`
    INSERT INTO early_replies SELECT DISTINCT * FROM (
      SELECT reply_to >> ${periodBits}::int AS parent_period, id >> ${periodBits}::int AS period FROM posts
      WHERE id > ${above} AND id <= ${upTo} AND id < reply_to
    ) early WHERE period < parent_period ON CONFLICT DO NOTHING`
}

/** The usual lower bound of all replies below a post, however deep. */
export const floorOf = (post: bigint): bigint => post >> periodBits << periodBits

/** SQL condition: a post above this floor may have a reply below it. */
export const mayCross = (floor: string): string => `(${TableFill.isUnfinished(table)} OR EXISTS (
  SELECT FROM early_replies WHERE parent_period >= ${floor} >> ${periodBits} AND period < ${floor} >> ${periodBits}))`
