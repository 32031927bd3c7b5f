/**
 * Step three of a read: removes posts that the viewer may not see, or does not want here. The decisions are in
 * domain/posts/VisibilityRules.ts, domain/timelines/TimelineRules.ts and PostFilters.ts. It runs after all caches, for
 * each viewer.
 */
import type { FilterContext } from "@rookery/domain/filters/Filters"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as VisibilityRules from "@rookery/domain/posts/VisibilityRules"
import * as TimelineRules from "@rookery/domain/timelines/TimelineRules"
import { relationBits } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Account } from "../features/auth/Identity.ts"
import * as PostFilters from "../features/filters/PostFilters.ts"
import { isInFollowedTag, isPromoted } from "../features/hashtags/ByTag.ts"
import { audienceOf, type Hydrated, namedIn } from "./Hydration.ts"
import {
  type Follows,
  nobody,
  type ReadsRepliesTo,
  type Relations,
  relationshipTo,
  type Viewpoint,
  visiting,
  withRoles
} from "./Relationships.ts"
import * as ViewerContext from "./ViewerContext.ts"
import * as WithoutDatabase from "./WithoutDatabase.ts"

export {
  type Follows,
  isFound,
  isListed,
  peopleFor,
  type PeopleRule,
  type ReadsRepliesTo,
  type Relations,
  type Viewpoint
} from "./Relationships.ts"

export { followedTagOf, isPromoted } from "../features/hashtags/ByTag.ts"

const followsNobody = Effect.succeed(nobody)
const never = (): boolean => false
const readsNoReplies = Effect.succeed(never)
const anonymous: Viewpoint = { viewer: undefined, follows: nobody, blocksAndMutes: new Map(), readsRepliesTo: never }

/** A suspension hides a person from everybody, but not from the download of their own data. */
export const isSuspendedFor = (
  viewer: Account | undefined,
  person: { readonly id: AccountId; readonly disabledAt: number | null }
): boolean => person.disabledAt !== null && !(viewer?.isDownloading === true && viewer.id === person.id)

const isMentioned = (viewer: Account, { rendered }: Hydrated): boolean => rendered.mentioned.includes(viewer.id)

const mentionsHidden = ({ hidden }: ViewerContext.Bits, item: Hydrated): boolean =>
  hidden !== undefined && namedIn(item).some((id) => hidden.has(id))

const isUnwantedReply = (viewer: Account, { author, rendered }: Hydrated, readsRepliesTo: ReadsRepliesTo): boolean =>
  !TimelineRules.isReplyWanted(
    { author: author.row.id, replyToAuthor: rendered.replyToAuthor },
    viewer.id,
    readsRepliesTo
  )

/**
 * Home timelines know memberships from the viewer context, so a page needs no query. Other contexts load them for each
 * read, as they do for followers-only posts.
 */
const viewedGroup = (viewpoint: Viewpoint, { author, group }: Hydrated): VisibilityRules.ViewedGroup | undefined => {
  if (group === undefined) return undefined
  const { blocksAndMutes, follows, loadsMemberships, moderated, viewer } = viewpoint
  const { row } = group
  const bits = blocksAndMutes.get(row.no) ?? 0
  const isMember = follows.has(row.id) || (loadsMemberships !== true && ViewerContext.isMember(bits))
  const plain = isMember ? VisibilityRules.follower : VisibilityRules.stranger
  return {
    disabled: row.disabledAt !== null,
    relationship: bits === 0 || bits === relationBits.member
      ? plain
      : { ...relationshipTo(viewpoint, row), follows: isMember },
    isOpened: viewer !== undefined &&
      (viewer.reviews === row.id || (viewer.isDownloading === true && viewer.id === author.row.id)),
    isVisited: viewer?.visits === row.id || viewer?.visits === "everyGroup",
    moderates: moderated?.has(row.id) === true,
    isBlocked: (bits & relationBits.blocking) !== 0,
    isBanned: (bits & relationBits.blockedBy) !== 0
  }
}

/**
 * Whether a home timeline has the post because of its author or a hashtag. This is always true if the viewer follows no
 * hashtags. Otherwise the post may have lost its hashtag in an edit, or the viewer may have just unfollowed the
 * hashtag.
 */
