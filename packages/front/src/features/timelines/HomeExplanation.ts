/** Explains why a post is in a person's home timeline, or why it is not. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Filters from "@rookery/domain/filters/Filters"
import type { HidingRule } from "@rookery/domain/posts/VisibilityRules"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import type { StoreError } from "@rookery/store/StoreError"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import type { SkeletonRead } from "../../read/Reader.ts"
import * as Rules from "../../read/Rules.ts"
import type { Account } from "../auth/Identity.ts"
import * as PostFilters from "../filters/PostFilters.ts"
import { followedFeedOf } from "../hashtags/ByTag.ts"

/** Why the timeline has a post. */
type Source = "own" | "followed_account" | "followed_hashtag" | "followed_feed" | "group"

export type Reason =
  | Source
  | HidingRule
  /** Another datacenter owns the post and does not answer. */
  | "unavailable"
  /** The post does not exist, or the post that it reposts does not. */
  | "deleted"
  | "not_followed"
  | "filtered"
  /** A repost of a post that is shortly below it. */
  | "repeated"
  /** The post belongs there, but has not arrived. This lasts some seconds after it was published. */
  | "not_delivered"

export interface Explanation {
  readonly isShown: boolean
  readonly reason: Reason
  /** The author, or the person who reposted. Undefined if the post does not exist. */
  readonly author?: Hydrated["author"]["row"]
  /** The followed hashtag that brings the post. */
  readonly hashtag?: string
  /** The name of the followed feed that brings the post. */
  readonly feed?: string
  /** The title of the filter that hides the post. */
  readonly filter?: string
}

type Needs = Pick<Deps, "blocksAndMutes" | "hydration" | "reader" | "follows">

const sourceOf = (
  viewpoint: Rules.Viewpoint,
  me: Account,
  item: Hydrated
): Pick<Explanation, "feed" | "hashtag"> & { readonly reason: Source } | undefined => {
  const author = item.author.row.id
  if (author === me.id) return { reason: "own" }
  if (item.group !== undefined) return { reason: "group" }
  if (viewpoint.readsRepliesTo(author)) return { reason: "followed_account" }
  const hashtag = Rules.followedTagOf(viewpoint.blocksAndMutes, item)
  if (hashtag !== undefined) return { reason: "followed_hashtag", hashtag }
  const feed = Feeds.ofTag(followedFeedOf(viewpoint.blocksAndMutes, item) ?? "")
  return feed && { reason: "followed_feed", feed: feed.name }
}

const filterOn = ({ blocksAndMutes: { filters } }: Rules.Viewpoint, me: Account, item: Hydrated): string | undefined =>
  filters && PostFilters.matchesOf(filters, me, item).find((match) => Filters.hides(match, "home"))?.filter.title

/**
 * Decides as the home timeline does, and names the first reason. `skeleton` reads the timeline of `me`. If it comes
 * from the runners, the answer also says whether the post has arrived there.
 */
export const explain = <E>(
  deps: Needs,
  me: Account,
  id: bigint,
  skeleton: SkeletonRead<E>
): Effect.Effect<Explanation, E | StoreError> =>
  Effect.gen(function*() {
    const [item] = yield* deps.hydration.posts([id])
    if (item === undefined) {
      return { isShown: false, reason: deps.hydration.isUnavailable(id) ? "unavailable" : "deleted" }
    }
    const author = item.author.row
    const hidden = (reason: Reason): Explanation => ({ isShown: false, reason, author })
    const viewpoint = yield* Rules.homeViewpointOn(deps, me, item)
    const forbidden = Rules.hiddenBy("named", viewpoint, item)
    if (forbidden !== undefined) return hidden(forbidden)
    const source = sourceOf(viewpoint, me, item)
    if (source === undefined) return hidden("not_followed")
    const unwanted = Rules.hiddenBy("home", viewpoint, item)
    if (unwanted !== undefined) return hidden(unwanted)
    const filter = filterOn(viewpoint, me, item)
    if (filter !== undefined) return { ...hidden("filtered"), filter }
    const arrived = yield* skeleton({ maxId: id + 1n, sinceId: id - 1n, minId: 0n, limit: 1 })
    if (arrived.length === 0) return hidden("not_delivered")
    return (yield* deps.reader.isRepeat(me, item, skeleton)) ? hidden("repeated") : { isShown: true, author, ...source }
  })

/** Later reposts of the same post are not tried. */
const repostsMax = 20

/** Like `explain`, but a post that the timeline has only as a repost gets the explanation of that repost. */
export const explainWithReposts = Effect.fnUntraced(function*<E>(
  deps: Needs & Pick<TimelineStore["Service"], "followedReposts">,
  me: Account,
  id: bigint,
  skeleton: SkeletonRead<E>
): Effect.fn.Return<Explanation, E | StoreError> {
  const ofPost = yield* explain(deps, me, id, skeleton)
  if (ofPost.isShown || ofPost.author === undefined) return ofPost
  for (const repost of yield* deps.followedReposts(me.id, id, repostsMax)) {
    const ofRepost = yield* explain(deps, me, repost, skeleton)
    if (ofRepost.isShown) return ofRepost
  }
  return ofPost
})

/** Returns one sentence in English. `reader` and `author` are names. */
export const sentenceOf = ({ author, feed, filter, hashtag, reason }: Explanation, reader: string): string => {
  const by = author === undefined ? "somebody" : `@${author.username}`
  const sentences: Readonly<Record<Reason, string>> = {
    own: `${reader} wrote or reposted it`,
    followed_account: `${reader} follows ${by}, who wrote or reposted it`,
    followed_hashtag: `${reader} follows the hashtag #${hashtag}`,
    followed_feed: `${reader} follows the feed ${feed}`,
    group: `${reader} is in its group`,
    group_suspended: "its group is suspended",
    not_member: `${reader} is not in its group`,
    group_not_in_home: `${reader} keeps its group out of the home timeline`,
    unavailable: "another datacenter has the post, and does not answer",
    deleted: "the post does not exist, or it reposts one that does not",
    not_followed: `${reader} follows neither ${by} nor a hashtag of the post`,
    author_suspended: "its author is suspended",
    author_limited: "its author is limited",
    blocked: `${reader} and its author or its group have a block between them`,
    visibility: `${by} wrote it for followers, or for the people whom it mentions`,
    muted: `${reader} mutes its author or its group`,
    exclusive_list: `${reader} has ${by} in a list that keeps posts out of the home timeline`,
    mentions_hidden_person: `it mentions somebody whom ${reader} blocks or mutes`,
    reply_to_stranger: `it is a reply to somebody whom ${reader} does not follow`,
    language: `${reader} follows ${by} only for posts in other languages`,
    reposts_off: `${reader} follows ${by} without their reposts`,
    filtered: `the filter ${TerminalText.quoted(filter ?? "")} of ${reader} hides it`,
    repeated: "it reposts a post that is shortly below it in the timeline",
    not_delivered: "it belongs there, but has not arrived yet"
  }
  return sentences[reason]
}
