/** Decides into which group a new post goes, and what that makes of its visibility and its mentions. */
import * as Groups from "@rookery/domain/internal/groups/Groups"
import { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as Audience from "@rookery/domain/internal/posts/Audience"
import type * as Parts from "@rookery/domain/internal/posts/Parts"
import { isVisibleToAnyone, type Post, type Visibility } from "@rookery/domain/internal/posts/Post"
import type { Group } from "@rookery/store/internal/groups/GroupStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import { type ApiError, forbidden } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import { found } from "../RouteSteps.ts"

export interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly groups: Pick<Deps["groups"], "find" | "isMember" | "named">
}

export const parameters = { group_id: Input.MaybeId }

export interface Wanted {
  readonly groupId: bigint | undefined
  readonly text: string
  readonly visibility: Visibility
  /** Usernames in lower case. */
  readonly mentions: ReadonlyArray<string>
  readonly parent: Hydrated | undefined
  readonly quoted: Hydrated | undefined
}

export interface Placed extends Pick<Wanted, "mentions" | "visibility"> {
  readonly group: AccountId | undefined
  readonly parts: Parts.Changes
}

const peopleNamed = (deps: Pick<Needs, "accounts">, names: ReadonlyArray<string>) =>
  Effect.map(
    Effect.forEach(names, (name) => deps.accounts.byUsername(name), { concurrency: 4 }),
    (rows) => rows.flatMap((row) => row?.disabledAt === null ? [{ id: row.id, username: row.username }] : [])
  )

/** In a private group, mentions are a part. */
const privateMentions = (deps: Pick<Needs, "accounts">, names: ReadonlyArray<string>) =>
  Effect.map(peopleNamed(deps, names), (people) => ({
    mentions: [],
    parts: { groupMentions: people.length === 0 ? null : people }
  }))

/** The group that the request itself names. */
const namedGroup = Effect.fnUntraced(function*(deps: Needs, me: Account, { groupId, text }: Wanted) {
  const name = Groups.addressedName(text, hostOf(deps.settings.publicUrl))
  const addressed = name === undefined ? undefined : yield* deps.groups.named(me, name)
  if (groupId === undefined) return addressed
  return addressed === undefined || addressed.id === groupId
    ? yield* found(addressed ?? (yield* deps.groups.find(AccountId.make(groupId))))
    : yield* refuse("The text begins with the name of another group")
})

/** A message in answer to a private group's post is for fewer people than the group, and for nobody outside it. */
const asMessage = Effect.fnUntraced(function*(deps: Needs, group: AccountId, { mentions }: Wanted) {
  const members = yield* Effect.filter(yield* peopleNamed(deps, mentions), ({ id }) => deps.groups.isMember(group, id))
  return members.map(({ username }) => username.toLowerCase())
})

const inGroup = Effect.fnUntraced(
  function*(deps: Needs, me: Account, group: Pick<Group, "id" | "visibility">, wanted: Wanted) {
    if (!(yield* deps.groups.isMember(group.id, me.id))) {
      return yield* Effect.fail(forbidden("Only members can post in this group"))
    }
    if (group.visibility === "private") {
      const { mentions, parts } = yield* privateMentions(deps, wanted.mentions)
      return {
        group: group.id,
        visibility: Audience.storedInPrivateGroup,
        mentions,
        parts: { ...parts, group: group.id }
      }
    }
    return isVisibleToAnyone(wanted.visibility)
      ? { ...wanted, group: group.id, parts: { group: group.id } }
      : yield* refuse("Everybody can read this group, so its posts must be public or unlisted")
  }
)

/** A reply stays where its parent is, and the quote of a private group's post in that group. */
export const ofNew = Effect.fnUntraced(
  function*(deps: Needs, me: Account, wanted: Wanted): Effect.fn.Return<Placed, ApiError | StoreError> {
    const { mentions, parent, quoted, visibility } = wanted
    const named = yield* namedGroup(deps, me, wanted)
    const source = parent ??
      (quoted !== undefined && !Audience.isOpenToFollowers(audienceOf(quoted)) ? quoted : undefined)
    const inherited = source?.group?.row.id
    if (source !== undefined && named !== undefined && named.id !== inherited) {
      return yield* refuse(
        `A ${parent === undefined ? "quote of a private post" : "reply"} cannot go to another group than its original`
      )
    }
    if (named !== undefined) return yield* inGroup(deps, me, named, wanted)
    const outside = { group: undefined, visibility, mentions, parts: {} }
    if (source === undefined || inherited === undefined) return outside
    const isPrivate = Audience.isPrivateGroup(audienceOf(source))
    if (parent !== undefined && Audience.meansMessage(visibility)) {
      return isPrivate ? { ...outside, mentions: yield* asMessage(deps, inherited, wanted) } : outside
    }
    return yield* inGroup(deps, me, { id: inherited, visibility: isPrivate ? "private" : "public" }, wanted)
  }
)

/** Returns where an edit stores its mentions. A post never changes its group. */
export const ofEdit = (
  deps: Pick<Needs, "accounts">,
  post: Post,
  mentions: ReadonlyArray<string>
): Effect.Effect<Pick<Placed, "mentions" | "parts">, StoreError> =>
  Audience.isPrivateGroup(Audience.of(post)) ? privateMentions(deps, mentions) : Effect.succeed({ mentions, parts: {} })
