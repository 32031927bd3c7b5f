/**
 * One round of the test: people act in all datacenters during faults, then everything is repaired, and all datacenters
 * must agree with the oracle.
 */
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, FiberSet, type Scope } from "effect"
import * as HistoryCheck from "../../faults/history/HistoryCheck.ts"
import * as Plan from "../../oracle/Plan.ts"
import * as Faults from "./Faults.ts"
import type { Fixture } from "./Fixture.ts"
import { changeFollowers } from "./FollowRequests.ts"
import * as Listen from "./Listen.ts"
import { perform } from "./Perform.ts"
import * as Scenario from "./Scenario.ts"
import * as UnknownOutcomes from "./UnknownOutcomes.ts"
import * as UsernameContest from "./UsernameContest.ts"
import { verify } from "./Verify.ts"

export interface Round {
  /** Prefix of the names of this round's people. */
  readonly run: string
  readonly replay: Replay.Replay
  /** Faults in this order, one after the other. */
  readonly faults: ReadonlyArray<Faults.Kind>
  /** Time limit for agreement after the repair. */
  readonly agreeMillis: number
  /** Receives progress messages during a long run. */
  readonly say?: (text: string) => void
}

export interface Report {
  readonly operations: number
  readonly faults: ReadonlyArray<Faults.Kind>
  /** Milliseconds from the repair until all checks passed. */
  readonly agreedMillis: number
  /** Number of requests with an unknown outcome. */
  readonly unknownOutcomes: number
  /** The longest time that anybody waited for an answer, in milliseconds. */
  readonly slowestMillis: number
  readonly done: Readonly<Record<string, number>>
}

const people = 9
/** Pauses between two batches and between two faults, in milliseconds. */
const batchMillis = 250
const calmMillisMin = 500
const calmMillisMax = 2_000
const healShare = 0.4
const lookMillis = 250

interface Playing {
  readonly scenario: Scenario.Scenario
  readonly contest: UsernameContest.Contest
  readonly listeners: ReadonlyArray<Listen.Listener>
}

/**
 * Starts one batch after another until `isOver`. People who still wait for an answer are skipped. Ends when all
 * requests have ended, or at the first violated promise.
 */
const load = ({ contest, scenario }: Playing, random: Seeded.Seeded, isOver: () => boolean) =>
  Effect.gen(function*() {
    const plan = Plan.make(random.fork(), scenario.people.length)
    const [ways, answers, names] = [random.fork(), random.fork(), random.fork()]
    const under = yield* FiberSet.make<void, Error>()
    const batch = Effect.gen(function*() {
      const acts = Plan.nextBatch(plan).map((operation) => perform(scenario, operation, ways))
      if (answers.chance(0.3)) acts.push(changeFollowers(scenario, answers))
      if (names.chance(0.1)) acts.push(UsernameContest.hold(contest, names))
      yield* Effect.forEach(acts, (act) => FiberSet.run(under, act), { discard: true })
      yield* Effect.sleep(batchMillis)
    })
    const batches = Effect.whileLoop({ while: () => !isOver(), body: () => batch, step: () => {} })
    yield* Effect.raceFirst(Effect.andThen(batches, FiberSet.awaitEmpty(under)), FiberSet.join(under))
  })

const disturb = (fixture: Fixture, { faults, say = () => {} }: Round, random: Seeded.Seeded) =>
  Effect.forEach(faults, (kind) =>
    Effect.gen(function*() {
      yield* Effect.sleep(calmMillisMin + random.int(calmMillisMax - calmMillisMin))
      if (random.chance(healShare)) Faults.healLinks(fixture)
      say(kind)
      yield* Faults.inject(fixture, kind, random)
    }), { discard: true }).pipe(Effect.ensuring(Effect.sync(() => Faults.healLinks(fixture))))

interface Healed {
  /** Time of the repair, by `performance.now()`. */
  readonly at: number
  /** Time limit for agreement. */
  readonly agreeMillis: number
}

