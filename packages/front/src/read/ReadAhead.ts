/**
 * Reads more ids than a page needs. Most pages go on reading: to fill gaps, and to look for repeated reposts. A message
 * to a runner costs more than hundreds of ids in it.
 */
import { boundsOf, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { repostDistance } from "@rookery/domain/timelines/TimelineRules"
import { Effect } from "effect"
import type { SkeletonRead } from "./Reader.ts"

/**
 * Extra ids to read: enough to detect repeated reposts, and to replace some hidden posts. `firstLoadEntries` of runners
 * allows for them.
 */
export const idsAhead = repostDistance + 12

/** Ids to hydrate with a page. Home hides most replies, and filling their gaps later would take two more queries. */
export const spareFor = (limit: number): number => Math.ceil(0.3 * limit)

/**
 * A request that has read this many ids is looking for rare posts. Its further reads take `bulkIds` each, since below
 * the ids in memory every read is a query over all sources of the timeline.
 */
const bulkFrom = 200
const bulkIds = 900

/** All ids of a timeline between two exclusive bounds, newest first. */
interface Range {
  readonly ids: ReadonlyArray<bigint>
  readonly above: bigint
  readonly below: bigint
}

/** The range that the answer to a query covers. */
const rangeOf = (query: PageQuery, ids: ReadonlyArray<bigint>): Range => {
  const { above, below, upwards } = boundsOf(query)
  if (ids.length < query.limit) return { ids, above, below }
  return upwards ? { ids, above, below: ids[0]! + 1n } : { ids, above: ids.at(-1)! - 1n, below }
}

const nearest = (ids: ReadonlyArray<bigint>, { limit, minId }: PageQuery): ReadonlyArray<bigint> =>
  minId > 0n ? ids.slice(-limit) : ids.slice(0, limit)

/** Undefined if the page may have ids outside the range. */
const pageIn = (range: Range, query: PageQuery): ReadonlyArray<bigint> | undefined => {
  const { above, below, upwards } = boundsOf(query)
  const [hasOldest, hasNewest] = [above >= range.above, below <= range.below]
  if (!(upwards ? hasOldest : hasNewest)) return undefined
  const ids = range.ids.filter((id) => id > above && id < below)
  return ids.length >= query.limit || (hasOldest && hasNewest) ? nearest(ids, query) : undefined
}

/**
 * Returns a skeleton for one request. It answers a read from the ids of the previous one, if they are enough. A first
 * read downwards takes `ahead` further ids.
 */
export const of = <E>(skeleton: SkeletonRead<E>, ahead = idsAhead): SkeletonRead<E> => {
  let known: Range | undefined
  let idsRead = 0
  return (query) => {
    if (query.shownTo !== undefined) return skeleton(query)
    const page = known && pageIn(known, query)
    if (page !== undefined) return Effect.succeed(page)
    const extra = known === undefined && query.minId === 0n ? ahead : 0
    const wider = { ...query, limit: Math.max(query.limit + extra, idsRead < bulkFrom ? 0 : bulkIds) }
    return Effect.map(skeleton(wider), (ids) => {
      known = rangeOf(wider, ids)
      idsRead += ids.length
      return nearest(ids, query)
    })
  }
}
