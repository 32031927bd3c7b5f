/**
 * Lookups of single rows whose plans stay good while a table grows. Plans are cached (Client.ts), and may have been
 * made when the table was nearly empty.
 */

/** Without `OFFSET 0`, the planner may read the whole table into a hash, in every statement. */
export const hasRow = (table: string, condition: string): string =>
  `EXISTS (SELECT FROM ${table} WHERE ${condition} OFFSET 0)`

/**
 * For statements that test many rows: the planner hashes the table if it fits in `work_mem`, and otherwise uses its index.
 * Beyond that size, `NOT IN` would read the whole table for each row. `IS FALSE` prevents an anti-join, which cannot hash.
 */
export const lacksRowInBulk = (table: string, condition: string): string =>
  `EXISTS (SELECT FROM ${table} WHERE ${condition}) IS FALSE`

/**
 * A subquery for `LATERAL` or `EXISTS` that finds a row by a unique key, with its `ctid` as `place`. `key` maps the
 * columns of the index, in its order, to SQL expressions. For plain equalities the planner may take any index that has
 * one of the columns, and then read all likes of a post to find one. Only the unique index has the order used here.
 * `partial` is the condition of a smaller index on the same columns.
 */
export const uniqueLookup = (table: string, key: Readonly<Record<string, string>>, partial = "true"): string => {
  const [columns, values] = [Object.keys(key), Object.values(key)]
  const [names, wanted] = [columns.join(", "), values.join(", ")]
  return `(SELECT * FROM (
    SELECT ctid AS place, * FROM ${table} WHERE (${names}) >= (${wanted}) AND ${columns[0]} <= ${values[0]}
      AND ${partial} ORDER BY ${names} LIMIT 1
  ) next WHERE (${names}) = (${wanted}) OFFSET 0)`
}
