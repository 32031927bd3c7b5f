/**
 * Sets the members and roles of an app's group, in the group's datacenter. It changes only what differs, so a request
 * that has failed halfway is finished by its repetition.
 */
import * as Apps from "@rookery/domain/apps/Apps"
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { App, AppStore } from "@rookery/store/apps/AppStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Lists, Effect, Schema, type Scope } from "effect"
import { Propagation } from "../../../datacenters/Propagation.ts"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"
import * as Waiting from "../../../datacenters/Waiting.ts"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, invalid, unavailable } from "../../../http/Errors.ts"
import * as AccountLinks from "../AccountLinks.ts"
import * as NewAccounts from "../NewAccounts.ts"

export interface Needs extends Pick<Deps, "blocksAndMutes" | "calls" | "groups" | "hydration" | "registry"> {
  readonly apps: AppStore["Service"]
}

export const reasons = ["unknown", "banned", "blocked", "suspended", "staff", "too_many_follows"] as const
type Reason = (typeof reasons)[number]

/** Roles by the app's ids of people. `none` removes a member. */
export type Wanted = ReadonlyMap<string, Groups.GroupRole | "none">

type Roles = ReadonlyMap<AccountId, Groups.GroupRole | "none">

export type Skipped = ReadonlyArray<{ readonly external_id: string; readonly reason: Reason }>

type Result<A> = Effect.Effect<A, ApiError | StoreError>

/** With `isWhole`, the app's other accounts leave the group. */
export type SetMembers = (app: App, group: AccountId, wanted: Wanted, isWhole: boolean) => Result<Skipped>

const Refusals = Schema.Array(Schema.Tuple([AccountId, Schema.Literals(reasons)]))
type Refusals = typeof Refusals.Type

/** Only a person's own datacenter writes their follows. */
const joining = {
  name: "app-group-join",
  isWrite: true,
  request: Schema.Struct({ group: AccountId, people: Schema.Array(AccountId) }),
  answer: Refusals,
  millis: 15_000
}

/** Each person takes a database connection for a moment, which other requests need too. */
const few = { concurrency: 4 }
const joiningAtOnce = 50

/** The most members among whom a whole list looks for people to remove. */
const comparedMax = 2 * Apps.membersAtOnce

const tooLarge = invalid(
  `Validation failed: The group has more than ${comparedMax} members. Name those to change in PATCH …/members`
)
const unfinished = unavailable("Not all members could be set yet. Repeat the request", 1)

/** Waits until a row has arrived from another datacenter. Fails with 503 after about three seconds. */
const awaitArrival = (hasArrived: Effect.Effect<boolean, StoreError>): Result<void> =>
  Effect.flatMap(
    Effect.repeat(Waiting.until(hasArrived), { until: (has): boolean => has, times: 2 }),
    (has) => has ? Effect.void : Effect.fail(unfinished)
  )

const reasonsByCode: Readonly<Record<string, Reason>> = {
  person_banned: "banned",
  cannot_invite: "blocked",
  cannot_follow: "blocked",
  cannot_appoint: "suspended",
  too_many_follows: "too_many_follows"
}

/** Runs a step for each person, and returns those for whom it was refused. */
const refusalsOf = (people: ReadonlyArray<AccountId>, step: (id: AccountId) => Result<unknown>): Result<Refusals> =>
  Effect.map(
    Effect.forEach(people, (id) =>
      Effect.catchTag(Effect.as(step(id), []), "ApiError", (error) => {
        const reason = reasonsByCode[error.code ?? ""]
        return reason === undefined ? Effect.fail(error) : Effect.succeed([[id, reason] as const])
      }), few),
    (refusals) => refusals.flat()
  )

