/** Finds out which of the accounts that somebody follows are online. Only an account's own datacenter knows. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as WordCodec from "@rookery/protocol/WordCodec"
import type { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { Availability } from "../../datacenters/Availability.ts"
import { Cells } from "../../datacenters/Cells.ts"
import { AccountIds } from "../../datacenters/Pages.ts"
import * as PartialAnswers from "../../datacenters/PartialAnswers.ts"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"

export interface Needs extends Pick<Deps, "calls" | "overload"> {
  readonly notificationPolicies: NotificationPolicyStore["Service"]
}

/** Returns the viewer's online followees, the latest followed first. */
export type Online = (viewer: AccountId) => Effect.Effect<ReadonlyArray<AccountId>, ApiError | StoreError>

/** Maximum number of followed accounts to check, latest followed first. */
const peopleMax = 2_000
/** Maximum number of concurrent requests to shards. */
const shardsAtOnce = 16

type Person = { readonly id: AccountId; readonly no: number; readonly shard: number }

/** An overloaded front shows nobody as online. */
const followeesOf = (deps: Needs, viewer: AccountId): Effect.Effect<ReadonlyArray<Person>, StoreError> =>
  deps.overload.isSaving() ? Effect.succeed([]) : deps.notificationPolicies.followeesShowingPresence(viewer, peopleMax)

/** Asks each shard once. If a shard does not answer, the whole request fails, because "offline" would be a guess. */
const connected = (deps: Needs, people: ReadonlyArray<Person>): Effect.Effect<ReadonlyArray<AccountId>, ApiError> => {
  const shards = Map.groupBy(people, (person) => person.shard)
  const ask = ([shard, members]: readonly [number, ReadonlyArray<Person>]) => {
    const nos = Uint32Array.from(members, (member) => member.no)
    return Effect.map(deps.calls.online(shard, new Uint8Array(nos.buffer)), (answer) => WordCodec.words(answer))
  }
  return Effect.map(Effect.forEach(shards, ask, { concurrency: shardsAtOnce }), (lists) => {
    const found = new Set(lists.flatMap((list) => [...list]))
    return people.filter(({ no }) => found.has(no)).map(({ id }) => id)
  })
}

/** Only the accounts of this datacenter. */
export const here = (deps: Needs): Online => (viewer) =>
  Effect.flatMap(followeesOf(deps, viewer), (people) => connected(deps, people))

const question = { name: "presence", request: AccountId, answer: AccountIds }

/** Asks the followees' datacenters, which alone know who hides presence or mutes the viewer. */
export const everywhere = Effect.fnUntraced(function*(deps: Needs) {
  const ask = yield* (yield* ScatterGather).share(question, here(deps))
  const [availability, cells] = [yield* Availability, yield* Cells]
  const online: Online = Effect.fnUntraced(function*(viewer) {
    const people = yield* followeesOf(deps, viewer)
    const ids = people.map(({ id }) => id)
    // `ask` skips only fronts that have an outage. To answer this question, a front needs its runners too.
    const down = availability.namesOfDown()
    const reachable = ids.filter((id) => !down.includes(cells.ownerOf(id)))
    if (reachable.length < ids.length) yield* PartialAnswers.note
    const [own, { answers }] = yield* Effect.all([connected(deps, people), ask.owners(reachable, () => viewer)], {
      concurrency: 2
    })
    const found = new Set([...own, ...answers.flatMap(({ answer }) => answer)])
    return ids.filter((id) => found.has(id))
  })
  return online
})
