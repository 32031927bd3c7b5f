/** Fills the gaps that deleted and hidden posts leave in a page, by reading on until the page is full. */
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Effect } from "effect"
import type { Hydrated } from "./Hydration.ts"

/** Maximum number of large reads to fill one page, and the number of ids in each. */
const refillsMax = 16
const refillLimit = 100
/** A small read comes first if the page is half full, or has at most this many gaps. Every id that is read is hydrated. */
const smallGapsMax = 8

/** What one read has found. */
export interface Part {
  /** The entries that belong on the page, newest first. */
  readonly items: ReadonlyArray<Hydrated>
  /** The newest and the oldest id that were read, including hidden ones. Undefined if there was none. */
  readonly newest: bigint | undefined
  readonly oldest: bigint | undefined
  /** Whether another read would find nothing: the timeline ends here, or the read gave up at `stoppedAt`. */
  readonly isLast: boolean
  readonly stoppedAt: bigint | undefined
  /** Whether the visibility rules hid most of the ids. */
  readonly isMostlyHidden?: boolean
  /** How many reads of the page have named the viewer, including this one. */
  readonly namedReads?: number
  /**
   * Ids that the database could have left out. They do not count against the limit of reads, so that they cannot make a
   * page short (I7). If they are most of the ids, `Job.read` must name the viewer in its next read. That read counts in
   * full, so the loop ends.
   */
  readonly uncounted?: number
}

export interface Filled {
  /** Newest first. At most as many as the limit of the query. */
  readonly items: ReadonlyArray<Hydrated>
  /** Where reading stopped, if the page is not full and the timeline goes on. */
  readonly stoppedAt: bigint | undefined
}

export interface Job<E> {
  readonly query: PageQuery
  /** Further ids for the first read, to fill its gaps. */
  readonly spare?: number
  /** `refills` is the number of large refills, including this read. */
  readonly read: (query: PageQuery, refills: number, previous: Part | undefined) => Effect.Effect<Part, E>
}

/** Reads until the page is full, the timeline ends, or the number of reads reaches its limit. */
export const untilFull = Effect.fnUntraced(
  function*<E>({ query, read, spare = 0 }: Job<E>): Effect.fn.Return<Filled, E> {
    // With `minId`, a page begins at its oldest entry and grows towards newer ones.
    const isUpwards = query.minId > 0n
    let items: ReadonlyArray<Hydrated> = []
    let next = spare === 0 ? query : { ...query, limit: query.limit + spare }
    let refills = 0
    let uncounted = 0
    let part: Part | undefined
    for (let round = 0;; round++) {
      part = yield* read(next, refills, part)
      uncounted += part.uncounted ?? 0
      items = round === 0 ? part.items : isUpwards ? [...part.items, ...items] : [...items, ...part.items]
      const missing = query.limit - items.length
      if (missing <= 0) return { items: withoutSurplus(items, query), stoppedAt: undefined }

      const edge = isUpwards ? part.newest : part.oldest
      if (part.isLast || edge === undefined) return { items, stoppedAt: part.stoppedAt }
      if (refills - uncounted / refillLimit >= refillsMax) return { items, stoppedAt: edge }

      const isSmall = round === 0 && missing <= Math.max(smallGapsMax, items.length)
      if (!isSmall) refills++
      const limit = isSmall ? 2 * missing + 2 : refillLimit
      next = isUpwards ? { ...query, minId: edge, limit } : { ...query, maxId: edge, limit }
    }
  }
)

/** Returns at most `limit` of the items: those right above `minId` if it is set, else the newest. */
const withoutSurplus = (items: ReadonlyArray<Hydrated>, { limit, minId }: PageQuery): ReadonlyArray<Hydrated> =>
  items.length <= limit ? items : minId > 0n ? items.slice(-limit) : items.slice(0, limit)
