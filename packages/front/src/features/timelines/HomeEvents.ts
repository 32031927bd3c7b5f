/** Decides which posts reach the open home stream of a person. The rules are those of the home timeline. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { StoreError } from "@rookery/store/StoreError"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import type { Account } from "../auth/Identity.ts"
import * as HomeTimeline from "./HomeTimeline.ts"

export interface HomeEventDeps extends Pick<Deps, "blocksAndMutes" | "reader" | "skeleton"> {
  readonly homePage: TimelineStore["Service"]["homePage"]
}

/**
 * Whether the post of an event is in the person's home timeline. If the timeline cannot be read, a repost counts as
 * new.
 */
export const isInHome = (
  deps: HomeEventDeps,
  person: Account,
  item: Hydrated,
  isEdit: boolean
): Effect.Effect<boolean, StoreError> =>
  Effect.flatMap(Rules.mayReceive(deps.blocksAndMutes, person, item, isEdit), (isAllowed) => {
    if (!isAllowed || item.inner === undefined) return Effect.succeed(isAllowed)
    const isRepeat = deps.reader.isRepeat(person, item, HomeTimeline.idsOf(deps, person))
    return Effect.map(Effect.orElseSucceed(isRepeat, () => false), (repeats) => !repeats)
  })

/** A repost that is undone and made again within this time sends no second live event. Milliseconds. */
const againMillis = 3_600_000
/** Maximum number of reposts that are remembered. */
const rememberedMax = 8_192

/**
 * Makes a function that returns whether a person has reposted the same post shortly before. Followers already got that
 * live event.
 */
export const makeRepostedAgain = () => {
  /** The repost that was announced, by person and post. */
  const announced = new Map<string, bigint>()
  return ({ author, inner, rendered: { id } }: Hydrated): boolean => {
    if (inner === undefined) return false
    const key = `${author.row.no} ${inner.rendered.id}`
    const first = announced.get(key)
    if (first !== undefined && Snowflake.millisOf(id) - Snowflake.millisOf(first) < againMillis) return first !== id
    announced.delete(key)
    announced.set(key, id)
    if (announced.size > rememberedMax) announced.delete(announced.keys().next().value!)
    return false
  }
}
