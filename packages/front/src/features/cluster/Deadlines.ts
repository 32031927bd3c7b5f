/** The page matters most while something hangs, so it waits for nothing longer than this. In milliseconds. */
import { hardTimeout } from "@rookery/observe/HardTimeout"
import { Effect } from "effect"

/** For the answer of another cell. */
export const cellMillis = 1_000

/** For the parts of one cell. The rest of `cellMillis` is for the link. */
export const partMillis = 700

/** Undefined if it fails or is late. The caller shows that part as not responding. */
export const inTime = <A, E>(effect: Effect.Effect<A, E>): Effect.Effect<A | undefined> =>
  Effect.catch(
    hardTimeout(effect, partMillis),
    (error) => Effect.as(Effect.logDebug("a part of the cluster did not answer", error), undefined)
  )
