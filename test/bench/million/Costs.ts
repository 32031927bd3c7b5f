/** What a visit costs: statements and buffers of each route, which do not depend on the machine, and then CPU time. */
import { Effect, Record } from "effect"
import { connect } from "../clients/Query.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { microsOf } from "../harness/ProcessCpu.ts"
import type { Table } from "../harness/Table.ts"
import type { Data } from "./Data.ts"
import * as Server from "./Server.ts"
import type { Counts } from "./Statements.ts"
import * as Visits from "./Visits.ts"

/** Visits of each phase, at full scale. */
const visits = { warm: Visits.warmCount, counted: 300, warmer: 1_100, timed: 1_500 }
const atOnce = 16

const totals = `
  SELECT sum(calls)::float8 AS statements, sum(shared_blks_hit + shared_blks_read)::float8 AS buffers,
    sum(shared_blks_read)::float8 AS read
  FROM pg_stat_statements(false) WHERE dbid = (SELECT oid FROM pg_database WHERE datname = 'postgres')`

/** Background work counts for the request during which it ends. */
export const measure = Effect.fnUntraced(function*(data: Data, checkout: string | undefined, options: BenchOptions) {
  const { earlierRuns, folder } = yield* data.copyFor(checkout)
  const server = yield* Server.start(folder, checkout, options, Server.steadySettings, true)
  const planOf = (place: number) => ({
    port: server.port,
    people: data.people,
    seed: options.seed + 1_000 * (earlierRuns + 1) + place
  })
  const size = Record.map(visits, (count) => Math.ceil(count * options.scale))
  yield* server.profiled("warm", Visits.inTurn(planOf(0), size.warm, atOnce))

  const read = Effect.map((yield* connect(server.statisticsUrl)).unsafe<Counts>(totals), ([row]) => row!)
  const routes = Record.fromIterableWith(
    Visits.kinds,
    (kind) => [kind, { requests: 0, statements: 0, buffers: 0, read: 0 }]
  )
  let last = yield* read
  const onAnswer = async (kind: Visits.Kind): Promise<void> => {
    const [route, now] = [routes[kind]!, await Effect.runPromise(read)]
    route.requests++
    for (const name of ["statements", "buffers", "read"] as const) route[name] += now[name] - last[name]
    last = now
  }
  yield* server.profiled("counted", Visits.inTurn({ ...planOf(1), onAnswer }, size.counted, 1))

  yield* server.profiled("warmer", Visits.inTurn(planOf(2), size.warmer, atOnce))
  const before = yield* server.cpu
  const requests = yield* server.profiled("timed", Visits.inTurn(planOf(3), size.timed, atOnce))
  return { routes, visits: size.counted, micros: microsOf(before, yield* server.cpu, requests) }
}, Effect.scoped)

export type Costs = Effect.Success<ReturnType<typeof measure>>

export const tableOf = (
  all: ReadonlyArray<{ readonly name: string; readonly costs: ReadonlyArray<Costs> }>
): Table => ({
  title:
    `Statements / buffers / those read, one request at a time; CPU time of a request with ${atOnce} visits at once`,
  columns: ["", ...Visits.kinds, "statements of a visit", "server µs", "Postgres µs"],
  rows: all.flatMap(({ costs, name }) =>
    costs.map(({ micros, routes, visits: count }) => [
      name,
      ...Object.values(routes).map(({ buffers, read, requests, statements }) =>
        requests === 0
          ? ""
          : [(statements / requests).toFixed(1), Math.round(buffers / requests), Math.round(read / requests)].join(
            " / "
          )
      ),
      Object.values(routes).reduce((sum, { statements }) => sum + statements, 0) / count,
      micros["server"]!,
      micros["postgres"]!
    ])
  )
})
