/** A server that reports what each request costs in Postgres. The statements of background jobs are left out. */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import { Statement } from "effect/sql"
import { setTimeout } from "node:timers/promises"
import { connect } from "../bench/clients/Query.ts"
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

const aroundRounds = <E, R>(name: string, round: Effect.Effect<unknown, E, R>): Effect.Effect<unknown, E, R> => {
  // An actor runs the statements of the check of Home, so they would get no mark.
  if (name === "home-check") return Effect.void
  // These jobs work only for open streams, and are part of their cost.
  return name.includes("stream") ? round : Effect.provideService(round, Statement.CurrentTransformer, marked)
}

const running = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND backend_type = 'client backend'
  AND state = 'active' AND strpos(query, '${jobMark}') = 0`
const pollMillis = 5

export const start = Effect.fnUntraced(function*(databaseUrl: string) {
  let plans: Array<string> = []
  const url = yield* PlanLog.open(databaseUrl, (notice) => void (notice.includes(jobMark) || plans.push(notice)), false)
  const server = yield* Effect.provideService(
    Server.start(url),
    Jobs.AroundRounds,
    aroundRounds
  )
  const sql = yield* connect(databaseUrl)
  const query = (text: string) => Effect.runPromise(sql.unsafe(text))
  /** Also counts the statements that still run when `action` ends. Only one action may be measured at a time. */
  const measure = async <A>(action: () => Promise<A>): Promise<Cost & { readonly result: A }> => {
    plans = []
    const result = await action()
    for (let seen = -1; seen < plans.length || (await query(running)).length > 0;) {
      seen = plans.length
      await setTimeout(pollMillis)
    }
    return { result, plans: [...plans], buffers: plans.reduce((sum, plan) => sum + Plans.parse(plan).buffers, 0) }
  }
  return { ...server, query, measure }
})

export type Meter = Effect.Success<ReturnType<typeof start>>