const hasSource = ({ blocksAndMutes, readsRepliesTo, viewer }: Viewpoint, item: Hydrated): boolean =>
  blocksAndMutes.tags === undefined || item.group !== undefined || item.author.row.id === viewer?.id ||
  readsRepliesTo(item.author.row.id) ||
  isInFollowedTag(blocksAndMutes, item)

/** A class, since an object literal would make new functions for its getters each time. */
class ViewedPost implements VisibilityRules.ViewedPost {
  readonly visibility: VisibilityRules.ViewedPost["visibility"]
  readonly mark: Audience.Mark | undefined
  readonly root: ViewedPost | undefined
  readonly disabled: boolean
  readonly limited: boolean
  readonly mentioned: boolean
  readonly relationship: VisibilityRules.Relationship
  readonly group: VisibilityRules.ViewedGroup | undefined
  readonly mentionsHidden: boolean
  readonly unwantedReply: boolean
  private readonly bits: ViewerContext.Bits
  private readonly item: Hydrated

  constructor(viewpoint: Viewpoint, item: Hydrated) {
    const { blocksAndMutes, readsRepliesTo, viewer } = viewpoint
    const { author: { row }, rendered } = item
    this.visibility = rendered.visibility
    this.mark = rendered.mark
    this.root = item.root && new ViewedPost(viewpoint, item.root)
    this.disabled = isSuspendedFor(viewer, row)
    this.limited = row.limited === true
    this.mentioned = viewer !== undefined && isMentioned(viewer, item)
    this.relationship = relationshipTo(viewpoint, row)
    this.group = viewedGroup(viewpoint, item)
    this.mentionsHidden = mentionsHidden(blocksAndMutes, item)
    this.unwantedReply = viewer !== undefined && isUnwantedReply(viewer, item, readsRepliesTo)
    this.bits = blocksAndMutes
    this.item = item
  }

  get language(): string | null {
    return this.item.rendered.post.language
  }
  get inFollowedTag(): boolean {
    return isInFollowedTag(this.bits, this.item)
  }
}

/**
 * Whether everybody may see a post and the viewer has no block, mute or filter for its author or the people it
 * mentions. This holds for nearly all posts and saves the full check.
 */
const isForAll = (blocksAndMutes: ViewerContext.Bits, item: Hydrated): boolean => {
  const { author: { row }, rendered } = item
  return item.group === undefined && !blocksAndMutes.has(row.no) &&
    VisibilityRules.isForAll(rendered.visibility, row.disabledAt !== null) &&
    row.limited !== true && !mentionsHidden(blocksAndMutes, item)
}

/** Returns the rule that hides the post from the viewer in this context. Undefined if they see it there. */
export const hiddenBy = (
  context: VisibilityRules.DisplayContext,
  viewpoint: Viewpoint,
  item: Hydrated
): VisibilityRules.HidingRule | undefined =>
  VisibilityRules.hiddenBy(
    context,
    new ViewedPost(viewpoint, item),
    item.inner === undefined ? undefined : new ViewedPost(viewpoint, item.inner)
  )

/** Whether this viewer may see the post in this context. Every path uses this function. */
export const isShown = (context: VisibilityRules.DisplayContext, viewpoint: Viewpoint, item: Hydrated): boolean => {
  const { blocksAndMutes } = viewpoint
  const { inner, rendered } = item
  if (context === "home" && !hasSource(viewpoint, item)) return false
  const isPlain = isForAll(blocksAndMutes, item) && (inner === undefined || isForAll(blocksAndMutes, inner)) &&
    (rendered.replyToAuthor === null || !VisibilityRules.isOwnTimeline(context))
  return isPlain || hiddenBy(context, viewpoint, item) === undefined
}

/** Local numbers of the author and the group of a post and, if it has one, of the reposted post or the root. */
export const authorsOf = ({ author, group, inner, root }: Hydrated): Array<number> =>
  inner !== undefined || root !== undefined
    ? [author.row.no, ...authorsOf(inner ?? root!)]
    : group === undefined
    ? [author.row.no]
    : [author.row.no, group.row.no]

const addPrivate = (viewer: Account, item: Hydrated, authors: Array<AccountId>): void => {
  const { row } = item.author
  if (Audience.isFollowersOnly(audienceOf(item)) && row.id !== viewer.id && !isMentioned(viewer, item)) {
    authors.push(row.id)
  }
  if (item.root !== undefined && row.id !== viewer.id) authors.push(item.root.author.row.id)
  if (item.inner !== undefined) addPrivate(viewer, item.inner, authors)
}

