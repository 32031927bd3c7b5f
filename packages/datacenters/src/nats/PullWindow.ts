/**
 * Decides how many messages to request from another datacenter, and when. Enough requests must be open, so that no time
 * is lost on round trips. But the reader must be able to process all messages in transit before their acknowledgement
 * times out.
 *
 * Messages are small in quiet times and large after outages, so the window follows their size. Times are milliseconds
 * of a monotonic clock.
 */
import { inFlightMax } from "../links/LinkBounds.ts"

/** How long the server keeps a request open. */
export const holdMillis = 3_000
/** Requests older than this no longer count as fresh, so that a new one is sent before they expire. */
const renewMillis = holdMillis / 2

/**
 * Maximum bytes in transit, some 20,000 announcements. The window never falls below `windowMin` messages, however large
 * they are.
 */
const inFlightBytes = 512 * 1_024
const windowMin = 32

/** Assumed mean size before the first message, and the weight of a new message in the mean. */
const firstMean = 8 * 1_024
const share = 1 / 8

interface Request {
  left: number
  readonly at: number
}

export interface PullWindow {
  /** Requests that are probably still open on the server, oldest first. */
  requests: Array<Request>
  meanBytes: number
}

export const make = (): PullWindow => ({ requests: [], meanBytes: firstMean })

const sizeOf = ({ meanBytes }: PullWindow): number =>
  Math.min(inFlightMax, Math.max(windowMin, Math.floor(inFlightBytes / Math.max(1, meanBytes))))

/**
 * Returns how many messages to request now, 0 for none. `waiting` is the number of received messages that nobody has
 * taken. The caller must send the request.
 */
export const nextBatchSize = (window: PullWindow, now: number, waiting: number): number => {
  window.requests = window.requests.filter(({ at, left }) => left > 0 && at + holdMillis > now)
  const size = sizeOf(window)
  let requested = 0
  let fresh = 0
  for (const { at, left } of window.requests) {
    requested += left
    if (at + renewMillis > now) fresh += left
  }
  const batch = Math.min(Math.floor(size / 2), size - requested - waiting)
  if (fresh > size / 4 || batch < size / 8) return 0
  window.requests.push({ left: batch, at: now })
  return batch
}

export const arrived = (window: PullWindow, bytes: number): void => {
  window.meanBytes += (bytes - window.meanBytes) * share
  const oldest = window.requests[0]
  if (oldest !== undefined && --oldest.left <= 0) window.requests.shift()
}

/**
 * Records the end of requests. `isOver` means that the oldest one expired. Otherwise an error has ended all of them.
 */
export const ended = (window: PullWindow, isOver: boolean): void => {
  window.requests = isOver ? window.requests.slice(1) : []
}
