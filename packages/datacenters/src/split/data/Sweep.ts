/** The job that sheds the other half's data after a split, beside traffic. Each round is one short transaction. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import { markBloated } from "@rookery/store/archive/Partitions"
import { operation, type Sql, type Stored } from "@rookery/store/db/Statement"
import { Duration, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apply from "../../postgres/Apply.ts"
import { type ByKey, type ByPage, stepNamed, steps } from "./Steps.ts"
import * as SweepState from "./SweepState.ts"

const idsPerRound = 500

/** A round ends with the id that takes it over this many followers, likes or replies. */
const countedPerRound = 100_000

/** Up to some 5,000 narrow rows. */
const pagesPerRound = 32n

/** Where a step goes on. Undefined at its end. */
type Next = Pick<SweepState.SweepState, "hasChanged" | "position"> | undefined

const beginning = { position: null, hasChanged: false }

const nextIds = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, { key, run, table, weight }: ByKey, { other, position }: SweepState.SweepState) {
    const rows = yield* sql<{ id: bigint }>`
      SELECT id FROM (
        SELECT id, sum(weight) OVER (ORDER BY id DESC) - weight AS earlier FROM (
          SELECT ${sql(key)} AS id, greatest(${sql.literal(weight)}, 0) AS weight FROM ${sql(table)}
          WHERE ${sql(key)} < ${position ?? Snowflake.idMax} ORDER BY 1 DESC LIMIT ${idsPerRound}) next
      ) weighed WHERE earlier < ${countedPerRound}::int ORDER BY id DESC`
    if (rows.length === 0) return undefined
    yield* run(sql, other, rows.map(({ id }) => id))
    return { position: rows.at(-1)!.id, hasChanged: false }
  }
)

export const pagesOf = (sql: SqlClient.SqlClient, table: string): Sql<bigint> =>
  Effect.map(
    sql<
      { pages: bigint }
    >`SELECT pg_relation_size(${table}::text::regclass) / current_setting('block_size')::int AS pages`,
    ([row]) => row!.pages
  )

/** An update can move a row to a page that is done, so a table is finished only after a pass that changes nothing. */
const nextPages = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, { convert, table }: ByPage, state: SweepState.SweepState) {
    const from = state.position ?? 0n
    const to = from + pagesPerRound
    const among = sql`ctid >= ${`(${from},0)`}::text::tid AND ctid < ${`(${to},0)`}::text::tid`
    // A plan that was made while the table was small would read all of it.
    yield* sql`SET LOCAL enable_seqscan = off`
    const changed = yield* SweepState.withoutTriggers(sql, convert(sql, state.other, among))
    const hasChanged = state.hasChanged || changed.length > 0
    if (to < (yield* pagesOf(sql, table))) return { position: to, hasChanged }
    return hasChanged ? beginning : undefined
  }
)

/** Other tables fill their free space with new rows. */
const finish = (sql: SqlClient.SqlClient): Sql<unknown> =>
  Effect.andThen(markBloated(sql), sql`DELETE FROM split_sweep`)

/** Returns whether more remains. The other half's changes wait meanwhile, since Settle.ts converts the same rows. */
export const round = (sql: SqlClient.SqlClient): Stored<boolean> =>
  operation(
    "SplitSweep.round",
    sql.withTransaction(Effect.gen(function*() {
      const [state] = yield* sql.unsafe<SweepState.SweepState>(`${SweepState.select} FOR UPDATE`)
      if (state === undefined) return false
      yield* Apply.begin(sql, state.other)
      const step = stepNamed(state.step)
      const from = step.name === state.step ? state : { ...state, ...beginning }
      const next: Next = yield* "key" in step ? nextIds(sql, step, from) : nextPages(sql, step, from)
      const name = next === undefined ? steps[steps.indexOf(step) + 1]?.name : step.name
      if (name === undefined) return yield* Effect.as(finish(sql), false)
      const { hasChanged, position } = next ?? beginning
      yield* sql`UPDATE split_sweep SET step = ${name}, position = ${position}::bigint, has_changed = ${hasChanged}`
      return true
    }))
  )

const job: Jobs.Job = {
  name: "split-sweep",
  everyMillis: 1_000,
  retryMillis: "backoff",
  failure: "sweeping after the split failed; retrying"
}

/** The job rests as long as it works. Only a stopped cell is split, so a runner that finds no sweep never looks again. */
export const start = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Jobs.singleton(
    job,
    Effect.map(Effect.timed(round(sql)), ([took, hasMore]) => Jobs.after(hasMore ? Duration.toMillis(took) : Infinity))
  ))
