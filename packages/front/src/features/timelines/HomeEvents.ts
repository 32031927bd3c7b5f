/** Decides which posts reach the open home stream of a person. The rules are those of the home timeline. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Audience from "@rookery/domain/posts/Audience"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import type { StoreError } from "@rookery/store/StoreError"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import * as ViewerContext from "../../read/ViewerContext.ts"
import type { Account } from "../auth/Identity.ts"
import * as PollVotes from "../polls/PollVotes.ts"
import * as HomeTimeline from "./HomeTimeline.ts"

export interface HomeEventDeps extends Pick<Deps, "blocksAndMutes" | "reader" | "skeleton"> {
  readonly homePage: TimelineStore["Service"]["homePage"]
}

/**
 * Whether the front must check the follow itself. The shard that chooses the recipients learns through the outbox that
 * another datacenter has removed a follower, and the author's next post for followers can overtake that (I23).
 */
const needsCurrentFollow = (item: Hydrated): boolean =>
  item.author.row.remote && Audience.isFollowersOnly(audienceOf(item))

const mayReceive = (
  { blocksAndMutes }: HomeEventDeps,
  person: Account,
  item: Hydrated,
  isEdit: boolean
): Effect.Effect<boolean, StoreError> =>
  needsCurrentFollow(item)
    ? Effect.flatMap(
      blocksAndMutes.followees(person.id),
      (follows) =>
        follows(item.author.row.id) ? Rules.mayReceive(blocksAndMutes, person, item, isEdit) : Effect.succeed(false)
    )
    : Rules.mayReceive(blocksAndMutes, person, item, isEdit)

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
  Effect.flatMap(mayReceive(deps, person, item, isEdit), (isAllowed) => {
    if (!isAllowed || item.inner === undefined) return Effect.succeed(isAllowed)
    const isRepeat = deps.reader.isRepeat(person, item, HomeTimeline.idsOf(deps, person))
    return Effect.map(Effect.orElseSucceed(isRepeat, () => false), (repeats) => !repeats)
  })

/**
 * Like `isInHome`, for an event that has waited. Since the shard chose the person, they may have unfollowed the author
 * or left the group (I4, I19).
 */
export const isStillInHome = Effect.fnUntraced(
  function*(deps: HomeEventDeps, person: Account, item: Hydrated, isEdit: boolean) {
    const { id, post } = item.rendered
    const { tags } = yield* deps.blocksAndMutes.of(person, () => Rules.authorsOf(item))
    const hasFollowedTag = tags !== undefined &&
      PublicTimelines.forPost(post).some((timeline) => tags.has(PublicTimelines.tagOf(timeline) ?? ""))
    if (!hasFollowedTag) {
      const ids = yield* HomeTimeline.idsOf(deps, person)({ maxId: id + 1n, sinceId: id - 1n, minId: 0n, limit: 1 })
      // An edit may concern a remote post that is too old to have a row here.
      const isFound = ids.length > 0 || (isEdit && (yield* deps.reader.visible(person, [id], "named", null)).length > 0)
      if (!isFound) return false
    }
    return yield* isInHome(deps, person, item, isEdit)
  }
)

/** A post in a group comes by its group. An event under its author's number is the author's own, or that of a hashtag. */
export const isOnlyForAuthor = (item: Hydrated, sourceNo: number): boolean =>
  item.group !== undefined && sourceNo === item.author.row.no

/**
 * Says whether a person gets the post, and that they have no viewer state for it. Undefined if only `isInHome` and
 * `ViewerStates` can tell.
 */
export type Decide = (person: Account, bits: ViewerContext.Bits) => boolean | undefined

/** Whether the post itself gives no reason to load a viewer state, a timeline or whom somebody follows. */
const isSameForAll = (item: Hydrated): boolean => {
  const { author, inner, rendered } = item
  return inner === undefined && (rendered.replyToAuthor === null || rendered.replyToAuthor === author.row.id) &&
    !rendered.hasInteractions && !PollVotes.hasPoll(item) && rendered.liveCard === undefined &&
    rendered.quoteOf === null && rendered.quotePolicy === "public"
}

/** Makes a function that decides for most people without a query. Undefined if the post does not allow that. */
export const decideAtOnce = (item: Hydrated): Decide | undefined => {
  if (!isSameForAll(item) || needsCurrentFollow(item)) return undefined
  const author = item.author.row.id
  const follows = new Set([author])
  const readsRepliesTo = (account: bigint): boolean => account === author
  return (viewer, bits) =>
    viewer.id === author || bits.tags !== undefined || bits.filters !== undefined ||
      ViewerContext.mutesAnyConversation(bits, viewer)
      ? undefined
      : Rules.isShown("home", { viewer, follows, blocksAndMutes: bits, readsRepliesTo }, item)
}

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
    RecentKeys.put(announced, key, id, rememberedMax)
    return false
  }
}
