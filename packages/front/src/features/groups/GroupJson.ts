/** Renders groups: their account, with what only groups have, and what the viewer is to them. */
import type { Group, Membership, Unread } from "@rookery/store/groups/GroupStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import type { Account } from "../auth/Identity.ts"
import { found } from "../RouteSteps.ts"
import * as UnreadPosts from "./UnreadPosts.ts"

export type Needs = Pick<Deps, "accounts" | "groups" | "reader" | "settings">

const membershipOf = ({ inHome, isStandIn, notifies, role, state }: Membership, unread: Unread | undefined) => ({
  state,
  role,
  stand_in: isStandIn || undefined,
  home: inHome,
  notify: notifies,
  unread_count: unread?.count ?? 0,
  last_read_id: unread?.lastReadId?.toString() ?? null,
  last_status_id: unread?.newestId?.toString() ?? null,
  important_status_ids: unread?.important?.length ? unread.important.map(String) : undefined
})

/** Returns the groups in order, without those whose account is missing. */
export const entities = (deps: Needs, viewer: Account | undefined, groups: ReadonlyArray<Group>) =>
  Effect.gen(function*() {
    if (groups.length === 0) return []
    const ids = groups.map(({ id }) => id)
    const rows = new Map((yield* deps.accounts.byIds(ids)).map((row) => [row.id, row]))
    const own = viewer === undefined ? [] : yield* deps.groups.store.memberships(viewer.id, ids)
    const isInAny = viewer !== undefined && own.some(({ state }) => state === "member")
    const unread = new Map(
      (isInAny ? yield* UnreadPosts.of(deps, viewer, ids) : []).map((one) => [one.group, one])
    )
    const memberships = new Map(own.map((one) => [one.group, membershipOf(one, unread.get(one.group))]))
    return groups.flatMap(({ id, joining, posting = "members", rules, visibility }) => {
      const row = rows.get(id)
      return row === undefined ? [] : {
        ...AccountJson.entity(row, deps.settings),
        visibility,
        joining,
        posting,
        rules: row.disabledAt === null ? rules : "",
        note_source: row.disabledAt === null ? row.note : "",
        membership: memberships.get(id) ?? null
      }
    })
  })

export const answer = (
  deps: Needs,
  viewer: Account | undefined,
  group: Group
) => Effect.flatMap(entities(deps, viewer, [group]), ([entity]) => Effect.map(found(entity), Answer.json))

/** The accounts of the groups that notifications are about, by the ids of their events. */
export const ofEvents = Effect.fnUntraced(function*(deps: Needs, ids: ReadonlyArray<bigint>) {
  const events = yield* deps.groups.store.ofEvents(ids)
  const rows = yield* deps.accounts.byIds([...new Set(events.map(({ group }) => group))])
  const groups = new Map(rows.map((row) => [row.id, AccountJson.entity(row, deps.settings)]))
  return new Map(events.flatMap(({ group, id }) => groups.has(group) ? [[id, groups.get(group)!] as const] : []))
})
