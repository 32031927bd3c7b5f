/** The part `groups` for programs of a release: 0.4 had an earlier form of it, and the others had none. */
import type { Group } from "@rookery/store/internal/groups/GroupStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Account } from "../../src/features/auth/Identity.ts"
import type { GroupLookup } from "../../src/features/groups/GroupLookup.ts"
import { forbidden } from "../../src/http/Errors.ts"

const refused = () => Effect.fail(forbidden("The program that serves this request has no groups"))

/** Finds no group and no member, so a private group stays closed. What would change or read a group is refused. */
const none: GroupLookup = {
  store: new Proxy({}, { get: () => refused }) as GroupLookup["store"],
  run: refused,
  find: () => Effect.undefined,
  addressed: () => Effect.succeed([]),
  isMember: () => Effect.succeed(false),
  created: Effect.void
}

/** 0.4 finds one name at a time, and no deleted group. */
interface Lookups extends Partial<Pick<GroupLookup, "addressed">> {
  readonly named?: (me: Account, username: string) => Effect.Effect<Group | undefined, StoreError>
}

interface HasGroups {
  readonly groups: object
}

export type WithReleasedGroups<Needs extends HasGroups> =
  & Omit<Needs, "groups">
  & { readonly groups?: (Omit<Needs["groups"], "addressed"> & Lookups) | undefined }

const addressedBy = ({ named = () => Effect.undefined }: Lookups): GroupLookup["addressed"] => (me, names) =>
  Effect.map(
    Effect.forEach(names, (name) => named(me, name)),
    (found) => found.flatMap((group, i) => group ? [{ ...group, username: names[i]!, isClosed: false }] : [])
  )

export const withGroups = <Needs extends HasGroups>(given: WithReleasedGroups<Needs>): Needs => {
  const { groups } = given
  if (groups?.addressed !== undefined) return given as Needs
  return { ...given, groups: groups === undefined ? none : { ...groups, addressed: addressedBy(groups) } } as Needs
}

/** Returns the function in a form that takes the `groups` of 0.4, or none. */
export const supplyGroups =
  <Needs extends HasGroups, Rest extends Array<unknown>, Result>(live: (needs: Needs, ...rest: Rest) => Result) =>
  (given: WithReleasedGroups<Needs>, ...rest: Rest): Result => live(withGroups<Needs>(given), ...rest)
