/**
 * Checks on a connection of its own that the primary takes writes, and looks for another one as soon as it does not
 * answer. It closes sessions only on evidence, never for slowness: that would cost a busy cluster all its shard locks.
 */
import * as Limits from "@rookery/domain/Limits"
import * as Jobs from "@rookery/observe/Jobs"
import * as Outages from "@rookery/observe/Outages"
import { Effect, type Scope } from "effect"
import * as Durability from "./Durability.ts"
import * as Hosts from "./Hosts.ts"
import type { Primary } from "./Primary.ts"
import * as Session from "./Session.ts"

const lookMillis = 1_000
/**
 * After this time without an answer, the search for another primary begins. With `lookMillis`, it must stay below the
 * time in which a runner gives up its locks (`ReadOnlyShards`), or that runner would not serve reads from memory.
 */
const overdueMillis = 500
/** Pauses between attempts to connect: after a refusal, and beside attempts that get no answer. */
const retryMillis = 250
const overlapMillis = 750
const attemptsMax = 8
/** A session is lost if it stays silent for this long after a new one has worked. */
const silentMillis = 1_000

/** Connects until it works. An attempt that hangs does not delay the next, since the address may have moved. */
const search = (primary: Primary): Effect.Effect<Session.Session, never, Scope.Scope> =>
  Effect.suspend(() => {
    let hanging = 0
    const attempt = Effect.acquireUseRelease(
      Effect.sync(() => hanging++),
      () => Effect.timeout(primary.open, attemptsMax * overlapMillis),
      () => Effect.sync(() => hanging--)
    )
    const lane = (i: number) =>
      Effect.suspend(() => hanging < i ? Effect.fail("not needed") : Effect.mapError(attempt, () => "failed")).pipe(
        Effect.tapError(() => Effect.sleep(i === 0 ? retryMillis : overlapMillis)),
        Effect.eventually,
        Effect.delay(i * overlapMillis)
      )
    return Effect.raceAll(Array.from({ length: attemptsMax }, (_, i) => lane(i)))
  })

/** Runs beside a statement that is overdue. If another server is the primary, finding it closes our session. */
const searchOnce = (primary: Primary) => Effect.delay(Effect.scoped(search(primary)), overdueMillis)

/** Runs beside a check. If that is overdue while a new session works, it closes the sessions that stay silent. */
const dropIfSilent = Effect.fnUntraced(function*(primary: Primary) {
  yield* Effect.sleep(overdueMillis)
  // Not the start of the check: the network may have delivered other answers just after that, and then no more.
  const since = performance.now()
  yield* Effect.scoped(search(primary))
  yield* Effect.sleep(silentMillis)
  primary.drop("the connection fell silent", (session) => session.heardAt() < since)
  return yield* Effect.never
})

/** Fails unless the server still takes writes. */
const checkState = Effect.fnUntraced(function*(primary: Primary, session: Session.Session) {
  const state = yield* Effect.raceFirst(Session.stateOf(session), dropIfSilent(primary))
  primary.isSynchronous = state.isSynchronous
  const reason = Hosts.objection("read-write", state)
  if (reason === undefined) return
  primary.drop(reason)
  return yield* Session.connectionError(reason)
})

/** Waits for the standbys. While they are overdue, the pool runs no statement, as if the server were unavailable. */
const checkStandbys = (primary: Primary, session: Session.Session) => {
  const hold = Effect.delay(primary.gate.close, overdueMillis)
  const meanwhile = Effect.all([hold, Effect.forever(searchOnce(primary))], { concurrency: 2 })
  return Effect.timeout(Effect.raceFirst(Durability.awaitStandbys(session), meanwhile), Limits.transactionMillisMax)
}

/** Checks with one session until that fails. */
const watchWith = Effect.fnUntraced(function*(primary: Primary, session: Session.Session) {
  for (let isNew = true;; isNew = false) {
    const wasHeld = !primary.gate.isOpen()
    primary.doubt.closeUnsafe()
    yield* checkState(primary, session)
    if (primary.isSynchronous) yield* checkStandbys(primary, session)
    if (primary.doubt.isOpen()) continue
    primary.gate.openUnsafe()
    // Ends an outage at once.
    if ((isNew || wasHeld) && Outages.isDown("Postgres")) Outages.answered("Postgres")
    yield* Jobs.progress
    yield* Effect.timeoutOption(Effect.race(primary.doubt.await, session.ended), lookMillis)
  }
})

/** Watches until the scope closes. */
export const start = (primary: Primary): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    primary.isWatched = true
    const once = Effect.scoped(Effect.flatMap(search(primary), (session) => watchWith(primary, session)))
    // The pool's own statements report what is wrong.
    yield* Jobs.start({ name: "postgres-primary", everyMillis: 10, isQuiet: true }, once)
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        primary.isWatched = false
        primary.gate.openUnsafe()
      })
    )
  })
