/** Runs the checks in a process of the server, and saves what they find. Fronts show it and mail it. */
import type { Configuration } from "@rookery/config/Load"
import * as Problems from "@rookery/domain/health/Problems"
import { english } from "@rookery/domain/words/Words"
import type { OtherDatacenters } from "@rookery/front/OtherDatacenters"
import * as Disk from "@rookery/observe/Disk"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import { type Episode, type Found, ProblemStore } from "@rookery/store/health/ProblemStore"
import { Effect, Exit, type Scope } from "effect"
import type { SqlClient } from "effect/sql"
import * as AllChecks from "./AllChecks.ts"
import * as CellChecks from "./CellChecks.ts"
import type { Check } from "./Check.ts"

const everyMillis = 30_000
/** The pause while something is wrong, so that its end shows soon. */
const troubledMillis = 5_000
const checkMillisMax = 10_000
/** An episode ends when no process has seen its problem for so long. */
const quietMillis = 3_600_000

const keyOf = ({ check, subject }: Pick<Found, "check" | "subject">): string => `${check} ${subject}`

/** Returns a function that says how long each key has been among those that it gets. */
const makeAges = (now: () => number) => {
  let since = new Map<string, number>()
  return (keys: ReadonlyArray<string>): ReadonlyArray<number> => {
    const at = now()
    since = new Map(keys.map((key) => [key, since.get(key) ?? at]))
    return keys.map((key) => at - since.get(key)!)
  }
}

/** Remembers what a check has found. If it fails, that stays. */
const watch = (check: Check, now: () => number) => {
  const { afterMillis = 0, name } = check
  const agesOf = makeAges(now)
  let found: ReadonlyArray<Found> = []
  const certain = () => found.filter(({ isTentative }) => isTentative !== true)
  const note = Effect.fnUntraced(function*(problems: ReadonlyArray<Problems.Problem>) {
    const known = new Set(certain().map(keyOf))
    const distinct = [...new Map(problems.map((problem) => [problem.subject, problem])).values()]
    const ages = agesOf(distinct.map(({ subject }) => subject))
    found = distinct.map((problem, i) => (
      { ...problem, check: name, isTentative: problem.isTentative === true || ages[i]! < afterMillis }
    ))
    Metrics.problems.at(name).value = certain().length
    for (const problem of certain().filter((one) => !known.has(keyOf(one)))) {
      const { advice: todo, text } = Problems.describe(problem, english)
      yield* Effect.annotateLogs(Effect.logWarning("a check has found a problem"), { check: name, problem: text, todo })
    }
  })
  const run: Effect.Effect<ReadonlyArray<Problems.Problem>, unknown, SqlClient.SqlClient> = check.run
  return { found: () => found, look: Effect.flatMap(Effect.timeout(run, checkMillisMax), note) }
}

/**
 * Returns one round. Durations are measured by `now`, which is monotonic: neither a wrong clock nor the time in which
 * the server was stopped may end an episode.
 */
export const makeRound = (reporter: string, checks: ReadonlyArray<Check>, now = () => performance.now()) => {
  const watches = checks.map((check) => watch(check, now))
  const agesOf = makeAges(now)
  const ended = (episodes: ReadonlyArray<Episode>): ReadonlyArray<Episode> => {
    const ages = agesOf(episodes.map((episode) => `${keyOf(episode)} ${episode.seenAt}`))
    return episodes.filter((_, i) => ages[i]! >= quietMillis)
  }
  return Effect.gen(function*() {
    const problems = yield* ProblemStore
    const exits = yield* Effect.forEach(watches, ({ look }) => Effect.exit(look))
    const found = watches.flatMap((one) => one.found())
    yield* Effect.forEach(ended(yield* problems.save(reporter, found)), problems.end)
    yield* exits.find(Exit.isFailure) ?? Effect.void
    return Disk.level() === "fine" ? undefined : Jobs.after(troubledMillis)
  })
}

/** Checks until the scope closes. Fronts pass their ports to other datacenters. */
export const start = (
  configuration: Configuration,
  kind: "one" | "front" | "runner",
  others?: OtherDatacenters
): Effect.Effect<void, never, ProblemStore | Scope.Scope | SqlClient.SqlClient> =>
  Effect.gen(function*() {
    const cells = others && (yield* CellChecks.connect(configuration.datacenter, others))
    // The same after a restart, so that the process withdraws what it had found before.
    const reporter = kind === "one" ? kind : `${configuration.runnerHost}:${configuration.runnerPort}`
    const round = makeRound(reporter, AllChecks.of(configuration, { kind, ...(cells && { cells }) }))
    yield* Jobs.start(
      { name: "checks", everyMillis, retryMillis: troubledMillis, due: Disk.changed },
      // Each refused upload opens the latch.
      Effect.tap(round, Effect.sleep(1_000))
    )
  })
