/** Judges each row of a list of people to invite. It changes nothing. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import { keyOf } from "@rookery/domain/accounts/EmailSpellings"
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Personal from "@rookery/domain/signUp/PersonalInvitations"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { Invitation, InvitedGroup } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { ApiError } from "../../../http/Errors.ts"
import * as EmailForms from "../EmailForms.ts"
import type { Joining } from "../Joining.ts"

export interface Needs extends Pick<Deps, "groups"> {
  readonly joining: Joining
}

export interface Checked {
  readonly email: string
  readonly name: string
  readonly groups: ReadonlyArray<InvitedGroup & { readonly isModerated: boolean }>
  readonly problem?: Personal.Problem
  /** The group that the problem is about, as it was typed. */
  readonly group?: string
  readonly invitation?: Invitation
  /** Whether the row names a group that the earlier invitation lacks. */
  readonly hasOtherGroups?: boolean
  /** Only if members are invited too. `groups` are then those to which this one can be. */
  readonly member?: { readonly id: AccountId; readonly username: string; readonly isRefused: boolean }
}

interface Inviter {
  readonly id: AccountId
  /** Whether their token lets them act in any group, as the staff may. */
  readonly mayUseAnyGroup: boolean
}

export interface List {
  readonly people: ReadonlyArray<Personal.Person>
  /** The usernames of groups for everybody. */
  readonly groups: ReadonlyArray<string>
  readonly invitesMembers: boolean
}

/** A personal invitation passes the block of a domain, so only those of single addresses count. */
const blockedAmong = Effect.fnUntraced(function*({ joining: { store } }: Needs, emails: ReadonlyArray<string>) {
  const hashes = new Set(yield* store.personal.blockedHashes(emails.map(EmailForms.canonicalHashOf)))
  return new Set(emails.filter((email) => hashes.has(EmailForms.canonicalHashOf(email))))
})

type GroupVerdict = Pick<Checked, "group" | "groups" | "problem">

const tooManyGroups: GroupVerdict = { groups: [], problem: "too_many_groups" }

/** Returns the function that finds the groups of a row from its cell. */
const findGroups = Effect.fnUntraced(function*(deps: Needs, inviter: Inviter, list: List) {
  const cells = list.people.map(({ groups }) => groups)
  const common = list.groups.map((username) => `@${username}`)
  const partsOf = (cell: string) =>
    cell.length > Personal.groupsTextMax ? undefined : [...new Set(Personal.groupNamesIn(cell))]
  // The name of a group may itself have a comma.
  const typed = [...new Set(cells)].flatMap((cell) => {
    const parts = partsOf(cell) ?? []
    return parts.length === 0 ? [] : [Personal.plainName(cell), ...parts.slice(0, Groups.perInvitationMax)]
  })
  const found = yield* deps.joining.store.personal.groupsNamed([...new Set([...common, ...typed])])
  const byName = Map.groupBy(found, (group) => group.typed)
  const memberships = yield* deps.groups.store.memberships(inviter.id, [...new Set(found.map(({ id }) => id))])
  const moderated = new Set(
    memberships.filter(({ role }) => role !== null && Groups.isAtLeast(role, "moderator")).map(({ group }) => group)
  )
  return (cell: string): GroupVerdict => {
    const whole = Personal.plainName(cell)
    const names = byName.has(whole) ? [whole] : partsOf(cell)
    if (names === undefined || names.length > Groups.perInvitationMax) return tooManyGroups
    const groups = new Map<AccountId, Checked["groups"][number]>()
    for (const name of [...common, ...names]) {
      const [group, other] = byName.get(name) ?? []
      const refused = (problem: Personal.Problem): GroupVerdict => ({ groups: [], problem, group: name })
      if (group === undefined) return refused("unknown_group")
      if (other !== undefined) return refused("ambiguous_group")
      const isModerated = moderated.has(group.id)
      if (!isModerated && !inviter.mayUseAnyGroup) return refused("not_moderator")
      groups.set(group.id, { ...group, isModerated })
    }
    return groups.size > Groups.perInvitationMax ? tooManyGroups : { groups: [...groups.values()] }
  }
})

/** Gives members their accounts, and leaves them the groups that they lack. `accountOf` overrides an address. */
const withMembers = Effect.fnUntraced(
  function*(
    deps: Needs,
    inviter: Inviter,
    checked: ReadonlyArray<Checked>,
    accountOf: (email: string) => string | null
  ) {
    const rows = checked.flatMap(({ email, groups, problem }, place) =>
      problem === "member" && groups.length > 0
        ? { place, email, account: accountOf(email), groups: groups.map(({ id }) => String(id)) }
        : []
    )
    const found = yield* deps.joining.memberLookup.accounts({ inviter: String(inviter.id), rows })
    const byPlace = new Map(found.map((member) => [member.place, member]))
    return checked.map((row, place): Checked => {
      const member = byPlace.get(place)
      if (member === undefined) return row.problem === "member" ? { ...row, groups: [] } : row
      const groups = row.groups.filter(({ id }) => member.groups.includes(String(id)))
      return { ...row, groups, member: { ...member, id: AccountId.make(BigInt(member.id)) } }
    })
  }
)

/** Fails with 503 while a cell is unavailable, since its members would be invited. */
export const check = (
  deps: Needs,
  inviter: Inviter,
  list: List
): Effect.Effect<ReadonlyArray<Checked>, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { personal } = deps.joining.store
    const people = list.people.map((one) => ({ ...one, email: one.email.trim().toLowerCase() }))
    const emails = [...new Set(people.map(({ email }) => email).filter(EmailAddress.isPublic))]
    const members = yield* deps.joining.memberLookup.provenAddresses(emails)
    const invited = new Map((yield* personal.toAddresses(emails)).map((one) => [keyOf(one.invitee!.email), one]))
    const blocked = yield* blockedAmong(deps, emails)
    const groupsOf = yield* findGroups(deps, inviter, list)
    const seen = new Set<string>()
    const rows = people.map(({ email, groups, name }): Checked => {
      const row = { email, name: Personal.plainName(name), groups: [] }
      if (!EmailAddress.isPublic(email)) return { ...row, problem: "invalid_email" }
      const key = keyOf(email)
      if (seen.has(key)) return { ...row, problem: "duplicate" }
      seen.add(key)
      const invitation = invited.get(key)
      if (members.has(key) || invitation?.state === "used_up") {
        return { ...row, problem: "member", ...list.invitesMembers && groupsOf(groups) }
      }
      if (invitation !== undefined) {
        const named = groupsOf(groups)
        const hasOtherGroups = named.problem !== undefined ||
          named.groups.some(({ id }) => !invitation.groups.includes(id))
        return { ...row, problem: "invited", invitation, hasOtherGroups }
      }
      if (blocked.has(email)) return { ...row, problem: "blocked_email" }
      // The replacement character shows a wrong encoding, and an escape a terminal's colours.
      const isName = TextLength.fits(row.name, Personal.nameMax) &&
        !["\uFFFD", "\x1B"].some((sign) => name.includes(sign))
      return { ...row, ...isName ? groupsOf(groups) : { problem: "invalid_name" } }
    })
    // Somebody may have signed up with their invitation and another address.
    const accountOf = (email: string): string | null =>
      members.has(keyOf(email)) ? null : String(invited.get(keyOf(email))!.acceptedBy)
    return list.invitesMembers ? yield* withMembers(deps, inviter, rows, accountOf) : rows
  })
