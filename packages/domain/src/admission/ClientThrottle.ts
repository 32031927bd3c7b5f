/**
 * Client-side throttling (Beyer et al., Site Reliability Engineering, chapter 21). A client sends about twice as many
 * requests as the server accepts, and refuses the others itself. So an overloaded server spends little time on
 * refusals.
 */

/** Times are milliseconds of one clock. */
export interface ClientThrottle {
  /** Whether to send a request. If so, report its result with `record`. */
  readonly admits: (now: number) => boolean
  readonly record: (isAccepted: boolean, now: number) => void
}

/** The book's K. */
const requestsPerAccept = 2
/** Refusals that throttle nothing, such as the retries of a single request. */
const refusalsIgnored = 20
/** The counts halve in this time. The book counts for two minutes, but a surge here may be over within seconds. */
const halfLifeMillis = 2_000
/** Throttling ends when the server has refused nothing for this long. */
const calmMillis = 1_000

/** `random` returns numbers from 0 to 1. */
export const make = (random: () => number): ClientThrottle => {
  let requests = 0
  let accepts = 0
  let countedAt = 0
  let refusedAt = Number.NEGATIVE_INFINITY

  const count = (isAccepted: boolean, now: number): void => {
    const weight = 0.5 ** ((now - countedAt) / halfLifeMillis)
    requests = requests * weight + 1
    accepts = accepts * weight + (isAccepted ? 1 : 0)
    countedAt = now
  }
  return {
    admits: (now) => {
      if (now - refusedAt > calmMillis) return true
      const isAdmitted = random() >= (requests - requestsPerAccept * accepts - refusalsIgnored) / (requests + 1)
      if (!isAdmitted) count(false, now)
      return isAdmitted
    },
    record: (isAccepted, now) => {
      count(isAccepted, now)
      if (!isAccepted) refusedAt = now
    }
  }
}
