/** Detects that members of the cluster ended, by a clean stop or a crash. */
import { Effect, Queue, Schedule, Stream } from "effect"
import type { SqlClient } from "effect/sql"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"

const lookInterval = "2 seconds"

/** Returns whether a member disappeared since the last call. A member that only lost its connection counts too. */
export const makeLook = () => {
  let known = new Set<string>()
  return Effect.map(DatabaseLock.memberSessions, (now) => {
    const isMissed = [...known].some((session) => !now.has(session))
    known = now
    return isMissed
  })
}

/** Emits once for each check that finds a member missing. */
export const stream: Stream.Stream<void, never, SqlClient.SqlClient> = Stream.callback((ended) =>
  makeLook().pipe(
    Effect.map((isMissed) => void (isMissed && Queue.offerUnsafe(ended, undefined))),
    // Without the database nobody commits anything, so nothing is missed.
    Effect.catchCause((cause) => Effect.logDebug("Reading the members failed", cause)),
    Effect.repeat(Schedule.spaced(lookInterval))
  ), { bufferSize: 1, strategy: "sliding" })