/**
 * Loads which authors the viewer follows, only for authors of private posts and of roots, and for limited ones and groups where that
 * matters. While Postgres is unavailable, the cached followees are used instead.
 */
const followsAmong = (
  { blocksAndMutes, follows }: Relations,
  viewer: Account,
  items: ReadonlyArray<Hydrated | undefined>,
  context: VisibilityRules.DisplayContext
): Effect.Effect<Follows, StoreError> => {
  const authors: Array<AccountId> = []
  for (const item of items) if (item !== undefined) addPrivate(viewer, item, authors)
  if (context === "offered") {
    for (const item of items) if (item?.author.row.limited === true) authors.push(item.author.row.id)
  }
  if (context !== "home") {
    for (const item of items) {
      if (item?.group !== undefined && (context === "list" || Audience.isPrivateGroup(audienceOf(item)))) {
        authors.push(item.group.row.id)
      }
    }
  }
  if (authors.length === 0) return followsNobody
  if (WithoutDatabase.graceMillis() > 0) {
    return Effect.map(blocksAndMutes.followees(viewer.id), (isFollowed) => new Set(authors.filter(isFollowed)))
  }
  return Effect.map(
    follows.relations(viewer.id, [...new Set(authors)]),
    (rows) => new Set(rows.filter((row) => row.following).map((row) => row.id))
  )
}

/**
 * Loads whom the viewer follows. Only their own timelines need it: for replies to others, and if they follow hashtags.
 */
const repliesReadBy = (
  { blocksAndMutes }: Pick<Relations, "blocksAndMutes">,
  viewer: Account,
  { tags }: ViewerContext.Bits,
  items: ReadonlyArray<Hydrated | undefined>,
  context: VisibilityRules.DisplayContext
): Effect.Effect<ReadsRepliesTo, StoreError> =>
  VisibilityRules.isOwnTimeline(context) &&
    (tags !== undefined || items.some((item) => item !== undefined && isUnwantedReply(viewer, item, never)))
    ? blocksAndMutes.followees(viewer.id)
    : readsNoReplies

const contextOn = (
  { blocksAndMutes }: Pick<Relations, "blocksAndMutes">,
  viewer: Account,
  items: ReadonlyArray<Hydrated | undefined>
) =>
  blocksAndMutes.of(
    viewer,
    () => items.flatMap((item) => item === undefined ? [] : authorsOf(item)),
    () => items.flatMap((item) => item === undefined ? [] : namedIn(item.inner ?? item))
  )

const viewpointOn = (
  relations: Relations,
  viewer: Account,
  items: ReadonlyArray<Hydrated | undefined>,
  context: VisibilityRules.DisplayContext,
  ownReplies: ReadsRepliesTo | undefined
) =>
  Effect.flatMap(
    contextOn(relations, viewer, items),
    (blocksAndMutes) =>
      Effect.flatMap(
        ownReplies === undefined
          ? repliesReadBy(relations, viewer, blocksAndMutes, items, context)
          : Effect.succeed(ownReplies),
        (readsRepliesTo) =>
          Effect.map(followsAmong(relations, viewer, items, context), (follows): Viewpoint => ({
            viewer,
            follows,
            blocksAndMutes,
            readsRepliesTo,
            loadsMemberships: context !== "home"
          }))
      )
  )

/**
 * Returns the relations of a viewer that decide about one post in their home timeline. `readsRepliesTo` says whom they
 * follow.
 */
export const homeViewpointOn = (
  relations: Relations,
  viewer: Account,
  item: Hydrated
): Effect.Effect<Viewpoint, StoreError> =>
  Effect.flatMap(
    relations.blocksAndMutes.followees(viewer.id),
    (follows) => viewpointOn(relations, viewer, [item], "home", follows)
  )

export interface Sifted {
  /** What the viewer may see and their filters do not hide, in order. */
  readonly shown: Array<Hydrated>
  /** How many items are missing, or hidden by the rules. What only the viewer's filters hide does not count. */
  readonly hidden: number
}

