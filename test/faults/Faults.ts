/** Faults of a cluster. */
import type { Member } from "@rookery/cluster/local/LocalCluster"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { Fixture } from "./Fixture.ts"

/** Settings of the members. Locks expire soon, so that tests are short. */
export const env: Readonly<Record<string, string>> = {
  // A few followers are enough for pull mode, so that authors change their mode during the test.
  FANOUT_PUSH_THRESHOLD: "4",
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

export const replaceRunner: Fault = Effect.fnUntraced(function*(fixture, random) {
  yield* random.pick(runnersOf(fixture)).kill("SIGKILL")
  yield* fixture.startRunner()
})

export const pauseRunner = (millis: number): Fault =>
  Effect.fnUntraced(function*(fixture, random) {
    const stopped = random.pick(runnersOf(fixture))
    yield* stopped.kill("SIGSTOP")
    yield* Effect.sleep(millis)
    yield* stopped.kill("SIGCONT")
  })

/** The faults of processes by name. The number of runners is the same before and after each. */
export const faults: Readonly<Record<string, Fault>> = {
  "a runner is killed and another takes its place": replaceRunner,
  "a runner is paused until its lease expires, and continues": pauseRunner(standstillMillis),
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

/** Promise I1: after a crash, everything must be delivered within this time. */
export const recoveryMillis = 30_000
