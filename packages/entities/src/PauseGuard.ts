/**
 * Detects that this process was paused (SIGSTOP, or a machine that swaps) for so long that its shard locks may be lost.
 *
 * Postgres advisory locks give no fencing token. After a long pause, another runner may own our shards. So reads are
 * refused until a refresh has confirmed the locks, or the cluster has had time to take lost shards away. While Postgres
 * is unavailable the locks are lost too, but then the runner may still read.
 */
import { type ShardAccess, state } from "@rookery/observe/ClusterHealth"
import { Effect, type Scope } from "effect"

export interface PauseGuard {
  /** Returns false while the locks are uncertain. This holds from the first call after a pause. */
  readonly trusted: () => boolean
  /** Like `trusted`, but also true while Postgres is unavailable. */
  readonly mayRead: () => boolean
}

const beatMillis = 200

export const make = (options: {
  readonly pauseMaxMillis: number
  readonly confirmMillis: number
  readonly now: () => number
  /** Runs once for each pause, before any answer. */
  readonly onPause: () => void
  readonly access: () => ShardAccess
  /** Runs once each time that the runner loses its locks but keeps its shards. */
  readonly onLocksLost: () => void
}): Effect.Effect<PauseGuard, never, Scope.Scope> =>
  Effect.gen(function*() {
    let lastBeat = options.now()
    let untrustedUntil = 0
    /** A refresh that began after this time began after the last pause. */
    let pauseNoticeableAt = 0
    let access: ShardAccess = "all"

    const beat = () => {
      const now = options.now()
      if (now - lastBeat > options.pauseMaxMillis) {
        untrustedUntil = now + options.confirmMillis
        pauseNoticeableAt = lastBeat + options.pauseMaxMillis
        options.onPause()
      }
      lastBeat = now
      const hadLocks = access === "all"
      access = options.access()
      if (hadLocks && access !== "all") options.onLocksLost()
    }

    yield* Effect.acquireRelease(
      Effect.sync(() => setInterval(beat, beatMillis)),
      (timer) => Effect.sync(() => clearInterval(timer))
    )

    const mayRead = () => {
      beat()
      return (lastBeat >= untrustedUntil || state.locksConfirmedAt > pauseNoticeableAt) && access !== "none"
    }
    return { mayRead, trusted: () => mayRead() && access === "all" }
  })
