/**
 * Imports influence and communities that another program computed from an export (`ExportGraph.ts`). All or nothing.
 */
import type { DecimalMark } from "@rookery/domain/tables/Values"
import { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import { addScores, type ImportedScore, newRun, publishImported } from "@rookery/store/graph/GraphScoresImport"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AdminError } from "../AdminError.ts"
import * as ProgressBar from "../ProgressBar.ts"
import * as BrokenLines from "../tables/BrokenLines.ts"
import { attempt, forEachBatch } from "../tables/TableFile.ts"
import * as ScoresFile from "./ScoresFile.ts"

/** Rows in one statement. */
const BATCH = 10_000

export interface Imported {
  readonly accounts: number
  readonly communities: number
  /** Rows of accounts that do not exist here. */
  readonly unknown: number
}

const problemOf = (file: string, scores: ScoresFile.Scores): string | undefined => {
  if (scores.broken > 0) return BrokenLines.describe(`${file} has errors; nothing was imported:`, scores)
  if (scores.rows === 0) return `${file} has no scores; nothing was imported`
  return scores.influence > 0 ? undefined : `in ${file} the influence of all accounts is 0; nothing was imported`
}

const refuseRepeated = Effect.fnUntraced(function*(file: string, scores: ScoresFile.Scores) {
  const found = yield* attempt(file, () => ScoresFile.findRepeated(scores))
  const where = found === undefined ? "" : `: ${found.id}, in lines ${found.lines.join(" and ")}`
  return yield* new AdminError({ message: `an account comes twice in ${file}${where}; nothing was imported` })
})

const insert = Effect.fnUntraced(function*(file: string, { batches, communities, influence, rows }: ScoresFile.Scores) {
  const run = yield* newRun
  const bar = ProgressBar.start("scores", rows, 0)
  let [added, done] = [0, 0]
  yield* forEachBatch(
    file,
    batches(BATCH),
    Effect.fnUntraced(function*(batch) {
      added += yield* addScores(
        run,
        batch.map((row): ImportedScore => ({
          account: row.id,
          influence: row.influence * rows / influence,
          community: communities.get(row.community) ?? communities.size
        }))
      )
      bar.at(done += batch.length)
    })
  )
  bar.end()
  if (added === 0) {
    return yield* new AdminError({
      message:
        `no account of ${file} exists here; the ids must be those of "rookery graph export", and a spreadsheet must not round them`
    })
  }
  yield* publishImported(run, added, communities.size)
  return { accounts: added, communities: communities.size, unknown: rows - added } satisfies Imported
})

/** Without `decimal`, the numbers of the file must show which decimal mark they have. */
export const importScores = Effect.fnUntraced(function*(file: string, decimal?: DecimalMark, encoding?: string) {
  const scores = yield* attempt(file, () => ScoresFile.read(file, decimal, encoding))
  const problem = problemOf(file, scores)
  if (problem !== undefined) return yield* new AdminError({ message: problem })
  const sql = yield* SqlClient.SqlClient
  const imported = yield* sql.withTransaction(insert(file, scores)).pipe(
    Effect.catchReason("SqlError", "UniqueViolation", () => refuseRepeated(file, scores))
  )
  const { removeOld } = yield* GraphRunStore
  yield* Effect.repeat(removeOld, { while: (more) => more })
  return imported
})
