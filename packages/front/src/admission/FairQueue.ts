/**
 * Runs a few tasks at a time. Waiting tasks run round-robin by key (an account or a network), so a client with many
 * tasks delays only itself. For tasks that occupy a thread or a connection for long: password hashes, pictures, pages
 * and searches.
 */
import * as Waits from "@rookery/observe/slow/Waits"
import { Effect } from "effect"
import { type ApiError, unavailable } from "../http/Errors.ts"

export interface Bounds {
  readonly atOnce: number
  /** Tasks of one key that may run at the same time. Default: `atOnce`. */
  readonly atOncePerKey?: number
  readonly waitingMax: number
  /** Tasks of one key that may wait. */
  readonly waitingPerKey: number
}

/**
 * Runs `work` when it is the turn of `key`. Fails with 503 if too many tasks wait. Skips the work if the caller was
 * interrupted while waiting, or if `isGone` returns true at its turn. Running work is not interrupted, since its thread
 * cannot be stopped, unless it is marked with `Effect.interruptible`.
 */
export type FairQueue = <A, E>(
  key: string,
  work: Effect.Effect<A, E>,
  isGone?: () => boolean
) => Effect.Effect<A, E | ApiError>

interface Place {
  hasTurn: boolean
  start: () => void
}

export const make = ({ atOnce, atOncePerKey = atOnce, waitingMax, waitingPerKey }: Bounds): FairQueue => {
  /** Waiting tasks by key. The first key is next; after its turn it moves to the end. */
  const keys = new Map<string, Array<Place>>()
  /** The key of each running task. */
  const running: Array<string> = []
  let waiting = 0

  const mayRun = (key: string): boolean =>
    running.length < atOnce && running.filter((other) => other === key).length < atOncePerKey
  const begin = (key: string, place: Place): void => {
    running.push(key)
    place.hasTurn = true
    place.start()
  }
  const leave = (key: string, place: Place): void => {
    const places = keys.get(key)
    const index = places?.indexOf(place) ?? -1
    if (places === undefined || index === -1) return
    places.splice(index, 1)
    waiting--
    if (places.length === 0) keys.delete(key)
  }
  const end = (ended: string): void => {
    running.splice(running.indexOf(ended), 1)
    for (const [key, places] of keys) {
      if (!mayRun(key)) continue
      const place = places[0]!
      leave(key, place)
      if (keys.delete(key)) keys.set(key, places)
      return begin(key, place)
    }
  }

  const turn = (key: string, place: Place): Effect.Effect<void, ApiError> =>
    Effect.callback((resume) => {
      place.start = () => resume(Effect.void)
      if (mayRun(key)) return begin(key, place)
      const places = keys.get(key) ?? []
      if (waiting >= waitingMax || places.length >= waitingPerKey) return resume(Effect.fail(unavailable()))
      places.push(place)
      keys.set(key, places)
      waiting++
    })

  return (key, work, isGone) =>
    Effect.uninterruptibleMask((restore) => {
      const place: Place = { hasTurn: false, start: () => {} }
      return restore(turn(key, place)).pipe(
        Waits.on("front"),
        Effect.andThen(Effect.suspend(() => isGone?.() === true ? Effect.interrupt : work)),
        // This also runs if the caller is interrupted after its turn began and before the work starts.
        Effect.ensuring(Effect.sync(() => place.hasTurn ? end(key) : leave(key, place)))
      )
    })
}
