/**
 * Decides the audience of what somebody writes: into which group it goes, and what that makes of its visibility and its
 * mentions. Where the author may mean fewer people than it would reach, the write is refused.
 */
import * as FormattedAddressing from "@rookery/domain/formatting/FormattedAddressing"
import * as Addressing from "@rookery/domain/groups/Addressing"
import * as Groups from "@rookery/domain/groups/Groups"
import * as Refusals from "@rookery/domain/groups/Refusals"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type * as Parts from "@rookery/domain/posts/Parts"
import { isVisibleToAnyone, type Post, type Visibility } from "@rookery/domain/posts/Post"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { Group, NamedGroup } from "@rookery/store/groups/GroupStore"
import type { ScheduledPost } from "@rookery/store/posts/ScheduledPostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import { ApiError, forbidden, withCode } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import * as AudienceInput from "../audience/AudienceInput.ts"
import type { Account } from "../auth/Identity.ts"
import { found } from "../RouteSteps.ts"

export interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly groups: Pick<Deps["groups"], "addressed" | "find" | "isMember" | "store">
}

type EditNeeds = Needs & Pick<Deps, "hydration">

export const parameters = { group_id: Input.MaybeId }

const notMember = (isBanned: boolean): ApiError =>
  isBanned
    ? withCode(forbidden(Refusals.texts.banned), "group_banned")
    : withCode(forbidden(Refusals.texts.notMember), "members_only")
const closed = withCode(new ApiError({ status: 404, error: Refusals.texts.closed }), "group_closed")

export interface Wanted extends FormattedAddressing.Written {
  readonly groupId: bigint | undefined
  readonly visibility: Visibility
  readonly marking: AudienceInput.Marking | undefined
  /** Usernames in lower case. */
  readonly mentions: ReadonlyArray<string>
  readonly parent: Hydrated | undefined
  readonly quoted: Hydrated | undefined
}

export interface Placed extends Pick<Wanted, "mentions" | "visibility"> {
  readonly group: AccountId | undefined
  readonly mark: Audience.Mark | undefined
  readonly parts: Parts.Changes
}

/** `before` has the mentions of a post that is edited. */
const peopleNamed = (deps: Pick<Needs, "accounts">, names: ReadonlyArray<string>, before: Post["mentions"] = []) =>
  names.length === 0 ? Effect.succeed([]) : deps.accounts.mentioned(names, before)

/** Where mentions give no access, they are a part. */
const privateMentions = (deps: Pick<Needs, "accounts">, names: ReadonlyArray<string>, before?: Post["mentions"]) =>
  Effect.map(peopleNamed(deps, names, before), (people) => ({
    mentions: [],
    parts: { groupMentions: people.length === 0 ? null : people }
  }))

type Addressed = Addressing.Addressed<NamedGroup>

const nobody: Addressed = { named: undefined, doubted: undefined }

const namesOf = (deps: Pick<Needs, "settings">, written: FormattedAddressing.Written): Addressing.Names =>
  FormattedAddressing.namesOf(written, hostOf(deps.settings.publicUrl))

/** Most texts have no such names, and need no query. */
const resolve = (deps: Needs, me: Account, names: Addressing.Names): Effect.Effect<Addressed, StoreError> =>
  names.first.length + names.unclear.length === 0 ? Effect.succeed(nobody) : Effect.map(
    deps.groups.addressed(me, [...names.first, ...names.unclear]),
    (groups) => Addressing.resolve(names, groups)
  )

const refuseClosed = ({ username }: NamedGroup): Effect.Effect<never, ApiError> =>
  refuse(
    `The private group @${username} is suspended or was deleted. To post this outside it, leave out the @`,
    "group_closed"
  )

