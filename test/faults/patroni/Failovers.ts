/**
 * Takes the primary of a real Patroni group away in several ways, and lets it return as a standby. Two clusters use the
 * group meanwhile: one has all hosts in its URL, the other goes through HAProxy.
 */
import { Effect, References } from "effect"
import assert from "node:assert/strict"
import { appendFileSync, mkdirSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { fileURLToPath } from "node:url"
import { check } from "./Checks.ts"
import * as Load from "./Load.ts"
import type { Machine } from "./Machine.ts"
import * as Patroni from "./Patroni.ts"
import * as Programs from "./Programs.ts"
import * as Rookery from "./Rookery.ts"

type Say = (line: string) => void

type Fault = (group: Patroni.Patroni, primary: Machine, synchronous: Machine) => {
  readonly cause: Effect.Effect<void, unknown>
  readonly repair: Effect.Effect<void, unknown>
}

export const faults: Readonly<Record<string, Fault>> = {
  "killed": (_, primary) => ({ cause: primary.kill, repair: primary.boot }),
  // Its watchdog resets it. If it woke instead, Patroni 3.0 might keep it as a second primary.
  "frozen": (_, primary) => ({ cause: primary.freeze, repair: Effect.andThen(primary.kill, primary.boot) }),
  "switchover": (group, primary, synchronous) => ({
    cause: group.switchOver(primary, synchronous),
    repair: Effect.void
  })
}

/** From the promotion until writes work again, after a loss. In a switchover Patroni attaches the standby later. */
const goalMillis = 3_000
const logFile = fileURLToPath(new URL("../../../bench-results/patroni.log", import.meta.url))

const keep = (log: string): void => appendFileSync(logFile, `${log}\n`)
const seconds = (millis: number): string => `${(millis / 1_000).toFixed(1)} s`

const describeReads = (reads: ReadonlyArray<Load.Read>): string =>
  `${reads.filter(({ status }) => status === 200).length} of ${reads.length} served, slowest ${
    seconds(Math.max(...reads.map(({ millis }) => millis)))
  }`

/** Causes one fault under load. Fails if data is wrong, and returns the goals that were missed. */
const round = Effect.fnUntraced(function*(
  group: Patroni.Patroni,
  clusters: ReadonlyArray<Rookery.Rookery>,
  name: string,
  say: Say
) {
  const { primary, synchronous } = yield* group.whole
  const { cause, repair } = faults[name]!(group, primary, synchronous)
  const loads = yield* Effect.forEach(clusters, Load.start)
  const rounds = (count: number) => Effect.forEach(loads, (load) => load.rounds(count), { concurrency: "unbounded" })
  yield* rounds(8)
  yield* Effect.forEach(clusters, Load.schedule)

  const causedAt = Date.now()
  say(`${name}: ${primary.name} is the primary, and goes away now`)
  yield* cause
  const next = yield* group.primaryAmong(group.machines.filter((machine) => machine !== primary))
  const { promotedAt, standbyAt } = yield* group.timesOf(next)
  say(
    `${name}: ${next.name} was promoted after ${seconds(promotedAt - causedAt)}, and had a standby ${
      seconds(Math.max(0, standbyAt - promotedAt))
    } later`
  )
  yield* rounds(8)

  const repairedAt = Date.now()
  yield* repair
  assert.equal((yield* group.whole).primary.name, next.name)
  say(`${name}: ${primary.name} is a standby`)
  yield* rounds(3)

  const missed: Array<string> = []
  const results = yield* Effect.forEach(loads, ({ finish }) => finish, { concurrency: "unbounded" })
  for (const [i, { cachedReads, changingReads, writes }] of results.entries()) {
    const title = `${name}, ${clusters[i]!.name}`
    // Until the last write that the fault held up, so that one lucky write does not count as recovery.
    const held = writes.filter(({ begunAt, wasRepeated }) => begunAt < (wasRepeated ? repairedAt : promotedAt))
    const millis = Math.max(...held.map(({ acknowledgedAt }) => acknowledgedAt)) - promotedAt
    const repeatedLater = writes.filter(({ begunAt, wasRepeated }) => wasRepeated && begunAt >= repairedAt).length
    say(
      `${title}: writes work ${seconds(millis)} after the promotion; ${writes.length} writes, ${repeatedLater} ` +
        `repeated while the old primary returned; cached home: ${describeReads(cachedReads)}; ` +
        `changing home: ${describeReads(changingReads)}`
    )
    if (name !== "switchover" && millis > goalMillis) {
      missed.push(`${title}: writes took more than ${seconds(goalMillis)}`)
    }
    const refused = cachedReads.filter(({ status }) => status !== 200).map(({ begunAt }) =>
      seconds(begunAt - promotedAt)
    )
    if (refused.length > 0) missed.push(`${title}: the cached home got 503 at ${refused.join(", ")} from the promotion`)
  }
  yield* Effect.forEach(clusters, check, { concurrency: "unbounded" })
  say(`${name}: no write is lost or doubled; counters, timelines, search, scheduled posts, shards and locks are right`)
  return missed
}, Effect.scoped)

/** Causes the named faults, one after the other. */
export const pass = (names: ReadonlyArray<string>, print: Say): Effect.Effect<void, unknown> =>
  Effect.gen(function*() {
    const programs = yield* Programs.ensure(print)
    mkdirSync(dirname(logFile), { recursive: true })
    writeFileSync(logFile, "")
    print(`the logs of all processes go to ${logFile}`)
    const say = (line: string) => {
      print(line)
      keep(`${new Date().toISOString()} ${line}`)
    }
    const group = yield* Patroni.start(programs, keep)
    say("three database machines are running")
    const clusters = yield* Effect.all([
      Rookery.start("several hosts", yield* group.createDatabase("hosts", group.hosts.all), keep),
      Rookery.start("HAProxy", yield* group.createDatabase("haproxy", group.hosts.haproxy), keep)
    ], { concurrency: "unbounded" })
    const missed = (yield* Effect.forEach(names, (name) => round(group, clusters, name, say))).flat()
    if (missed.length > 0) return yield* Effect.fail(new Error(missed.join("\n")))
    say("no promise violated")
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error"))
