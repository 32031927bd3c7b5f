/** A running cell, as the bench uses it: through its front and its database. */
import { Effect, Schedule } from "effect"
import type { SqlClient } from "effect/sql"

export interface Cell {
  /** Of a front. */
  readonly port: number
  readonly sql: SqlClient.SqlClient
  /** One round of the job that renews remote accounts' counters. A cell in other processes runs it by its own timer. */
  readonly renewCounters?: Effect.Effect<unknown, unknown> | undefined
}

const patience = "300 seconds"

/** Waits until the numbers that `query` selects as `n` in all cells add up to `expected`. */
export const awaitSum = (cells: ReadonlyArray<Cell>, what: string, expected: number, query: string) =>
  Effect.forEach(cells, ({ sql }) => sql.unsafe<{ n: number }>(`SELECT coalesce(n, 0)::int AS n FROM (${query}) q`))
    .pipe(
      Effect.map((answers) => answers.reduce((sum, [row]) => sum + row!.n, 0)),
      Effect.filterOrFail((sum) => sum === expected, (sum) => new Error(`${what}: ${sum} instead of ${expected}`)),
      Effect.retry(Schedule.upTo(Schedule.spaced("200 millis"), { duration: patience }))
    )

/** A message between cells is in neither's queue for a moment, so one look is not enough. */
const looks = 3

/** Waits until no cell has work that follows from a write. */
export const awaitQuiet = (cells: ReadonlyArray<Cell>, pauseMillis = 200) =>
  Effect.replicateEffect(
    Effect.delay(
      awaitSum(
        cells,
        "waiting rows",
        0,
        "SELECT (SELECT count(*) FROM outbox) + (SELECT count(*) FROM gossip_outbox) AS n"
      ),
      pauseMillis
    ),
    looks,
    { discard: true }
  )
