/**
 * Sends requests of all priorities at planned times. If no connection is free, a request waits here, and its waiting
 * time counts.
 */
import * as Seeded from "@rookery/testkit/internal/Seeded"
import { Effect } from "effect"
import * as ChildTask from "../harness/ChildTask.ts"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { type Kind, kinds, type Phase, type SurgePlan, type SurgeResult, type Tallies } from "./Plan.ts"

/** `main.ts` runs the generator when it gets this name. */
export const surgeChild = "child:surge"

const mix = { home: 0.55, post: 0.05, user: 0.15, notifications: 0.1, trends: 0.05, search: 0.05, directory: 0.05 }
type Name = keyof typeof mix
const kindOf: Readonly<Record<Name, Kind>> = {
  home: "core",
  post: "core",
  user: "normal",
  notifications: "normal",
  trends: "extra",
  search: "extra",
  directory: "extra"
}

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
  refused: number
  failed: number
  readonly latency: Histogram.Histogram
}

interface Due {
  readonly kind: Kind
  readonly at: number
  readonly bytes: Buffer
}

const newCounts = () =>
  Object.fromEntries(
    kinds.map((kind) => [kind, { good: 0, refused: 0, failed: 0, latency: Histogram.make() }])
  ) as Record<Kind, Counts>

const talliesOf = (counts: Readonly<Record<Kind, Counts>>): Tallies =>
  Object.fromEntries(
    kinds.map((kind) => [kind, { ...counts[kind], latency: Histogram.summary(counts[kind].latency) }])
  ) as Record<Kind, Tallies[Kind]>

const makeRequests = ({ only, people, port, seed }: SurgePlan) => {
  const random = Seeded.make(seed)
  const host = `127.0.0.1:${port}`
  let posts = 0
  const paths: Readonly<Record<Exclude<Name, "post">, () => string>> = {
    home: () => "/api/v1/timelines/home?limit=20",
    user: () => `/api/v1/accounts/${random.pick(people).accountId}/statuses?limit=20`,
    notifications: () => "/api/v1/notifications?limit=20",
    trends: () => "/api/v1/trends/tags",
    search: () => `/api/v2/search?type=accounts&q=${String.fromCharCode(97 + Math.floor(random.next() * 26))}`,
    directory: () => "/api/v1/directory?limit=20"
  }
  const weights = Object.fromEntries(
    Object.entries(mix).filter(([name]) => only === undefined || kindOf[name as Name] === only)
  ) as typeof mix
  return (name: Name = random.weighted(weights)): Omit<Due, "at"> => {
    const { token } = random.pick(people)
    const bytes = name === "post"
      ? HttpConnection.request(
        "POST",
        "/api/v1/statuses",
        host,
        token,
        JSON.stringify({ status: `${seed} ${posts++} the quick brown fox` })
      )
      : HttpConnection.request("GET", paths[name](), host, token)
    return { kind: kindOf[name], bytes }
  }
}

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
    const next = makeRequests(plan)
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

    const record = ({ at, kind }: Due, answer: HttpConnection.HttpAnswer | undefined): void => {
      const seconds = (at - start) / 1_000
      const status = answer?.status ?? 0
      for (const counts of [bySecond[Math.floor(seconds)], byPhase[phaseAt(phases, seconds)]]) {
        const tally = counts?.[kind]
        if (tally === undefined) continue
        if (status === 503) tally.refused++
        else if (status !== 200) tally.failed++
        else {
          tally.good++
          Histogram.record(tally.latency, performance.now() - at)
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

/** Runs the plan in a separate process. */
export const runPlan = (plan: SurgePlan): Effect.Effect<SurgeResult, Error> =>
  Effect.scoped(Effect.flatten(ChildTask.start<SurgeResult>(surgeChild, plan)))

export const runSurgeChild = (): Promise<number> => ChildTask.serve(execute)