export const make = Effect.fnUntraced(function*(deps: Needs): Effect.fn.Return<SetMembers, never, Scope.Scope> {
  const { apps, groups } = deps
  const propagation = yield* Propagation

  const joinHere = Effect.fnUntraced(function*({ group, people }: typeof joining.request.Type) {
    yield* awaitArrival(Effect.map(groups.find(group), (found) => found !== undefined))
    const refusals = yield* refusalsOf(people, (id) => deps.calls.setFollow(id, group, true))
    const joined = people.filter((id) => !refusals.some(([refused]) => refused === id))
    // Until the group's datacenter has admitted them, their follows are requests here.
    yield* awaitArrival(Effect.map(groups.store.membersAmong(group, joined), ({ length }) => length === joined.length))
    for (const id of joined) deps.blocksAndMutes.drop(id)
    return refusals
  })
  const others = yield* (yield* ScatterGather).share(joining, joinHere)

  /** An invitation without an inviter notifies nobody, and the follow uses it up. */
  const add = Effect.fnUntraced(function*(group: AccountId, people: ReadonlyArray<AccountId>) {
    const early = yield* refusalsOf(people, (account) => groups.run(group, { _tag: "Act", action: "invite", account }))
    const invited = people.filter((id) => !early.some(([refused]) => refused === id))
    const here = yield* joinHere({ group, people: invited.filter((id) => NewAccounts.isHere(deps, id)) })
    const { answers } = yield* others.owners(invited, (people) => ({ group, people }))
    const late = [...here, ...answers.flatMap(({ answer }) => answer)]
    for (const [account] of late) yield* groups.run(group, { _tag: "Act", action: "uninvite", account })
    return [...early, ...late]
  })

  /** Removes people and lowers roles. It needs no other datacenter, so that a silent one leaves nobody their rights. */
  const takeAway = Effect.fnUntraced(function*(group: AccountId, roles: Roles) {
    const people = (yield* apps.candidates(group, [...roles.keys()]))
      .filter(({ hasArrived, obstacle }) => hasArrived && obstacle !== "unknown")
    const leaving = people.flatMap(({ id }) => roles.get(id) === "none" ? [id] : [])
    yield* Effect.forEach(leaving, (account) => groups.run(group, { _tag: "Act", action: "remove", account }), few)
    for (const { id, obstacle, role: present } of people) {
      const role = roles.get(id)!
      if (present === null || role === "none" || Groups.isAtLeast(role, present)) continue
      // Somebody who cannot act, such as a suspended owner, cannot become a moderator.
      yield* groups.run(group, { _tag: "SetRole", account: id, role: obstacle === null ? role : "member" })
    }
    yield* Effect.forEach(leaving, (account) => propagation.relation(group, account), { concurrency: joiningAtOnce })
  })

  return Effect.fnUntraced(function*(app, group, wanted, isWhole) {
    const rolesBy = (links: ReadonlyMap<string, AccountId | null>): Roles =>
      new Map([...links].flatMap(([name, id]) => id === null ? [] : [[id, wanted.get(name)!] as const]))
    // Read before the links, so that a link that arrives in between does not make a wanted member look unwanted.
    const present = isWhole ? yield* apps.ownMembers(app.id, group, comparedMax) : []
    if (present === undefined) return yield* Effect.fail(tooLarge)
    const known = rolesBy(yield* apps.accountsOf(app.id, [...wanted.keys()]))
    yield* takeAway(group, new Map([...present.map((id) => [id, "none"] as const), ...known]))

    const links = yield* AccountLinks.find(deps, app, [...wanted.keys()])
    const roles = rolesBy(links)
    yield* takeAway(group, new Map([...roles].filter(([id]) => !known.has(id))))
    const staying = [...roles.keys()].filter((id) => roles.get(id) !== "none")
    const candidates = apps.candidates(group, staying)
    yield* awaitArrival(Effect.map(candidates, (all) => all.every(({ hasArrived }) => hasArrived)))
    const outside = (yield* candidates).filter(({ role }) => role === null)
    const refusals = new Map(outside.flatMap(({ id, obstacle }) => obstacle ? [[id, obstacle as Reason] as const] : []))
    for (const some of Lists.chunksOf(outside.filter(({ id }) => !refusals.has(id)), joiningAtOnce)) {
      for (const [id, reason] of yield* add(group, some.map(({ id }) => id))) refusals.set(id, reason)
    }

    const differing = (yield* candidates).filter(({ id, role }) => role !== roles.get(id) && !refusals.has(id))
    const appoint = (account: AccountId) =>
      groups.run(group, { _tag: "SetRole", account, role: roles.get(account) as Groups.GroupRole })
    const members = differing.flatMap(({ id, role }) => role === null ? [] : [id])
    for (const [id, reason] of yield* refusalsOf(members, appoint)) refusals.set(id, reason)
    deps.hydration.dropAccount(group)
    if (members.length < differing.length) return yield* Effect.fail(unfinished)

    return [...wanted].flatMap(([name, role]) => {
      const id = links.get(name)
      const reason = id ? refusals.get(id) : "unknown"
      return reason === undefined || role === "none" ? [] : [{ external_id: name, reason }]
    })
  })
})
