/** The load during one fault: the oracle's people call the actors, and the people of a history call the fronts. */
import { defaultThreshold } from "@rookery/domain/timelines/FanoutMode"
import * as Client from "@rookery/testkit/Client"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { drive } from "../oracle/Drive.ts"
import * as Scenario from "../oracle/Scenario.ts"
import { env, recoveryMillis } from "./Faults.ts"
import type { Fixture } from "./Fixture.ts"
import * as HistoryCheck from "./history/HistoryCheck.ts"
import * as Visitors from "./Visitors.ts"

export interface Round {
  /** Makes the names of this round's people unique. Lower-case letters and digits. */
  readonly run: string
  readonly replay: Replay.Replay
  /** Milliseconds during which the oracle's people write and read. */
  readonly millis: number
  readonly fault: (fixture: Fixture, random: Seeded.Seeded, authors: Array<bigint>) => Effect.Effect<unknown, unknown>
  /** The members' `FANOUT_PUSH_THRESHOLD`, if it is not that of `env`. */
  readonly promoteAt?: number
}

const people = 12
/** Pause before the fault, so that the load is running. */
const calmMillis = 1_000

const startHistory = Effect.fnUntraced(function*(fixture: Fixture, client: Client.Client, { replay, run }: Round) {
  const fronts = fixture.members().filter(({ kind }) => kind === "front").map(({ url }) => url)
  const { people: accounts } = yield* Scenario.make(client, `${run}h`, HistoryCheck.accounts)
  const visitors = yield* Effect.forEach(
    accounts,
    ({ id, name }) =>
      Effect.map(Visitors.signIn(id), ({ token }) => ({ id: String(id), name, token, fronts, ownFronts: fronts }))
  )
  const check = yield* HistoryCheck.start(visitors, [fixture.natsUrl], Seeded.make(replay.seed))
  return { ...check, authors: accounts.map(({ id }) => id) }
})

/** Runs the load during a fault. Then checks that every timeline equals the oracle's, and checks the history. */
export const underFault = Effect.fnUntraced(function*(fixture: Fixture, round: Round) {
  const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 40_000 })
  const scenario = yield* Scenario.make(client, round.run, people, {
    ...defaultThreshold,
    promoteAt: round.promoteAt ?? Number(env.FANOUT_PUSH_THRESHOLD)
  })
  const history = yield* startHistory(fixture, client, round)
  let begun = false
  const once = (random: Seeded.Seeded) =>
    Effect.suspend(() => {
      if (begun) return Effect.void
      begun = true
      return history.during(Effect.delay(round.fault(fixture, random, history.authors), calmMillis))
    })
  const report = yield* drive(scenario, {
    replay: round.replay,
    operations: 60,
    millis: round.millis,
    // Check only once at the end, since the fault may last until then.
    batchesPerCheck: Number.POSITIVE_INFINITY,
    quiesceMillis: recoveryMillis,
    disturb: once,
    disturbShare: 1
  })
  return { ...report, history: yield* Replay.nameSeedOnFailure(round.replay, history.verify, () => "the history") }
}, Effect.scoped)
