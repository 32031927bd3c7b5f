/**
 * Everybody comes back after a restart. The clients run the web app's own code for its stream.
 *
 * Timing starts when the server listens again. Baseline: the same clients reconnect 50 at a time, without load
 * shedding.
 */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions, Report } from "../harness/Bench.ts"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import { format } from "../harness/Table.ts"
import type { HotSite } from "./Site.ts"

const usualClients = 5_000
const inTurnAtOnce = 50
const slackSeconds = 15
const secondsMax = 180
/** As in the web app. */
const requestMillisMax = 20_000

type Listen = (token: string, loadMissed: (isRepeated: boolean) => Promise<void>, onEvent: () => void) => () => void

/** The name is no literal, since the module needs the types of a browser, which benches lack. */
const streamModule: string = "@rookery/web/streaming/Stream"

const makeCounts = () => ({ connections: 0, refusals: 0, failures: 0, back: new Set<string>() })

/** Returns a function that connects a client until the scope closes, and waits until it has caught up. */
const makeClients = Effect.fnUntraced(function*(port: number) {
  const origin = `http://127.0.0.1:${port}`
  Object.assign(globalThis, { location: { origin } })
  const { listen } = yield* Effect.promise(() => import(streamModule) as Promise<{ readonly listen: Listen }>)
  const seen = { counts: makeCounts() }
  const read = async (token: string, path: string): Promise<void> => {
    const headers = { authorization: `Bearer ${token}` }
    const answer = await fetch(origin + path, { headers, signal: AbortSignal.timeout(requestMillisMax) })
    await answer.arrayBuffer()
    if (answer.status === 503) seen.counts.refusals++
    if (!answer.ok) throw new Error(`status ${answer.status}`, { cause: answer })
  }
  const connect = Effect.fnUntraced(function*(token: string) {
    const first = Promise.withResolvers<void>()
    const loadMissed = async (isRepeated: boolean): Promise<void> => {
      if (!isRepeated) {
        seen.counts.connections++
        read(token, "/api/v2/notifications/unread_count").catch(() => seen.counts.failures++)
      }
      await read(token, "/api/v1/timelines/home?limit=20")
      seen.counts.back.add(token)
      first.resolve()
    }
    yield* Effect.acquireRelease(Effect.sync(() => listen(token, loadMissed, () => {})), (stop) => Effect.sync(stop))
    yield* Effect.promise(() => first.promise)
  })
  return { connect, seen }
})

export const measure = Effect.fnUntraced(function*(site: HotSite, options: BenchOptions) {
  const tokens = site.people.slice(0, Math.ceil(usualClients * options.scale)).map(({ token }) => token)
  yield* requireOpenFiles(3 * tokens.length + 1_000)
  const { connect, seen } = yield* makeClients(site.port)
  const comeInTurn = Effect.forEach(tokens, connect, { concurrency: inTurnAtOnce, discard: true }).pipe(
    Effect.timeout(1_000 * secondsMax)
  )
  let server = yield* site.start
  const afterRestart = Effect.fnUntraced(
    function*<E, R>(name: string, start: HotSite["start"], comeBack: Effect.Effect<void, E, R>) {
      yield* say(`restarting; ${tokens.length} clients come back ${name}`)
      yield* server.stop
      const counts = seen.counts = makeCounts()
      const stopped = performance.now()
      server = yield* start
      const listening = performance.now()
      yield* comeBack
      const [downSeconds, seconds] = [(listening - stopped) / 1_000, (performance.now() - listening) / 1_000]
      return {
        name,
        downSeconds,
        seconds,
        connections: counts.connections / tokens.length,
        refusals: counts.refusals,
        failures: counts.failures
      }
    }
  )
  const allAreBack = Effect.sync(() => seen.counts.back.size === tokens.length)
  const atOnce = yield* Effect.scoped(
    Effect.andThen(
      comeInTurn,
      afterRestart("at once", site.start, Metrics.until("all are back", secondsMax, 100, allAreBack))
    )
  )
  // Waits after refusals would lengthen the baseline.
  const inTurn = yield* afterRestart("in turn", site.startWithoutShedding, comeInTurn)
  const report: Report = {
    tables: [{
      title: `${tokens.length} clients after a restart`,
      columns: ["clients", "start, s", "then all are back, s", "sockets each", "refused reads", "lost unread counts"],
      rows: [inTurn, atOnce].map((
        one
      ) => [one.name, one.downSeconds, one.seconds, one.connections, one.refusals, one.failures])
    }],
    charts: [],
    goals: [{
      what: "sockets of each client after a restart",
      goal: "1",
      measured: atOnce.connections.toFixed(4),
      isMet: atOnce.connections === 1
    }, {
      what: "until all clients are back",
      goal: `≤ ${format(inTurn.seconds)} s in turn + ${slackSeconds} s`,
      measured: `${format(atOnce.seconds)} s`,
      isMet: atOnce.seconds <= inTurn.seconds + slackSeconds
    }],
    data: { inTurn, atOnce }
  }
  return report
}, Effect.scoped)
