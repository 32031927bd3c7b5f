/**
 * Reads more ids than a page needs. Most pages go on reading: to fill gaps, and to look for repeated reposts. A message
 * to a runner costs more than hundreds of ids in it.
 */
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
 * Returns a skeleton for one request. It answers later reads from the ids of the first one, if they are enough. `spare`
 * ids of the first read are already beyond the page.
 */
export const of = <E>(skeleton: SkeletonRead<E>, spare: number): SkeletonRead<E> => {
  let first: { readonly ids: ReadonlyArray<bigint>; readonly sinceId: bigint; readonly isAll: boolean } | undefined
  return (query) => {
    const { limit, maxId, minId, shownTo, sinceId } = query
    if (minId > 0n || shownTo !== undefined) return skeleton(query)
    if (first === undefined) {
      return Effect.map(skeleton({ ...query, limit: limit - spare + idsAhead }), (ids) => {
        first = { ids, sinceId, isAll: ids.length < limit - spare + idsAhead }
        return ids.slice(0, limit)
      })
    }
    const from = maxId === undefined ? 0 : first.ids.indexOf(maxId) + 1
    if (from === 0) return skeleton(query)
    const next = first.ids.slice(from, from + limit)
    const end = next.findIndex((id) => id <= sinceId)
    if (end !== -1) return Effect.succeed(next.slice(0, end))
    return next.length === limit || (first.isAll && sinceId >= first.sinceId) ? Effect.succeed(next) : skeleton(query)
  }
}
