/** Judges each row of a list of people to invite. It changes nothing. */
import * as EmailAddress from "@rookery/domain/internal/accounts/EmailAddress"
import { keyOf } from "@rookery/domain/internal/accounts/EmailSpellings"
import * as Groups from "@rookery/domain/internal/groups/Groups"
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as Personal from "@rookery/domain/internal/signUp/PersonalInvitations"
import * as TextLength from "@rookery/domain/internal/text/TextLength"
import type { Invitation, InvitedGroup } from "@rookery/store/internal/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Array as Arrays, Effect, Schema, type Scope } from "effect"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"
import type { Deps } from "../../../Deps.ts"
import type { ApiError } from "../../../http/Errors.ts"
import * as Cells from "../Cells.ts"
import * as EmailForms from "../EmailForms.ts"
import type { Joining } from "../Joining.ts"

interface Needs extends Pick<Deps, "groups"> {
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
}

interface Inviter {
  readonly id: AccountId
  /** Whether their token lets them act in any group, as the staff may. */
  readonly mayUseAnyGroup: boolean
}

export type Check = (
  inviter: Inviter,
  people: ReadonlyArray<Personal.Person>
) => Effect.Effect<ReadonlyArray<Checked>, ApiError | StoreError>

const Addresses = Schema.Array(Schema.String)
const memberAddresses = { name: "member-addresses", isForSite: true, request: Addresses, answer: Addresses }
/** The longest addresses, in letters of three bytes, must fit into a question. */
const addressesPerQuestion = 80

const blockedAmong = Effect.fnUntraced(function*({ joining: { store } }: Needs, emails: ReadonlyArray<string>) {
  const hashes = new Set(yield* store.personal.blockedHashes(emails.map(EmailForms.canonicalHashOf)))
  const byHost = Map.groupBy(emails, (email) => EmailForms.domainsOf(email)[0])
  const blocked = new Set(emails.filter((email) => hashes.has(EmailForms.canonicalHashOf(email))))
  for (const ofHost of byHost.values()) {
    const block = yield* store.emailBlocks.ofDomains(EmailForms.domainsOf(ofHost[0]!))
    if (block?.allowsWithApproval === false) { for (const email of ofHost) blocked.add(email) }
  }
  return blocked
})

type GroupVerdict = Pick<Checked, "group" | "groups" | "problem">

/** Returns the function that finds the groups of one of the cells. */
const findGroups = Effect.fnUntraced(function*(deps: Needs, inviter: Inviter, cells: ReadonlyArray<string>) {
  const partsOf = (cell: string) =>
    cell.length > Personal.groupsTextMax ? undefined : [...new Set(Personal.groupNamesIn(cell))]
  // The name of a group may itself have a comma.
  const typed = [...new Set(cells)].flatMap((cell) => {
    const parts = partsOf(cell) ?? []
    return parts.length === 0 ? [] : [Personal.plainName(cell), ...parts.slice(0, Groups.perInvitationMax)]
  })
  const found = yield* deps.joining.store.personal.groupsNamed([...new Set(typed)])
  const byName = Map.groupBy(found, (group) => group.typed)
  const memberships = yield* deps.groups.store.memberships(inviter.id, [...new Set(found.map(({ id }) => id))])
  const moderated = new Set(
    memberships.filter(({ role }) => role !== null && Groups.isAtLeast(role, "moderator")).map(({ group }) => group)
  )
  return (cell: string): GroupVerdict => {
    const whole = Personal.plainName(cell)
    const names = byName.has(whole) ? [whole] : partsOf(cell)
    if (names === undefined || names.length > Groups.perInvitationMax) return { groups: [], problem: "too_many_groups" }
    const groups = new Map<AccountId, Checked["groups"][number]>()
    for (const name of names) {
      const [group, other] = byName.get(name) ?? []
      const refused = (problem: Personal.Problem): GroupVerdict => ({ groups: [], problem, group: name })
      if (group === undefined) return refused("unknown_group")
      if (other !== undefined) return refused("ambiguous_group")
      const isModerated = moderated.has(group.id)
      if (!isModerated && !inviter.mayUseAnyGroup) return refused("not_moderator")
      groups.set(group.id, { ...group, isModerated })
    }
    return { groups: [...groups.values()] }
  }
})

/** The check fails with 503 while a cell is unavailable, since its members would be invited. */
export const make = (deps: Needs): Effect.Effect<Check, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { personal } = deps.joining.store
    const ask = yield* (yield* ScatterGather).share(memberAddresses, personal.ofMembers)
    const membersAmong = Effect.fnUntraced(function*(emails: ReadonlyArray<string>) {
      const members = [...yield* personal.ofMembers(emails)]
      for (const some of Arrays.chunksOf(emails, addressesPerQuestion)) {
        const { answers, missing } = yield* ask.all(some, "site")
        if (missing[0] !== undefined) return yield* Cells.orUnavailable<never>(Effect.fail(missing[0].error))
        members.push(...answers.flatMap(({ answer }) => answer))
      }
      return new Set(members.map(keyOf))
    })
    return Effect.fnUntraced(function*(inviter, typed) {
      const people = typed.map((one) => ({ ...one, email: one.email.trim().toLowerCase() }))
      const emails = [...new Set(people.map(({ email }) => email).filter(EmailAddress.isPublic))]
      const members = yield* membersAmong(emails)
      const invited = new Map((yield* personal.toAddresses(emails)).map((one) => [keyOf(one.invitee!.email), one]))
      const blocked = yield* blockedAmong(deps, emails)
      const groupsOf = yield* findGroups(deps, inviter, people.map(({ groups }) => groups))
      const seen = new Set<string>()
      return people.map(({ email, groups, name }): Checked => {
        const row = { email, name: Personal.plainName(name), groups: [] }
        if (!EmailAddress.isPublic(email)) return { ...row, problem: "invalid_email" }
        const key = keyOf(email)
        if (seen.has(key)) return { ...row, problem: "duplicate" }
        seen.add(key)
        const invitation = invited.get(key)
        if (members.has(key) || invitation?.state === "used_up") return { ...row, problem: "member" }
        if (invitation !== undefined) {
          const named = groupsOf(groups)
          const hasOtherGroups = named.problem !== undefined ||
            named.groups.some(({ id }) => !invitation.groups.includes(id))
          return { ...row, problem: "invited", invitation, hasOtherGroups }
        }
        if (blocked.has(email)) return { ...row, problem: "blocked_email" }
        // The replacement character shows that a file was read with the wrong encoding.
        const isName = TextLength.fits(row.name, Personal.nameMax) && !row.name.includes("\uFFFD")
        return { ...row, ...isName ? groupsOf(groups) : { problem: "invalid_name" } }
      })
    })
  })
