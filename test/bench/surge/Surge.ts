/** Measures what people notice when far more work comes than the server can do. */
import { Effect } from "effect"
import { mkdirSync } from "node:fs"
import { type Bench, type BenchOptions, partsOf, type Report } from "../harness/Bench.ts"
import * as Backlog from "./Backlog.ts"
import * as Capacity from "./Capacity.ts"
import * as HotDay from "./HotDay.ts"
import * as Reconnect from "./Reconnect.ts"
import * as Site from "./Site.ts"

const parts = ["capacity", "backlog", "reconnect", "hot-day"] as const

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const chosen = options.more.has("checkout") ? ["capacity"] as const : partsOf(options, parts)
  mkdirSync(options.out, { recursive: true })
  const hotSite = yield* Effect.cached(Site.hot(options))
  const measures = {
    "capacity": Effect.scoped(Capacity.measure(options)),
    "backlog": Backlog.measure(options),
    "reconnect": Effect.flatMap(hotSite, (site) => Reconnect.measure(site, options)),
    "hot-day": Effect.flatMap(hotSite, (site) => HotDay.measure(site, options))
  }
  const reports: Array<Report> = []
  for (const part of chosen) reports.push(yield* measures[part])
  return {
    tables: reports.flatMap(({ tables }) => tables),
    charts: reports.flatMap(({ charts }) => charts),
    goals: reports.flatMap(({ goals }) => goals),
    data: Object.fromEntries(chosen.map((part, i) => [part, reports[i]!.data]))
  }
})

const { connections, surge: surgeSeconds, times } = Capacity.defaults

export const surge: Bench = {
  name: "surge",
  about:
    "three times the server's capacity, a backlog in the outbox, everybody reconnecting, and a crowd in one thread",
  options: {
    parts: `the parts to run, separated by commas (${parts.join(",")})`,
    checkout: "folder of another checkout, whose server is measured instead: only `capacity`, without the refusals",
    surge: `seconds of the surge in \`capacity\` (${surgeSeconds})`,
    times: `its requests, as a multiple of what the server can answer (${times})`,
    connections: `its connections (${connections})`
  },
  run: (options) => Effect.scoped(measure(options))
}
