/** A server that reports what each request costs in Postgres. The statements of background jobs are left out. */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import { Statement } from "effect/sql"
import * as PlanLog from "../hot/PlanLog.ts"
import * as Plans from "../hot/Plans.ts"
import * as Server from "../hot/Server.ts"

export interface Cost {
  readonly buffers: number
  /** The notice of `auto_explain` for each statement. Its buffers include those of the functions that it calls. */
  readonly plans: ReadonlyArray<string>
}

const jobMark = "/* job */"

const marked: Statement.Transformer = (statement, sql) => Effect.succeed(sql`${sql.literal(jobMark)} ${statement}`)

export const start = Effect.fnUntraced(function*(databaseUrl: string) {
  let plans: Array<string> = []
  const url = yield* PlanLog.open(databaseUrl, (notice) => void (notice.includes(jobMark) || plans.push(notice)), false)
  const server = yield* Effect.provideService(
    Server.start(url),
    Jobs.AroundRounds,
    // An actor runs the statements of the check of Home, so they would get no mark.
    (name, round) =>
      name === "home-check" ? Effect.void : Effect.provideService(round, Statement.CurrentTransformer, marked)
  )
  /** Only one action may be measured at a time. */
  const measure = async <A>(action: () => Promise<A>): Promise<Cost & { readonly result: A }> => {
    plans = []
    const result = await action()
    return { result, plans: [...plans], buffers: plans.reduce((sum, plan) => sum + Plans.parse(plan).buffers, 0) }
  }
  return { ...server, measure }
})

export type Meter = Effect.Success<ReturnType<typeof start>>
