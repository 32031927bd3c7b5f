/** Faults of a cluster, and a load that runs during a fault. */
import type { Member } from "@rookery/cluster/internal/local/LocalCluster"
import { defaultThreshold } from "@rookery/domain/internal/timelines/FanoutMode"
import * as Client from "@rookery/testkit/internal/Client"
import type * as Replay from "@rookery/testkit/internal/Replay"
import type { Seeded } from "@rookery/testkit/internal/Seeded"
import { Effect } from "effect"
import { drive, type Report } from "../oracle/Drive.ts"
import * as Scenario from "../oracle/Scenario.ts"
import type { Fixture } from "./Fixture.ts"

/** A few followers are enough for pull mode, so that authors change their mode during the test. */
const threshold = { ...defaultThreshold, promoteAt: 4 }

/** Settings of the members. Locks expire soon, so that tests are short. */
export const env: Readonly<Record<string, string>> = {
  FANOUT_PUSH_THRESHOLD: String(threshold.promoteAt),
  SHARD_LOCK_EXPIRATION_MILLIS: "3000",
  SHARD_LOCK_REFRESH_MILLIS: "1000",
  LOG_LEVEL: "Warn"
}

/** Longer than the lock expiration above. */
const standstillMillis = 5_000
const serverAwayMillis = 500

export type Fault = (fixture: Fixture, random: Seeded) => Effect.Effect<void, unknown>

export const runnersOf = (fixture: Fixture): ReadonlyArray<Member> =>
  fixture.members().filter(({ kind }) => kind === "runner")

/** All faults by name. The number of runners is the same before and after each. */
export const faults: Readonly<Record<string, Fault>> = {
  "a runner is killed and another takes its place": (fixture, random) =>
    Effect.gen(function*() {
      yield* random.pick(runnersOf(fixture)).kill("SIGKILL")
      yield* fixture.startRunner()
    }),
  "a runner is paused until its lease expires, and continues": (fixture, random) =>
    Effect.gen(function*() {
      const stopped = random.pick(runnersOf(fixture))
      yield* stopped.kill("SIGSTOP")
      yield* Effect.sleep(standstillMillis)
      yield* stopped.kill("SIGCONT")
    }),
  "Redis is emptied and restarted": (fixture) =>
    Effect.andThen(fixture.flushRedis, fixture.redis.restart(serverAwayMillis)),
  "Postgres restarts": (fixture) => fixture.postgres.restart(serverAwayMillis),
  "a runner joins and another is drained": (fixture, random) =>
    Effect.gen(function*() {
      const leaving = random.pick(runnersOf(fixture))
      yield* fixture.startRunner()
      yield* leaving.stop
    })
}

export interface Round {
  /** Makes the names of this round's people unique. Lower-case letters and digits. */
  readonly run: string
  readonly replay: Replay.Replay
  /** Milliseconds during which people write and read. */
  readonly millis: number
  readonly fault: Fault
  /** The members' `FANOUT_PUSH_THRESHOLD`, if it is not that of `env`. */
  readonly promoteAt?: number
}

const people = 12
/** Pause before the fault, so that the load is running. */
const calmMillis = 1_000
/** Promise I1: after a crash, everything must be delivered within this time. */
export const recoveryMillis = 30_000

/** Runs the load during a fault. Then checks that every timeline equals the oracle's. */
export const underFault = (fixture: Fixture, round: Round): Effect.Effect<Report, unknown, Needs> =>
  Effect.gen(function*() {
    const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 40_000 })
    const scenario = yield* Scenario.make(client, round.run, people, {
      ...threshold,
      promoteAt: round.promoteAt ?? threshold.promoteAt
    })
    let begun = false
    const once = (random: Seeded) =>
      Effect.suspend(() => {
        if (begun) return Effect.void
        begun = true
        return Effect.andThen(Effect.sleep(calmMillis), round.fault(fixture, random))
      })
    return yield* drive(scenario, {
      replay: round.replay,
      operations: 60,
      millis: round.millis,
      // Check only once at the end, since the fault may last until then.
      batchesPerCheck: Number.POSITIVE_INFINITY,
      quiesceMillis: recoveryMillis,
      disturb: once,
      disturbShare: 1
    })
  })

type Needs =
  Effect.Services<ReturnType<typeof drive>> |
  Effect.Services<ReturnType<typeof Scenario.make>> |
  Effect.Services<ReturnType<typeof Client.make>>