/**
 * Applies the rules of this context, and the viewer's filters. `filterContext` is for those filters; null hides nothing.
 * By default, people read replies to those they follow. Lists pass their own `readsRepliesTo`.
 */
export const sift = (
  relations: Relations,
  viewer: Account | undefined,
  items: ReadonlyArray<Hydrated | undefined>,
  context: VisibilityRules.DisplayContext,
  filterContext: FilterContext | null = PostFilters.usualContexts[context],
  readsRepliesTo?: ReadsRepliesTo
): Effect.Effect<Sifted, StoreError> => {
  const among = (viewpoint: Viewpoint): Sifted => {
    const shown: Array<Hydrated> = []
    let hidden = 0
    for (const item of items) {
      if (item === undefined || !isShown(context, viewpoint, item)) hidden++
      else if (!PostFilters.isHidden(viewpoint.blocksAndMutes.filters, viewer, item, filterContext)) shown.push(item)
    }
    return { shown, hidden }
  }
  if (viewer === undefined) return Effect.sync(() => among(anonymous))
  const loaded = viewpointOn(relations, viewer, items, context, readsRepliesTo)
  const mayBeInGroup = context === "named" || viewer.visits !== undefined
  return Effect.map(
    mayBeInGroup ? Effect.flatMap(loaded, (known) => withRoles(relations, known, items)) : loaded,
    among
  )
}

/** Returns the items that `sift` shows. */
export const visible = (...given: Parameters<typeof sift>): Effect.Effect<Array<Hydrated>, StoreError> =>
  Effect.map(sift(...given), ({ shown }) => shown)

/** Returns what the viewer gets of each quoted post. `quoted[i]` is the one that `quoting[i]` quotes, if it exists. */
export const asQuoted = Effect.fnUntraced(function*(
  relations: Relations,
  viewer: Account | undefined,
  quoting: ReadonlyArray<Hydrated>,
  quoted: ReadonlyArray<Hydrated | undefined>
) {
  const viewpoint = viewer === undefined
    ? anonymous
    : yield* withRoles(relations, yield* viewpointOn(relations, viewer, quoted, "named", undefined), quoted)
  const isBlockedByViewer = (no: number): boolean =>
    ((viewpoint.blocksAndMutes.get(no) ?? 0) & relationBits.blocking) !== 0
  return quoted.map((item, i) => {
    if (item === undefined) return undefined
    const there = { ...viewpoint, viewer: visiting(viewer, quoting[i]!.group?.row.id) }
    return {
      as: VisibilityRules.asQuoted(new ViewedPost(there, item)),
      blocks: authorsOf(item).some(isBlockedByViewer)
    }
  })
})

/** Returns why the viewer may not act on a post that they can see. */
export const refusedBy = (
  relations: Relations,
  viewer: Account,
  item: Hydrated
): Effect.Effect<VisibilityRules.ActRefusal | undefined, StoreError> =>
  item.group === undefined ? Effect.undefined : Effect.map(
    viewpointOn(relations, viewer, [item], "home", never),
    (viewpoint) => VisibilityRules.refusedBy(new ViewedPost(viewpoint, item))
  )

/**
 * Whether a person gets a live event for the post now. The shard that sent the event has already checked that they
 * follow the author or a hashtag. Filters do not hide edits, since the client may already show the post. `filtered`
 * tells the client what to do.
 */
export const mayReceive = (
  blocksAndMutes: ViewerContext.ViewerContext,
  viewer: Account,
  item: Hydrated,
  isEdit: boolean
): Effect.Effect<boolean, StoreError> =>
  Effect.flatMap(
    contextOn({ blocksAndMutes }, viewer, [item]),
    (bits) =>
      Effect.map(repliesReadBy({ blocksAndMutes }, viewer, bits, [item], "home"), (reads) => {
        const author = item.author.row.id
        // The event may have come through a hashtag, before the post was narrowed or its author limited.
        if (
          item.group === undefined && !isPromoted(item) && bits.tags !== undefined && author !== viewer.id &&
          !reads(author)
        ) return false
        const readsRepliesTo = (account: AccountId): boolean => account === author || reads(account)
        const viewpoint = { viewer, follows: new Set([author]), blocksAndMutes: bits, readsRepliesTo }
        return isShown("home", viewpoint, item) && (isEdit || !PostFilters.isHidden(bits.filters, viewer, item, "home"))
      })
  )
