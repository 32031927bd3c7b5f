/**
 * Keeps the sessions of a pool on one server, the primary. When a new session finds another server that takes writes,
 * there was a failover, and all sessions on the earlier one are closed. They are also closed when a new session finds
 * that their server has become read-only.
 */
import type { Host } from "@rookery/domain/servers/PostgresUrl"
import { Deferred, Effect, Latch, type Scope, Semaphore } from "effect"
import type { SqlError } from "effect/sql"
import * as Hosts from "./Hosts.ts"
import type * as Session from "./Session.ts"

export interface Primary {
  /** Opens a session on the server that takes writes now. */
  readonly open: Effect.Effect<Session.Session, SqlError.SqlError, Scope.Scope>
  /** Like `open`, for a pool that grows. It spares a busy server, whose open sessions meanwhile serve the callers. */
  readonly openInTurn: Primary["open"]
  /** Closes sessions, and starts anew those that are still connecting. */
  readonly drop: (reason: string, which?: (session: Session.Session) => boolean) => void
  /** Whether commits wait for standbys, by the latest answer. */
  isSynchronous: boolean
  /** Open when the server may show commits that the standbys lack. `PrimaryWatch` closes it. */
  readonly doubt: Latch.Latch
  /** Statements wait while it is closed. Only `PrimaryWatch` sets `isWatched`, and opens it again. */
  readonly gate: Latch.Latch
  isWatched: boolean
}

/** A new session costs far more than a statement. Many at once on a busy machine would all time out together. */
const opensAtOnce = 2
/** An attempt that takes longer than this lets the next one begin, so that attempts that hang do not block the pool. */
const permitMillisMax = 500
/** Further attempts after a timeout, as long as the server answers on other sessions of the pool. */
const retriesWhileBusy = 5

export const make = (options: Session.Options): Primary => {
  const sessions = new Set<Session.Session>()
  let current: { readonly id: string; readonly host: Host } | undefined
  let dropped = Deferred.makeUnsafe<void>()

  const drop: Primary["drop"] = (reason, which = () => true) => {
    for (const session of sessions) if (which(session)) session.drop(reason)
    const earlier = dropped
    dropped = Deferred.makeUnsafe()
    Deferred.doneUnsafe(earlier, Effect.void)
  }

  const raiseDoubt = () => {
    if (!primary.isWatched) return
    primary.gate.closeUnsafe()
    primary.doubt.openUnsafe()
  }

  const admit = Effect.fnUntraced(function*(session: Session.Session) {
    const { endpoint, server } = session
    const previous = current
    current = { id: server.id, host: endpoint.host }
    primary.isSynchronous = server.isSynchronous
    if (previous?.id !== server.id) {
      // After a restart, all local commits are visible, whether or not the standbys have them.
      if (server.isSynchronous) raiseDoubt()
      if (previous !== undefined) drop("another server is the primary now")
    }
    sessions.add(session)
    yield* Effect.addFinalizer(() => Effect.sync(() => sessions.delete(session)))
    session.onEnd(() => {
      if (session.wasCutShort()) primary.isSynchronous = true
      // If the server ended it, that may have been in the middle of a wait.
      if (session.wasCutShort() || primary.isSynchronous && sessions.has(session)) raiseDoubt()
    })
    return session
  })

  /** Only sessions that are older than the attempt are closed, since the server may have been promoted meanwhile. */
  const makeOnObjection = (): NonNullable<Hosts.Search["onObjection"]> => {
    const older = [...sessions]
    return ({ id }, reason) => {
      const stale = older.filter((session) => session.server.id === id && session.isUsable())
      if (stale.length > 0) drop(reason, (session) => stale.includes(session))
    }
  }

  const open: Primary["open"] = Effect.suspend(() => {
    const since = dropped
    const search = { first: current?.host, onObjection: makeOnObjection() }
    const attempt = Effect.raceFirst(Hosts.open(options, "read-write", search), Deferred.await(since)).pipe(
      // An answer from before a failover says nothing about the primary.
      Effect.flatMap((session) => session === undefined || since !== dropped ? Effect.fail(undefined) : admit(session))
    )
    return Effect.catch(Hosts.closedOnFailure(attempt), (error) => error === undefined ? open : Effect.fail(error))
  })

  /** Only these can serve the callers of the pool. `sessions` also has that of `PrimaryWatch`. */
  const pooled = new WeakSet<Session.Session>()
  const openWhileBusy = (retries: number): Primary["open"] =>
    Effect.suspend(() => {
      const began = performance.now()
      const isBusy = (error: SqlError.SqlError): boolean =>
        Hosts.hasTimedOut(error) && [...sessions].some((session) => pooled.has(session) && session.heardAt() > began)
      return retries === 0 ? open : Effect.catchIf(open, isBusy, () => openWhileBusy(retries - 1))
    })

  const permits = Semaphore.makeUnsafe(opensAtOnce)
  const openInTurn: Primary["open"] = Effect.gen(function*() {
    const permitted = Latch.makeUnsafe()
    const holdPermit = permits.withPermits(1)(Effect.andThen(permitted.open, Effect.sleep(permitMillisMax)))
    const session = yield* Effect.raceFirst(
      permitted.whenOpen(openWhileBusy(retriesWhileBusy)),
      Effect.andThen(holdPermit, Effect.never)
    )
    pooled.add(session)
    return session
  })

  const primary: Primary = {
    open,
    openInTurn,
    drop,
    isSynchronous: false,
    doubt: Latch.makeUnsafe(false),
    gate: Latch.makeUnsafe(true),
    isWatched: false
  }
  return primary
}