/** Repeats all checks until they pass, and returns the milliseconds since the repair. */
const agreement = ({ contest, listeners, scenario }: Playing, random: Seeded.Seeded, healed: Healed) =>
  Effect.gen(function*() {
    yield* UnknownOutcomes.retrySome(scenario, random)
    const look = Effect.gen(function*() {
      yield* UnknownOutcomes.resolve(scenario)
      yield* verify(scenario, random.fork())
      yield* UsernameContest.verify(contest)
      yield* Effect.forEach(listeners, (listener) => Listen.verify(scenario, listener), { discard: true })
    })
    for (;;) {
      const failure = yield* Effect.match(look, { onFailure: (error) => error, onSuccess: () => undefined })
      const millis = performance.now() - healed.at
      if (failure === undefined) return Math.round(millis)
      if (millis > healed.agreeMillis) return yield* Effect.fail(failure)
      yield* Effect.sleep(lookMillis)
    }
  })

const play = (fixture: Fixture, round: Round) =>
  Effect.gen(function*() {
    const tokens = yield* Scenario.programs(fixture)
    const random = Seeded.make(round.replay.seed)
    const scenario = yield* Scenario.make(fixture, tokens, round.run, people)
    const contest: UsernameContest.Contest = { fixture, tokens, run: round.run, asked: [], held: 0 }
    const [hearing, loading, harm, looking] = [random.fork(), random.fork(), random.fork(), random.fork()]
    const listeners = yield* Effect.forEach(
      scenario.watchers,
      (watcher) => Listen.start(scenario, watcher, hearing.fork())
    )
    yield* UsernameContest.hold(contest, looking)
    let healedAt: number | undefined
    const healed = Effect.sync(() => void (healedAt = performance.now()))
    const playing = { scenario, contest, listeners }
    yield* Effect.all([
      load(playing, loading, () => healedAt !== undefined),
      Effect.ensuring(disturb(fixture, round, harm), healed)
    ], { concurrency: 2 })
    const { posts, deletes, texts, likes, relations } = scenario.unknownOutcomes
    const unknownOutcomes = posts.size + deletes.size + texts.size + likes.size + relations.size
    round.say?.(`repaired, ${unknownOutcomes} unknown outcomes`)
    const agreedMillis = yield* agreement(playing, looking, { at: healedAt!, agreeMillis: round.agreeMillis })
    const operations = Object.values(scenario.done).reduce((sum, count) => sum + count, 0)
    const report: Report = {
      operations,
      faults: round.faults,
      agreedMillis,
      unknownOutcomes,
      slowestMillis: scenario.slowestMillis,
      done: scenario.done
    }
    return report
  })

const playHistory = Effect.fnUntraced(function*(fixture: Fixture, round: Round) {
  const tokens = yield* Scenario.programs(fixture)
  const random = Seeded.make(round.replay.seed)
  const cells = fixture.names.map((name) => fixture.datacenter(name))
  const fronts = cells.map(({ frontsUrl }) => frontsUrl)
  const joined: Array<Scenario.Person> = []
  // The site chooses the emptiest cell, and each cell needs one of the last people.
  const isSpread = () => new Set(joined.slice(-cells.length).map(({ datacenter }) => datacenter)).size === cells.length
  while (joined.length < HistoryCheck.accounts || !isSpread()) {
    joined.push(yield* Scenario.join(fixture, tokens, fixture.names[0]!, `${round.run}_${joined.length}`))
  }
  const visitors = joined.slice(-HistoryCheck.accounts).map(({ datacenter, id, name, token }) => (
    { id: String(id), name, token, fronts, ownFronts: [fixture.datacenter(datacenter).frontsUrl] }
  ))
  const history = yield* HistoryCheck.start(visitors, cells.map(({ natsUrl }) => natsUrl), random.fork())
  yield* history.during(disturb(fixture, round, random))
  return yield* history.verify
})

/** Fails with the seed, the violated promise, and the members' output. */
const explained =
  <A>(body: (fixture: Fixture, round: Round) => Effect.Effect<A, unknown, Scope.Scope>) =>
  (fixture: Fixture, round: Round): Effect.Effect<A> =>
    Replay.nameSeedOnFailure(
      round.replay,
      Effect.scoped(body(fixture, round)),
      () => round.faults.join(" "),
      () => `\n${fixture.recentLogs()}`
    )

export const run = explained(play)

/** Judges what clients saw during the faults, instead of the state afterwards. */
export const checkHistory = explained(playHistory)
