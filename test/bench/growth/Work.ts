/** Counts the work of each database with `pg_stat_statements`. Repair is counted apart: it does not depend on requests. */
import { Effect } from "effect"
import { connect } from "../clients/Query.ts"
import * as Statements from "../million/Statements.ts"

export interface Work {
  readonly statements: number
  readonly buffers: number
}

interface Row extends Work {
  readonly database: string
  readonly query: string
}

export interface Counted {
  readonly seconds: number
  /** For each database, without repair. */
  readonly work: ReadonlyArray<Work>
  readonly repair: Work
  /** All statements of all databases, with repair and rare jobs. */
  readonly all: Work
  /** The statements with the most buffers or calls, summed over all databases. */
  readonly heaviest: ReadonlyArray<Work & { readonly query: string }>
}

const hasAnyOf = (texts: ReadonlyArray<string>) => ({ query }: Pick<Row, "query">): boolean =>
  texts.some((text) => query.includes(text))

/** The reads of `postgres/Repair.ts` and `postgres/Scan.ts` with their setting, and the checks in `gossip/ScanStore.ts`. */
const isRepair = hasAnyOf([
  "AS looked, count(*)",
  ") found WHERE asked",
  "scanned_spans",
  "ORDER BY c.created_at, c.id",
  "c.is_needed",
  "listed_polls",
  "poll_version FROM",
  "AND gossip_version =",
  "enable_bitmapscan",
  "AS loss_marks",
  "AS import_marks",
  "AS repairs_on_one"
])

/** The copy of counters in `rows/AccountRanks.ts` runs every five minutes, and so would fall into only some measurements. */
const isRare = hasAnyOf(["followers_elsewhere = c.followers", "AND remote AND NOT gone ORDER BY id"])

const isUsual = (row: Pick<Row, "query">): boolean => !isRepair(row) && !isRare(row)

const heaviestMax = 30

export const sum = (all: ReadonlyArray<Work>): Work => ({
  statements: all.reduce((total, { statements }) => total + statements, 0),
  buffers: all.reduce((total, { buffers }) => total + buffers, 0)
})

const scaled = ({ buffers, statements }: Work, factor: number): Work => ({
  statements: statements * factor,
  buffers: buffers * factor
})

const heaviestIn = (rows: ReadonlyArray<Row>): Counted["heaviest"] => {
  const all = Array.from(Map.groupBy(rows, ({ query }) => query), ([query, same]) => ({ ...sum(same), query }))
  const most = (name: keyof Work) => all.toSorted((a, b) => b[name] - a[name]).slice(0, heaviestMax)
  return [...new Set([...most("buffers"), ...most("statements")])]
}

/** Returns a function that counts the work of these databases while an effect runs. */
export const counter = Effect.fnUntraced(function*(postgresUrl: string, databases: ReadonlyArray<string>) {
  const sql = yield* connect(yield* Statements.install(postgresUrl))
  return Effect.fnUntraced(function*<A, E>(effect: Effect.Effect<A, E>) {
    yield* sql`SELECT 1 FROM pg_stat_statements_reset()`
    const startedAt = performance.now()
    const result = yield* effect
    const seconds = (performance.now() - startedAt) / 1_000
    const rows = yield* sql<Row>`
      SELECT datname::text AS database, query, calls::float8 AS statements,
        (shared_blks_hit + shared_blks_read)::float8 AS buffers
      FROM pg_stat_statements JOIN pg_database d ON d.oid = dbid WHERE datname <> current_database()`
    const others = rows.filter(isUsual)
    const work = databases.map((name) => sum(others.filter(({ database }) => database === name)))
    const repair = sum(rows.filter(isRepair))
    const counted: Counted = { seconds, work, repair, all: sum(rows), heaviest: heaviestIn(rows) }
    return [result, counted] as const
  })
})

/** No periodic statement does this much in one database in a second. */
const periodicMax: Work = { statements: 40, buffers: 500 }

/** Whether a job still works off the loaded data. Subtracting that work from later requests would falsify their cost. */
export const hasBacklog = ({ heaviest, seconds, work }: Counted): boolean => {
  const limit = scaled(periodicMax, seconds * work.length)
  return heaviest.some((row) => isUsual(row) && (row.statements > limit.statements || row.buffers > limit.buffers))
}

/** The work of one request in each database, less the work that the database does at rest. */
export const perRequest = (busy: Counted, rest: Counted, requests: number): ReadonlyArray<Work> =>
  busy.work.map((work, i) => scaled(sum([work, scaled(rest.work[i]!, -busy.seconds / rest.seconds)]), 1 / requests))
