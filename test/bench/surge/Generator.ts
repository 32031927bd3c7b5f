/**
 * Sends requests of all priorities at planned times. If no connection is free, a request waits here, and its waiting
 * time counts.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as ChildTask from "../harness/ChildTask.ts"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { goodMillisMax, kinds, type Phase, type SurgePlan, type SurgeResult, type Tallies } from "./Plan.ts"
import * as Requests from "./Requests.ts"

/** `main.ts` runs the generator when it gets this name. */
export const surgeChild = "child:surge"

/** Longest queue. Later requests count as failed, as if people had given up. */
const waitingMax = 20_000
const drainMillis = 10_000
/** Time for opening all connections. It must not count as the latency of quiet times. */
const connectMillis = 1_000
const tickMillis = 1
/** Time between two new connections. */
const newConnectionMillis = 100

interface Counts {
  good: number
  late: number
  refused: number
  failed: number
  readonly latency: Histogram.Histogram
}

interface Due extends Requests.Request {
  readonly at: number
}

const tallied = [...kinds, "home"] as const
type AllCounts = Readonly<Record<keyof Tallies, Counts>>

const newCounts = () =>
  Object.fromEntries(
    tallied.map((kind) => [kind, { good: 0, late: 0, refused: 0, failed: 0, latency: Histogram.make() }])
  ) as AllCounts

const talliesOf = (counts: AllCounts): Tallies =>
  Object.fromEntries(
    tallied.map((kind) => [kind, { ...counts[kind], latency: Histogram.summary(counts[kind].latency) }])
  ) as Tallies

/** Returns the index of the phase at a time, in seconds from the start. */
const phaseAt = (phases: ReadonlyArray<Phase>, seconds: number): number => {
  let end = 0
  return phases.findIndex((phase) => seconds < (end += phase.seconds))
}

const execute = (plan: SurgePlan): Promise<SurgeResult> =>
  new Promise((resolve) => {
    const { phases } = plan
    const cpuBefore = process.cpuUsage()
    const random = Seeded.make(plan.seed + 1)
    const next = Requests.make(plan)
    const total = phases.reduce((sum, { seconds }) => sum + seconds, 0)
    const byPhase = phases.map(newCounts)
    const bySecond = Array.from({ length: total }, newCounts)
    const start = performance.now() + connectMillis
    const idle = Array.from({ length: plan.connections }, () => HttpConnection.open(plan.port))
    const connections = new Set(idle)
    let queue: Array<Due> = []
    let head = 0
    let underWay = 0
    let dueAt = start
    let newAt = start

    const record = ({ at, kind, name }: Due, answer: HttpConnection.HttpAnswer | undefined): void => {
      const seconds = (at - start) / 1_000
      const status = answer?.status ?? 0
      const millis = performance.now() - at
      const periods = [bySecond[Math.floor(seconds)], byPhase[phaseAt(phases, seconds)]]
      const isHome = name === "home" && kind === "core"
      for (const tally of periods.flatMap((counts) => isHome ? [counts?.core, counts?.home] : [counts?.[kind]])) {
        if (tally === undefined) continue
        if (status === 503) tally.refused++
        else if (status !== 200) tally.failed++
        else {
          tally.good++
          if (millis > goodMillisMax) tally.late++
          Histogram.record(tally.latency, millis)
        }
      }
    }
    const send = (connection: HttpConnection.HttpConnection, due: Due, done: () => void): void => {
      underWay++
      connection.send(due.bytes, (answer) => {
        underWay--
        record(due, answer)
        done()
      })
    }
    const sendFrom = (connection: HttpConnection.HttpConnection): void => {
      const due = queue[head]
      if (due === undefined) return void idle.push(connection)
      if (++head > 4_096) {
        queue = queue.slice(head)
        head = 0
      }
      send(connection, due, () => sendFrom(connection))
    }
    const sendAnew = (at: number): void => {
      const connection = HttpConnection.open(plan.port)
      connections.add(connection)
      send(connection, { ...next("home"), kind: "new", at }, () => {
        connections.delete(connection)
        connection.close()
      })
    }
    const end = start + total * 1_000
    const enqueue = (now: number): void => {
      while (dueAt <= now && dueAt < end) {
        const due = { ...next(), at: dueAt }
        if (queue.length - head < waitingMax) queue.push(due)
        else record(due, undefined)
        dueAt += -Math.log(1 - random.next()) * 1_000 / phases[phaseAt(phases, (dueAt - start) / 1_000)]!.rate
      }
      for (; plan.only === undefined && newAt <= now && newAt < end; newAt += newConnectionMillis) sendAnew(newAt)
    }
    const timer = setInterval(() => {
      const now = performance.now()
      enqueue(now)
      while (idle.length > 0 && head < queue.length) sendFrom(idle.pop()!)
      const isDone = now >= end && head === queue.length && underWay === 0
      if (!isDone && now <= end + drainMillis) return
      clearInterval(timer)
      for (const due of queue.slice(head)) record(due, undefined)
      for (const connection of connections) connection.close()
      const cpu = process.cpuUsage(cpuBefore)
      resolve({
        phases: byPhase.map(talliesOf),
        seconds: bySecond.map(talliesOf),
        generatorCpu: (cpu.user + cpu.system) / 1_000 / (performance.now() - start)
      })
    }, tickMillis)
  })

/** Starts the plan in a separate process. Returns when it has begun, with what waits for its result. */
export const startPlan = (plan: SurgePlan) =>
  Effect.tap(ChildTask.start<SurgeResult>(surgeChild, plan), Effect.sleep(connectMillis))

export const runPlan = (plan: SurgePlan): Effect.Effect<SurgeResult, Error> =>
  Effect.scoped(Effect.flatten(startPlan(plan)))

export const runSurgeChild = (): Promise<number> => ChildTask.serve(execute)
