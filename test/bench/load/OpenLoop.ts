/**
 * Sends requests at times that are planned in advance. If the server is too slow, requests wait here and their waiting
 * time counts. A generator that waits for answers would send fewer requests and report good latencies (coordinated
 * omission).
 */
import * as Seeded from "@rookery/testkit/Seeded"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "./HttpConnection.ts"
import { type Kind, type KindResult, kinds, type LoadPlan, type LoadResult } from "./Plan.ts"
import { faultOf, makeRequests, type Request } from "./Requests.ts"

interface Due extends Request {
  /** Planned time of sending, in milliseconds of `performance.now()`. */
  readonly at: number
}

/** Maximum length of the queue, in seconds of the planned rate. Further requests count as unsent. */
const queueSecondsMax = 5
/** The content of one answer in this many is checked. */
const sampleEvery = 64
const faultsMax = 10
/** Limit for the last answers after the end. */
const drainMillis = 10_000
const tickMillis = 1
/** Used entries at the start of the queue before they are removed. */
const usedMax = 4_096

interface Tally {
  readonly latency: Histogram.Histogram
  good: number
  bad: number
}

interface Run {
  readonly plan: LoadPlan
  readonly start: number
  readonly measureFrom: number
  readonly end: number
  readonly tallies: Readonly<Record<Kind, Tally>>
  readonly statuses: Record<string, number>
  readonly faults: Set<string>
  readonly idle: Array<HttpConnection.HttpConnection>
  readonly queue: Array<Due>
  /** Index of the first unused entry in the queue. */
  head: number
  underWay: number
  answered: number
  refused: number
  goodInTime: number
}

const newTally = (): Tally => ({ latency: Histogram.make(), good: 0, bad: 0 })

const makeRun = (plan: LoadPlan): Run => {
  const start = performance.now()
  const measureFrom = start + plan.warmSeconds * 1000
  return {
    plan,
    start,
    measureFrom,
    end: measureFrom + plan.seconds * 1000,
    tallies: { home: newTally(), user: newTally(), post: newTally(), like: newTally() },
    statuses: {},
    faults: new Set(),
    idle: Array.from({ length: plan.connections }, () => HttpConnection.open(plan.port)),
    queue: [],
    head: 0,
    underWay: 0,
    answered: 0,
    refused: 0,
    goodInTime: 0
  }
}

const look = (run: Run, kind: Kind, body: Buffer): void => {
  if (run.answered++ % sampleEvery !== 0 || run.faults.size >= faultsMax) return
  const fault = faultOf(kind, body)
  if (fault !== undefined) run.faults.add(fault)
}

const recordAnswer = (run: Run, due: Due, answer: HttpConnection.HttpAnswer | undefined): void => {
  const now = performance.now()
  const status = answer?.status ?? 0
  const isGood = status >= 200 && status < 300
  if (isGood) {
    look(run, due.kind, answer!.body)
    due.onAnswer?.(answer!.body)
  }
  if (isGood && now >= run.measureFrom && now < run.end) run.goodInTime++
  if (due.at < run.measureFrom) return
  run.statuses[status] = (run.statuses[status] ?? 0) + 1
  const tally = run.tallies[due.kind]
  tally[isGood ? "good" : "bad"]++
  Histogram.record(tally.latency, now - due.at)
}

const takeNext = (run: Run): Due | undefined => {
  const due = run.queue[run.head]
  if (due === undefined) return undefined
  if (++run.head > usedMax) {
    run.queue.splice(0, run.head)
    run.head = 0
  }
  return due
}

/** Sends queued requests one after the other until the queue is empty. */
const sendFrom = (run: Run, connection: HttpConnection.HttpConnection): void => {
  const due = takeNext(run)
  if (due === undefined) {
    run.idle.push(connection)
    return
  }
  run.underWay++
  connection.send(due.bytes, (answer) => {
    run.underWay--
    recordAnswer(run, due, answer)
    sendFrom(run, connection)
  })
}

const waiting = (run: Run): number => run.queue.length - run.head

const resultOf = (run: Run, cpuBefore: NodeJS.CpuUsage): LoadResult => {
  const cpu = process.cpuUsage(cpuBefore)
  const ofKind = (kind: Kind): KindResult => {
    const { bad, good, latency } = run.tallies[kind]
    return { latency: Histogram.summary(latency), good, bad }
  }
  return {
    kinds: Object.fromEntries(kinds.map((kind) => [kind, ofKind(kind)])) as Record<Kind, KindResult>,
    goodPerSecond: run.goodInTime / run.plan.seconds,
    unsent: waiting(run) + run.refused,
    faults: [...run.faults],
    statuses: run.statuses,
    generatorCpu: (cpu.user + cpu.system) / 1000 / (performance.now() - run.start)
  }
}

/** Queues all requests that are due. Returns the time of the next one. */
const makeEnqueue = (run: Run) => {
  const random = Seeded.make(run.plan.seed)
  const next = makeRequests(run.plan, random.fork())
  const queueMax = run.plan.rate * queueSecondsMax
  let dueAt = run.start
  return (now: number): number => {
    while (dueAt <= now && dueAt < run.end) {
      if (waiting(run) >= queueMax) run.refused++
      else run.queue.push({ ...next(), at: dueAt })
      dueAt += (-Math.log(1 - random.next()) * 1000) / run.plan.rate
    }
    return dueAt
  }
}

export const execute = (plan: LoadPlan): Promise<LoadResult> =>
  new Promise((resolve) => {
    const cpuBefore = process.cpuUsage()
    const run = makeRun(plan)
    const connections = [...run.idle]
    const enqueue = makeEnqueue(run)
    const timer = setInterval(() => {
      const now = performance.now()
      const dueAt = enqueue(now)
      while (run.idle.length > 0 && waiting(run) > 0) sendFrom(run, run.idle.pop()!)
      const isDone = dueAt >= run.end && waiting(run) === 0 && run.underWay === 0
      if (!isDone && now <= run.end + drainMillis) return
      clearInterval(timer)
      for (const connection of connections) connection.close()
      resolve(resultOf(run, cpuBefore))
    }, tickMillis)
  })