/** Every new or edited text passes here. It is refused if it may be meant for a private group that it does not go to. */
const checkAudience = (
  { doubted, named }: Addressed,
  group: AccountId | undefined,
  audience: Audience.Audience
): Effect.Effect<void, ApiError> => {
  if (named?.visibility === "private" && named.id !== group) {
    if (named.isClosed) return refuseClosed(named)
    return refuse(
      `This post cannot move into the private group @${named.username}. Write a new post there instead`,
      "other_group"
    )
  }
  const isSafe = Audience.isMessage(audience) || Audience.isPrivateGroup(audience) || Audience.isOnlyMe(audience)
  if (doubted === undefined || isSafe) return Effect.void
  return doubted.isClosed
    ? refuseClosed(doubted)
    : refuse(
      `It is unclear whether this is for the private group @${doubted.username}. ` +
        "To post there, begin the text with that name and a space. Otherwise leave out the @",
      "unclear_audience"
    )
}

/** The group that the request itself names. */
const chosenGroup = Effect.fnUntraced(function*(deps: Needs, named: NamedGroup | undefined, id: bigint | undefined) {
  if (named?.isClosed === true) return yield* Effect.fail(closed)
  if (id === undefined) return named
  return named === undefined || named.id === id
    ? yield* found(named ?? (yield* deps.groups.find(AccountId.make(id))))
    : yield* refuse("The text begins with the name of another group", "other_group")
})

/** A message in answer to a private group's post is for fewer people than the group, and for nobody outside it. */
const asMessage = Effect.fnUntraced(function*(deps: Needs, group: AccountId, mentions: Wanted["mentions"]) {
  const members = yield* Effect.filter(yield* peopleNamed(deps, mentions), ({ id }) => deps.groups.isMember(group, id))
  return members.map(({ username }) => username.toLowerCase())
})

const inGroup = Effect.fnUntraced(
  function*(deps: Needs, me: Account, group: Pick<Group, "id" | "visibility">, wanted: Wanted) {
    if (!(yield* deps.groups.isMember(group.id, me.id))) {
      const [known] = yield* deps.groups.store.memberships(me.id, [group.id])
      return yield* Effect.fail(notMember(known?.state === "banned"))
    }
    if (group.visibility === "private") {
      const { mentions, parts } = yield* privateMentions(deps, wanted.mentions)
      return {
        group: group.id,
        mark: "group" as const,
        visibility: Audience.storedWithMark,
        mentions,
        parts: { ...parts, group: group.id }
      }
    }
    return isVisibleToAnyone(wanted.visibility)
      ? { ...wanted, group: group.id, mark: "group" as const, parts: { group: group.id } }
      : yield* refuse("Everybody can read this group, so its posts must be public or unlisted", "public_group")
  }
)

/** A reply stays where its parent is, and the quote of a private group's post in that group. */
const place = Effect.fnUntraced(function*(
  deps: Needs,
  me: Account,
  chosen: Pick<Group, "id" | "visibility"> | undefined,
  wanted: Wanted
): Effect.fn.Return<Placed, ApiError | StoreError> {
  const { marking, mentions, parent, quoted, visibility } = wanted
  const source = parent ??
    (quoted !== undefined && !Audience.isOpenToFollowers(audienceOf(quoted)) ? quoted : undefined)
  const inherited = source?.group?.row.id
  if (source !== undefined && chosen !== undefined && chosen.id !== inherited) {
    return yield* refuse(
      `A ${parent === undefined ? "quote of a private post" : "reply"} cannot go to another group than its original`,
      "other_group"
    )
  }
  const outside = { group: undefined, mark: AudienceInput.markOf(marking), visibility, mentions, parts: {} }
  if (marking !== undefined) {
    if (chosen !== undefined) return yield* refuse("A post that only you can see cannot be in a group", "other_group")
    const apart = yield* privateMentions(deps, mentions)
    return { ...outside, ...apart, parts: { ...apart.parts, ...marking } }
  }
  if (chosen !== undefined) return yield* inGroup(deps, me, chosen, wanted)
  if (source === undefined || inherited === undefined) return outside
  const isPrivate = Audience.isPrivateGroup(audienceOf(source))
  if (parent !== undefined && Audience.meansMessage(visibility)) {
    return isPrivate ? { ...outside, mentions: yield* asMessage(deps, inherited, mentions) } : outside
  }
  return yield* inGroup(deps, me, { id: inherited, visibility: isPrivate ? "private" : "public" }, wanted)
})

