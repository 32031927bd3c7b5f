/**
 * Paces the streams that open and close. When a proxy restarts, all its streams close and return at once. That is
 * seconds of work, in which requests would wait and then be refused.
 */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import type { IncomingMessage } from "node:http"
import * as IdleQueue from "../../../admission/IdleQueue.ts"
import { graceMillisMax } from "../../../admission/MajorCollections.ts"
import type { Client } from "../../../http/ClientAddress.ts"
import type { FrontLimits } from "../../../Settings.ts"

/**
 * Tasks in a batch, which is under 10 ms of work. So even a busy front opens about 600 streams a second. Streams close
 * faster than they open, since they count for `socketsMax` until then. An event stream takes two tasks to close.
 */
export const batchSizes = { opening: 32, closing: 128 }

/** With this many streams that wait for Postgres or a runner, the next batch takes the longest pause. */
const enteringMax = 128

/** With this many tasks in a queue, the burst is large enough to delay requests. */
export const largeBurstMin = 256

/**
 * Anybody can cause a burst, also without a token. So large bursts get a grace period only for `spansMax` times its
 * length in each window. That is enough for two restarts of a proxy.
 */
const graceAllowance = { spansMax: 10, windowMillis: 600_000 }

/** What the pacing needs from the front's admission. */
export interface Admission {
  readonly clientOf: (request: IncomingMessage) => Client
  /**
   * Runs for the streams of a large burst. Accepting and closing its connections cannot wait for idle time, and
   * refusing requests would not shorten that work.
   */
  readonly beginGrace: () => void
}

export interface Bursts {
  /** Runs `open` at once or in its turn. Returns false instead if too many streams wait, in all or from this address. */
  readonly open: (request: IncomingMessage, open: () => void) => boolean
  readonly close: (close: () => void) => void
}

/** `entering` returns the number of streams that have had their turn, and are not open yet. */
export const make = (
  limits: Pick<FrontLimits, "connectionsPerAddressMax" | "socketsMax">,
  { beginGrace, clientOf }: Admission,
  entering: () => number,
  clock: () => number = () => performance.now()
): Bursts => {
  const opening = IdleQueue.make({ batchSize: batchSizes.opening, isBehind: () => entering() >= enteringMax })
  const closing = IdleQueue.make({ batchSize: batchSizes.closing })
  const span = RateWindows.make(graceMillisMax, 1, clock)
  const spans = RateWindows.make(graceAllowance.windowMillis, 1, clock)
  const takeGrace = (): void => {
    if (span.at("").used++ === 0) spans.at("").used++
    if (spans.at("").used <= graceAllowance.spansMax) beginGrace()
  }
  const add = (queue: IdleQueue.IdleQueue, key: string, task: () => void): void => {
    queue.add(key, task)
    if (queue.waiting() >= largeBurstMin) takeGrace()
  }
  return {
    open: (request, open) => {
      const { address, isLimited } = clientOf(request)
      if (opening.waiting() >= limits.socketsMax) return false
      // Behind a proxy, nothing else limits the connections of an address.
      if (isLimited && opening.waiting(address) >= limits.connectionsPerAddressMax) return false
      add(opening, address, open)
      return true
    },
    close: (close) => add(closing, "", close)
  }
}
