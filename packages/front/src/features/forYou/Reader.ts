/** What the steps of "For you" know about the person who reads, and which posts they leave out. */
import * as Controls from "@rookery/domain/forYou/Controls"
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Audience from "@rookery/domain/posts/Audience"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { Choices, ForYouStore, Start } from "@rookery/store/forYou/ForYouStore"
import { leadMillis } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import * as ViewerContext from "../../read/ViewerContext.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import * as Activities from "../activities/Activities.ts"
import type { Account } from "../auth/Identity.ts"
import type { CommonLists } from "./CommonLists.ts"

export interface Needs extends Pick<Deps, "blocksAndMutes" | "follows" | "hydration" | "settings"> {
  readonly commonLists: CommonLists
  readonly forYou: ForYouStore["Service"]
  /** As the operator has set them. */
  readonly scoring: Score.Settings
}

export interface Reader extends Choices {
  readonly me: Account
  /** Has no blocks and mutes if there are too many to cache. The last step of each page applies those. */
  readonly bits: ViewerContext.Bits
  readonly follows: (account: AccountId) => boolean
  readonly rejected: ReadonlySet<bigint>
  /** With what the server has learned. */
  readonly scoring: Score.Settings
  readonly history: Effect.Effect<Omit<Start, keyof Choices>, StoreError>
  /** The time of new ids, by which posts have their age. */
  readonly now: number
  /** Set if the request wants only posts of these types. */
  readonly activityTypes?: ReadonlyArray<string> | undefined
}

const noChoices: Choices = { controls: Controls.defaults, showLess: [] }

/** With `willRank`, the statement that reads the choices also reads the history. */
export const load = (deps: Needs, me: Account, willRank = false): Effect.Effect<Reader, StoreError> =>
  Effect.map(
    Effect.all([
      WithoutDatabase.orElse<Choices | Start, StoreError>(
        willRank ? deps.forYou.start(me.id, me.no) : deps.forYou.choices(me.id),
        noChoices
      ),
      deps.blocksAndMutes.of(me, () => []),
      WithoutDatabase.orElse(deps.blocksAndMutes.followees(me.id), () => false),
      deps.commonLists.rejected,
      WithoutDatabase.orElse(deps.commonLists.tuning, null),
      Effect.zipWith(Clock.currentTimeMillis, leadMillis, (now, lead) => now + lead)
    ]),
    ([own, bits, follows, rejected, tuning, now]) => ({
      controls: own.controls,
      showLess: own.showLess,
      me,
      bits,
      follows,
      rejected,
      scoring: Tuning.apply(deps.scoring, tuning ?? undefined),
      history: "seen" in own ? Effect.succeed(own) : Effect.suspend(() => deps.forYou.start(me.id, me.no)),
      now
    })
  )

/** Why a post is not recommended, although the reader may see it. `not_offered` does not say what moderators did. */
export type Refusal =
  | "own"
  | "repost"
  | "too_old"
  | "show_less"
  | "language"
  | "exclusive_list"
  | "group_not_in_home"
  | "strangers_off"
  | "not_offered"

/** A post comes by its group, if it has one, and not by its author. */
const sourceOf = ({ author, group = author }: Hydrated): AccountRow => group.row

/** Whether the reader is in the post's group, or follows the author of a post without one. */
export const followsSource = ({ follows }: Reader, item: Hydrated): boolean => follows(sourceOf(item).id)

/** Whether the reader follows neither the source nor a hashtag of the post. */
export const isStranger = (reader: Reader, item: Hydrated): boolean =>
  !followsSource(reader, item) && Rules.followedTagOf(reader.bits, item) === undefined

const isOfferedToStrangers = (account: AccountRow): boolean =>
  account.discoverable && account.limited !== true && account.sensitized !== true && account.frozen !== true

export const ageOf = ({ now }: Reader, id: bigint): number => now - Snowflake.millisOf(id)

export const refusalOf = (reader: Reader, item: Hydrated): Refusal | undefined => {
  const { author: { row }, rendered } = item
  if (row.id === reader.me.id) return "own"
  // The reposted post is a candidate itself.
  if (item.inner !== undefined) return "repost"
  const isFollowed = followsSource(reader, item)
  // Among the earlier posts, those of followees may have any age.
  if (!isFollowed && ageOf(reader, rendered.id) > Score.postAgeMillisMax) return "too_old"
  if (reader.showLess.some(({ postId }) => postId === rendered.id)) return "show_less"
  const hasLanguages = !isFollowed && reader.controls.languages.length > 0
  if (hasLanguages && !Controls.wantsLanguage(reader.controls, rendered.post.language)) return "language"
  const choices = reader.bits.get(sourceOf(item).no) ?? 0
  if (ViewerContext.isInExclusiveList(choices)) return "exclusive_list"
  if (item.group !== undefined && ViewerContext.hidesReposts(choices)) return "group_not_in_home"
  const audience = audienceOf(item)
  if (isFollowed) return item.group !== undefined || Audience.reachesFollowers(audience) ? undefined : "not_offered"
  const isOffered = Audience.isPublic(audience) && !reader.rejected.has(rendered.id) && isOfferedToStrangers(row) &&
    isOfferedToStrangers(sourceOf(item))
  if (!isOffered) return "not_offered"
  if (!isStranger(reader, item)) return undefined
  if (reader.controls.strangers === 0) return "strangers_off"
  const { sensitive, spoiler } = rendered.post
  return sensitive || spoiler !== "" ? "not_offered" : undefined
}

/**
 * Returns the posts that pass the filters, and then the rules of visibility as in the reader's lists. In order. A list
 * has a group's posts only for members. For others, a public one is any stranger's post, if its group may be offered.
 */
export const admitted = (
  deps: Needs,
  reader: Reader,
  ids: ReadonlyArray<bigint>
): Effect.Effect<ReadonlyArray<Hydrated>, StoreError> =>
  Effect.gen(function*() {
    const items = (yield* deps.hydration.posts(ids))
      .filter((item): item is Hydrated => item !== undefined && refusalOf(reader, item) === undefined)
      .filter((item) => reader.activityTypes === undefined || Activities.hasTypeIn(reader.activityTypes, item))
    const isOfOtherGroup = (item: Hydrated): boolean => item.group !== undefined && !followsSource(reader, item)
    const ofOtherGroups = items.filter(isOfOtherGroup)
    const offered = ofOtherGroups.length === 0
      ? []
      : yield* Rules.visible(deps, reader.me, ofOtherGroups, "offered", null)
    const asListed = [
      ...items.filter((item) => !isOfOtherGroup(item)),
      ...offered.map(({ author, inner, rendered }) => ({ author, inner, rendered }))
    ]
    const listed = yield* Rules.visible(deps, reader.me, asListed, "list", "home", reader.follows)
    const shown = new Set(listed.map(({ rendered }) => rendered))
    return items.filter(({ rendered }) => shown.has(rendered))
  })
