/**
 * Leaves the hidden posts out of a timeline that is merged from many sources. A check inside the merge would run for
 * posts of every source. Here it runs in the order of the page, and only until the page is full.
 */
import type { Entry, PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"
import type { ShownTo, WithShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import { beyond } from "./SourcePages.ts"

/** Reads a page with hidden posts, the nearest entry first. A short page is the end. */
type ReadAll = (query: PageQuery) => Sql<ReadonlyArray<Entry>>

const growth = 4
const candidatesMax = 3_200

/** A fifth more candidates than would fill the page at the last read's yield, or `growth` times as many without a yield. */
const nextSize = (read: number, found: number, missing: number): number =>
  Math.min(candidatesMax, found === 0 ? growth * read : Math.ceil(1.2 * missing * read / found))

const firstVisible = (sql: SqlClient.SqlClient, to: ShownTo, candidates: ReadonlyArray<Entry>, limit: number) =>
  Effect.map(
    sql<{ place: number }>`
      SELECT c.place::int FROM unnest(${int8s(candidates.map(({ id }) => id))}) WITH ORDINALITY AS c (id, place)
      WHERE true ${onlyVisible(sql, to, "c.id")} ORDER BY c.place LIMIT ${limit}`,
    (rows) => rows.map(({ place }) => candidates[place - 1]!)
  )

const visible = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  to: ShownTo,
  query: PageQuery,
  readAll: ReadAll
): Effect.fn.Return<ReadonlyArray<Entry>, SqlError.SqlError> {
  const entries: Array<Entry> = []
  for (let next = { ...query, limit: 2 * query.limit };;) {
    const candidates = yield* readAll(next)
    const found = candidates.length === 0 ? [] : yield* firstVisible(sql, to, candidates, query.limit - entries.length)
    entries.push(...found)
    if (entries.length === query.limit || candidates.length < next.limit) return entries
    const size = nextSize(candidates.length, found.length, query.limit - entries.length)
    next = beyond(query, candidates.at(-1)!.id, Math.max(size, query.limit))
  }
})

/** Returns the newest entry first. A short page is the end. */
export const page = (
  sql: SqlClient.SqlClient,
  query: PageQuery & WithShownTo,
  readAll: ReadAll
): Sql<ReadonlyArray<Entry>> =>
  Effect.map(
    query.shownTo === undefined ? readAll(query) : visible(sql, query.shownTo, query, readAll),
    (entries) => query.minId > 0n ? entries.toReversed() : entries
  )
