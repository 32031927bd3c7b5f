/**
 * Lets a sweep go round a large table, for rare conditions that no index can find. It looks at one slice of pages each
 * time, and at all of a small table.
 */
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import type { Sql } from "./Statement.ts"

/** Some hundred rows. */
const pagesMin = 6
/** With a sweep every five minutes, every row has its turn within 17 hours. */
const slicesMax = 200

/**
 * Runs `step` on the rows of the current slice of `table`, and returns how many it changed. The next slice follows once
 * that is 0. `rows` is a subquery with `ctid` and all columns.
 */
export const inSlice = (
  sql: SqlClient.SqlClient,
  table: string,
  step: (rows: Statement.Fragment) => Sql<number>
): Sql<number> =>
  Effect.gen(function*() {
    const [found] = yield* sql<{ page: number | null; pages: number }>`
      SELECT (SELECT page FROM sweep_positions WHERE name = ${table}),
        (pg_relation_size(${table}::text::regclass) / current_setting('block_size')::int)::int AS pages`
    const { page, pages } = found!
    const size = Math.max(pagesMin, Math.ceil(pages / slicesMax))
    const from = page === null || page >= pages || pages <= size ? 0 : page
    const [first, end] = [`(${from},0)`, `(${from + size},0)`]
    const changed = yield* step(sql`(
      SELECT ctid, * FROM ${sql(table)} WHERE ctid >= ${first}::text::tid AND ctid < ${end}::text::tid OFFSET 0)`)
    if (changed === 0 && pages > size) {
      yield* sql`
        INSERT INTO sweep_positions VALUES (${table}, ${
          from + size
        }) ON CONFLICT (name) DO UPDATE SET page = excluded.page`
    }
    return changed
  })
