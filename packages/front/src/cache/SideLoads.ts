/**
 * Lets a query fill a cache on the side, with rows whose keys nobody knew when it began. Such a row may be outdated if
 * its key was invalidated while the query ran.
 */
import { Effect } from "effect"

export interface SideLoads<K> {
  readonly invalidate: (key: K) => void
  readonly invalidateAll: () => void
  /** Runs a load. `isCurrent` says whether a key has not been invalidated since the load began. */
  readonly run: <A, E>(load: (isCurrent: (key: K) => boolean) => Effect.Effect<A, E>) => Effect.Effect<A, E>
}

/** With more invalidations during one load, none of its keys counts as current. */
export const invalidatedMax = 10_000

export const make = <K>(): SideLoads<K> => {
  /** The invalidated keys of each load under way. A load that is not here has no current key. */
  const loads = new Set<Set<K>>()
  return {
    invalidate: (key) => {
      for (const invalidated of loads) if (invalidated.add(key).size > invalidatedMax) loads.delete(invalidated)
    },
    invalidateAll: () => loads.clear(),
    run: (load) =>
      Effect.suspend(() => {
        const invalidated = new Set<K>()
        loads.add(invalidated)
        return Effect.ensuring(
          load((key) => loads.has(invalidated) && !invalidated.has(key)),
          Effect.sync(() => loads.delete(invalidated))
        )
      })
  }
}
