/**
 * Reads a page of the posts that a set of accounts delivers, as for a home timeline or a list. A page of few sources
 * takes a lookup for each source. With many sources it is usually cheaper to scan the posts of all authors.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { boundsOf, type Entry, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { idMax } from "../db/Paging.ts"
import type { Sql } from "../db/Statement.ts"
import { deliveredBy, sourceOf } from "../groups/GroupSql.ts"

export interface Sources {
  /** Selects distinct people and groups. */
  readonly accounts: Statement.Fragment
  /** If set, all posts of this source count, whatever their audience. */
  readonly reader?: AccountId
  /** `AND …` about the row `p` of `posts`. */
  readonly condition: Statement.Fragment
  /** If set, `authorNo` may be 0, so that lookups can find posts in an index alone. */
  readonly isForIdsOnly?: boolean
}

/** Up to this many sources, a page takes no scan. */
export const fewSourcesMax = 255

/**
 * A scan may read this many posts for each lookup that it saves. Posts usually lie in the order of their ids, and a scan
 * is then far cheaper. Imported posts do not, and take up to a buffer each. A source's lookups take about ten buffers.
 */
export const rowsPerLookup = 10

/**
 * A later round of lookups reads about this many pages, shared among the unfinished sources. With 4, less than a quarter
 * of these sources can need another round.
 */
const pagesPerRound = 4

/** The first scan costs this share of the lookups that it may save. It shows how common the sources' posts are. */
const probeShare = 0.1

const sourcesCte = (
  sql: SqlClient.SqlClient,
  { accounts, reader }: Sources,
  limit: number | null
) => sql`sources AS MATERIALIZED (
    SELECT account, ${reader ?? null}::bigint AS reader FROM (${accounts}) given (account) LIMIT ${limit}::bigint)`

/**
 * Reads in rounds, and keeps the nearest `limit` entries after each. The first round takes a few posts of each source.
 * Later rounds read on only in sources of which all `asked` posts were kept, and not beyond the kept entries. That count
 * relies on `deliveredBy` having rows in only one of its parts. If there are more than `sourcesMax` sources, it returns
 * only a row whose id is null.
 */
const byLookups = (sql: SqlClient.SqlClient, sources: Sources, query: PageQuery, sourcesMax: number | null) => {
  const { above, below, upwards } = boundsOf(query)
  const order = sql.literal(`ORDER BY id ${upwards ? "ASC" : "DESC"}`)
  const [furthest, past, within] = upwards ? ["max(id)", ">", "<="] : ["min(id)", "<", ">="]
  const authorNo = sql.literal(sources.isForIdsOnly === true ? "0" : "e.author_no")
  const delivered = (rest: Statement.Fragment) =>
    deliveredBy(sql, {
      source: "s.account",
      ...sources.reader !== undefined && { reader: "s.reader" },
      rest: sql`AND p.id > ${above} AND p.id < ${below} ${sources.condition} ${rest}`
    })
  return sql<Entry | { id: null }>`
    WITH RECURSIVE ${sourcesCte(sql, sources, sourcesMax === null ? null : sourcesMax + 1)}, plan AS MATERIALIZED (
      SELECT least(${query.limit}::int, 1 + ${Math.ceil(1.5 * query.limit)}::int / (count(*) + 1)) AS each,
        coalesce(count(*) > ${sourcesMax}::int, false) AS has_too_many
      FROM sources
    ), rounds AS ((
      SELECT e.id, ${authorNo} AS author_no, s.*, (SELECT each FROM plan) AS asked FROM sources s
      CROSS JOIN LATERAL (${delivered(sql`${order} LIMIT (SELECT each FROM plan)`)}) e
      WHERE NOT (SELECT has_too_many FROM plan) ${order} LIMIT ${query.limit}
    ) UNION ALL (
      WITH kept AS MATERIALIZED (SELECT * FROM rounds), unfinished AS MATERIALIZED (
        SELECT account, reader, asked, ${sql.literal(furthest)} AS reached FROM kept
        GROUP BY account, reader, asked HAVING count(*) = asked AND asked < ${query.limit}
      ), step AS MATERIALIZED (
        SELECT asked, least(${query.limit} - asked, 1 + ${pagesPerRound * query.limit}::int / count(*)) AS more
        FROM unfinished GROUP BY asked
      ), edge AS MATERIALIZED (
        SELECT CASE WHEN count(*) = ${query.limit} THEN ${sql.literal(furthest)} ELSE ${upwards ? idMax : 0n} END AS id
        FROM kept
      )
      SELECT *, (SELECT asked + more FROM step) FROM (
        SELECT id, author_no, account, reader FROM kept
        UNION ALL
        SELECT e.id, ${authorNo}, s.account, s.reader FROM unfinished s CROSS JOIN LATERAL (${
          delivered(sql`AND p.id ${sql.literal(past)} s.reached AND p.id ${sql.literal(within)} (SELECT id FROM edge)
            ${order} LIMIT (SELECT more FROM step)`)
        }) e
      ) found WHERE EXISTS (SELECT FROM step) ${order} LIMIT ${query.limit}
    ))
    SELECT id, author_no AS "authorNo" FROM rounds WHERE asked = (SELECT max(asked) FROM rounds)
    UNION ALL SELECT NULL, NULL FROM plan WHERE has_too_many
    ${order} LIMIT ${query.limit}`
}