/** For every new post: also a reply, a quote, a redraft, a scheduled one, and that of a server key. */
export const ofNew = Effect.fnUntraced(
  function*(deps: Needs, me: Account, wanted: Wanted): Effect.fn.Return<Placed, ApiError | StoreError> {
    const { parent } = wanted
    const names = namesOf(deps, wanted)
    const addressed = yield* resolve(
      deps,
      me,
      parent === undefined || names.unclear.length === 0
        ? names
        : Addressing.inReplyTo(names, parent.rendered.post.mentions)
    )
    const placed = yield* place(deps, me, yield* chosenGroup(deps, addressed.named, wanted.groupId), wanted)
    yield* checkAudience(addressed, placed.group, Audience.from(placed.visibility, placed.mark))
    return placed
  }
)

/** An edit of such a message adds only members. Those who have it keep it, also if they have left since. */
const asEditedMessage = Effect.fnUntraced(function*(deps: EditNeeds, post: Post, mentions: Wanted["mentions"]) {
  const added = mentions.filter((name) => !post.mentions.some(({ username }) => username.toLowerCase() === name))
  const [parent] = post.replyTo === null || added.length === 0 ? [] : yield* deps.hydration.posts([post.replyTo])
  if (parent?.group === undefined || !Audience.isPrivateGroup(audienceOf(parent))) return mentions
  const group = parent.group.row.id
  const kept = yield* Effect.filter(
    yield* peopleNamed(deps, mentions, post.mentions),
    ({ id }) => post.mentions.some((one) => one.id === id) ? Effect.succeed(true) : deps.groups.isMember(group, id)
  )
  return kept.map(({ username }) => username.toLowerCase())
})

/** Returns where an edit stores its mentions. An edit never changes the audience. */
export const ofEdit = Effect.fnUntraced(function*(
  deps: EditNeeds,
  me: Account,
  post: Post,
  edit: FormattedAddressing.Written & Pick<Wanted, "mentions">
): Effect.fn.Return<Pick<Placed, "mentions" | "parts">, ApiError | StoreError> {
  const audience = Audience.of(post)
  const addressed = yield* resolve(deps, me, Addressing.addedBy(namesOf(deps, edit), namesOf(deps, post)))
  yield* checkAudience(addressed, Groups.of(post) ?? undefined, audience)
  if (Audience.keepsMentionsApart(audience)) {
    return yield* privateMentions(deps, edit.mentions, Groups.linkedPeople(post))
  }
  const mentions = Audience.isMessage(audience) ? yield* asEditedMessage(deps, post, edit.mentions) : edit.mentions
  return { mentions, parts: {} }
})

/** Refuses a new time for a scheduled post that its group would refuse when the time comes. */
export const checkScheduled = ({ draft, group }: ScheduledPost): Effect.Effect<void, ApiError> => {
  if (Groups.of(draft) === null) return Effect.void
  if (group === undefined || group.isClosed) return Effect.fail(closed)
  return group.isMember ? Effect.void : Effect.fail(notMember(group.isBanned))
}

interface Fields {
  readonly status?: string | null
  readonly spoiler_text?: string | null
  readonly group_id?: bigint | "" | null
}

/**
 * A text that we handed back may be too long just by the group's name that we added. That name becomes `group_id`, so
 * that no stored text exceeds the limit.
 */
export const withRoomForName = <Given extends Fields>(
  deps: Needs,
  me: Account,
  given: Given
): Effect.Effect<Given, StoreError> => {
  const split = Addressing.splitHandle(given.status ?? "")
  if (
    split === undefined ||
    TextLength.fitsInPost(given.status ?? "", deps.settings.postCharactersMax, given.spoiler_text ?? "")
  ) return Effect.succeed(given)
  return Effect.map(
    deps.groups.addressed(me, [split.name]),
    ([group]) =>
      group === undefined || (Input.idOf(given.group_id) ?? group.id) !== group.id
        ? given
        : { ...given, status: split.rest, group_id: group.id }
  )
}
