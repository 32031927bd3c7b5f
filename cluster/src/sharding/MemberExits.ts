/**
 * Detects that members of the cluster ended, by a clean stop or a crash. The cluster's list of runners would not do: it
 * omits fronts and quick restarts.
 */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, Queue, Stream } from "effect"
import type { SqlClient } from "effect/sql"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"

const pollMillis = 2_000

/**
 * Makes a check that returns whether a member has disappeared since its last run. A member that only lost its
 * connection counts too.
 */
export const makeLook = () => {
  let known = new Set<string>()
  return Effect.map(DatabaseLock.memberSessions, (now) => {
    const hasExited = [...known].some((session) => !now.has(session))
    known = now
    return hasExited
  })
}

/** Emits once for each check that finds a member missing. */
export const stream: Stream.Stream<void, never, SqlClient.SqlClient> = Stream.callback((ended) =>
  Jobs.run(
    // Without the database nobody commits anything, so nothing is missed.
    { name: "member-exits", everyMillis: pollMillis, isQuiet: true, failure: "Reading the members failed" },
    Effect.map(makeLook(), (hasExited) => hasExited && Queue.offerUnsafe(ended, undefined))
  ), { bufferSize: 1, strategy: "sliding" })