interface Scanned extends Entry {
  /** The number of posts that the scan has read so far. */
  readonly place: number
  /** The cost of lookups for the page, as a number of scanned posts. */
  readonly lookupRows: number
  readonly isDelivered: boolean
  /** The scan has reached its bound at this post, which is returned even if no source delivers it. */
  readonly isAtBound: boolean
}

/** Scans until the page is full, or the scan has cost `share` of what lookups would. */
const scan = (sql: SqlClient.SqlClient, sources: Sources, query: PageQuery, share: number) => {
  const { above, below, upwards } = boundsOf(query)
  const order = sql.literal(`ORDER BY id ${upwards ? "ASC" : "DESC"}`)
  const source = sql.literal(sourceOf("p", "(SELECT reader FROM sources LIMIT 1)"))
  return sql<Scanned>`
    WITH ${sourcesCte(sql, sources, null)}, plan AS MATERIALIZED (
      SELECT lookup_rows, ceil(lookup_rows * ${share}::float8)::int AS bound
      FROM (SELECT (count(*)::int + ${query.limit}::int) * ${rowsPerLookup}::int AS lookup_rows FROM sources) cost
    )
    SELECT id, place::int, is_delivered AS "isDelivered", place = (SELECT bound FROM plan) AS "isAtBound",
      (SELECT lookup_rows FROM plan) AS "lookupRows",
      CASE WHEN source = author THEN author_no ELSE (SELECT no FROM authors WHERE account = source) END AS "authorNo"
    FROM (
      SELECT p.id, p.author, p.author_no, ${source} AS source, row_number() OVER (${order}) AS place,
        (p.deleted_at IS NULL AND (${source} IN (SELECT account FROM sources)) IS TRUE ${sources.condition}) IS TRUE AS is_delivered
      FROM posts p WHERE p.id > ${above} AND p.id < ${below} ${order} LIMIT (SELECT bound FROM plan)
    ) scanned
    WHERE is_delivered OR place = (SELECT bound FROM plan) ${order} LIMIT ${query.limit}`
}

/** The query for the entries beyond the id `edge`, in the direction of `query`. */
export const beyond = (query: PageQuery, edge: bigint, limit: number): PageQuery =>
  query.minId > 0n ? { ...query, minId: edge, limit } : { ...query, maxId: edge, limit }

const isEntry = (row: Entry | { id: null }): row is Entry => row.id !== null

/** Scans twice at most, the second time only if that promises to fill the page. Lookups find the remaining entries. */
const ofManySources = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  sources: Sources,
  query: PageQuery
): Effect.fn.Return<ReadonlyArray<Entry>, SqlError.SqlError> {
  const entries: Array<Entry> = []
  let rest = query
  for (const share of [probeShare, 1]) {
    const rows = yield* scan(sql, sources, rest, share)
    for (const { authorNo, id, isDelivered } of rows) if (isDelivered) entries.push({ id, authorNo })
    const last = rows.at(-1)
    if (last?.isAtBound !== true || entries.length === query.limit) return entries
    rest = beyond(query, last.id, query.limit - entries.length)
    if (rest.limit * last.place > entries.length * last.lookupRows) break
  }
  return [...entries, ...(yield* byLookups(sql, sources, rest, null)).filter(isEntry)]
})

/** Returns the nearest entry first, which with `minId` is the oldest. A short page is the end. */
export const page = (sql: SqlClient.SqlClient, sources: Sources, query: PageQuery): Sql<ReadonlyArray<Entry>> =>
  Effect.flatMap(
    byLookups(sql, sources, query, fewSourcesMax),
    (rows) => rows.every(isEntry) ? Effect.succeed(rows) : ofManySources(sql, sources, query)
  )
