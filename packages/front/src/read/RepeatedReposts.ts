/** Hides reposts that repeat a post in the same timeline. The rule is in domain/timelines/TimelineRules.ts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as TimelineRules from "@rookery/domain/timelines/TimelineRules"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Account } from "../features/auth/Identity.ts"
import type { Hydrated } from "./Hydration.ts"
import type { ViewerContext } from "./ViewerContext.ts"
import * as WithoutDatabase from "./WithoutDatabase.ts"

/**
 * Reads the next `limit` visible entries below an id, newest first. Returns fewer only at the end of the timeline, or
 * at `sinceId`.
 */
export type ReadOlder<E> = (below: bigint, limit: number, sinceId?: bigint) => Effect.Effect<ReadonlyArray<Hydrated>, E>

const isRepost = (item: Hydrated): boolean => item.inner !== undefined

/**
 * How much older than its post a repost may seem, if each has its id from another datacenter's clock. Without a bound,
 * nearly every page would load 40 further posts.
 */
export const remoteSkewMillis = 3_600_000

/** An id below the reposted posts and all their reposts. A repost is newer than its post, apart from clock skew. */
const belowOriginals = (items: ReadonlyArray<Hydrated>, skewMillis: number): bigint => {
  const oldest = Math.min(
    ...items.map(({ inner }) => inner === undefined ? Infinity : Snowflake.millisOf(inner.rendered.id))
  )
  return Snowflake.floorAt(oldest - skewMillis)
}

/** Returns the reposts whose original may occur in the timeline a second time. */
export type Suspects<E> = (reposts: ReadonlyArray<Hydrated>) => Effect.Effect<ReadonlyArray<Hydrated>, E>

/**
 * Home gets a post from its author, its group, a hashtag or a reposter. A cached list of reposters that lacks this
 * repost's author is stale, and may lack others too.
 */
export const inHomeOf = (viewer: Account, context: ViewerContext): Suspects<StoreError> => (reposts) =>
  WithoutDatabase.isActive() || reposts.every(({ inner }) => inner!.rendered.reposters === undefined)
    ? Effect.succeed(reposts)
    : Effect.zipWith(context.of(viewer, () => []), context.followees(viewer.id), ({ tags }, follows) => {
      const delivers = (id: bigint): boolean => id === viewer.id || follows(id as AccountId)
      return reposts.filter(({ author: { row: reposter }, inner }) => {
        const { author, group, rendered: { reposters } } = inner!
        return tags !== undefined || group !== undefined || delivers(author.row.id) ||
          reposters?.includes(reposter.id) !== true ||
          reposters.some((id) => id !== reposter.id && delivers(id))
      })
    })

/**
 * Returns the items that do not repeat a post. `items` are consecutive entries of the timeline, newest first. It reads
 * older entries only if a repost may repeat one of them, and only as many as it needs.
 */
export const hide = <E>(
  items: ReadonlyArray<Hydrated>,
  readOlder: ReadOlder<E>,
  suspectsAmong: Suspects<E> = Effect.succeed,
  skewMillis: number = Limits.overlapMillis
): Effect.Effect<ReadonlyArray<Hydrated>, E> => {
  const reposts = items.filter(isRepost)
  if (reposts.length === 0) return Effect.succeed(items)
  const older = Effect.flatMap(suspectsAmong(reposts), (suspects) => {
    if (suspects.length === 0) return Effect.succeed([])
    const missing = TimelineRules.repostDistance - (items.length - 1 - items.lastIndexOf(suspects.at(-1)!))
    const below = items.at(-1)!.rendered.id
    const sinceId = missing <= 0 ? below : belowOriginals(suspects, skewMillis)
    return sinceId >= below ? Effect.succeed([]) : readOlder(below, missing, sinceId)
  })
  return Effect.map(
    older,
    (more) => TimelineRules.withoutRepeats([...items, ...more], items.length, (item) => item.rendered)
  )
}
