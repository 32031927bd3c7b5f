/** Asks the runners about the follow graph, and turns the answers into accounts that the viewer may see. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { People } from "@rookery/protocol/Relationships"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { GraphViewer } from "../../ActorCalls.ts"
import type { Deps } from "../../Deps.ts"
import * as Rules from "../../read/Rules.ts"
import * as ViewerContext from "../../read/ViewerContext.ts"
import type { Account } from "../auth/Identity.ts"

type Needs = Pick<Deps, "accounts" | "blocksAndMutes" | "calls">

const isHidden = (bits: number): boolean => ViewerContext.isBlocked(bits) || ViewerContext.isMuted(bits)

/**
 * Returns the viewer as runners need it. People with very many blocks have none here; {@link load} hides those accounts
 * later.
 */
export const viewerOf = (
  deps: Pick<Deps, "blocksAndMutes">,
  me: Account
): Effect.Effect<GraphViewer & { readonly tags: ReadonlyArray<string> }, StoreError> =>
  Effect.map(deps.blocksAndMutes.of(me, () => []), (bits) => {
    const hidden = Uint32Array.from([...bits].flatMap(([no, sum]) => isHidden(sum) ? [no] : []))
    const tags = [...bits.tags ?? []].filter((tag) => !Feeds.isTag(tag))
    return { id: me.id, no: me.no, hidden: new Uint8Array(hidden.buffer), tags }
  })

/**
 * Loads accounts by local number. Leaves out suspended people, those whom the viewer must not see, and those who hide
 * their follows. The runners do so too, but may learn a moment later that somebody changed this.
 */
export const load = (
  deps: Needs,
  me: Account,
  nos: ReadonlyArray<LocalNo>,
  mayHideFollows = false
): Effect.Effect<ReadonlyMap<number, AccountRow>, StoreError> =>
  nos.length === 0 ? Effect.succeed(new Map()) : Effect.gen(function*() {
    const rows = yield* deps.accounts.byNos([...new Set(nos)])
    const shown = rows.filter((row) =>
      row.disabledAt === null && (mayHideFollows || !row.hideCollections || row.id === me.id)
    )
    return new Map((yield* Rules.peopleFor(deps, me, shown, Rules.isListed)).map((row) => [row.no, row]))
  })

export interface FoundPeople {
  /** How many there are. `people` has only the first ones. */
  readonly count: number
  readonly people: ReadonlyArray<AccountRow>
}

/** Replaces numbers by accounts. People who are left out do not count. */
export const withAccounts = ({ count, people }: People, rows: ReadonlyMap<number, AccountRow>): FoundPeople => {
  const shown = people.flatMap((no) => rows.get(no) ?? [])
  return { count: count - people.length + shown.length, people: shown }
}

const nobody: FoundPeople = { count: 0, people: [] }

/** Returns the viewer's followees who follow each account, in the order of `ids`. */
export const familiarFollowers = (deps: Needs, me: Account, ids: ReadonlyArray<AccountId>, limit: number) =>
  Effect.gen(function*() {
    const others = (yield* deps.accounts.byIds(ids)).filter((row) => row.disabledAt === null && !row.hideCollections)
    if (others.length === 0) return ids.map(() => nobody)
    const found = yield* deps.calls.relationships.familiar(yield* viewerOf(deps, me), others.map(({ no }) => no), limit)
    const rows = yield* load(deps, me, found.flatMap(({ people }) => people))
    const byId = new Map(others.map(({ id }, i) => [id, withAccounts(found[i]!, rows)]))
    return ids.map((id) => byId.get(id) ?? nobody)
  })
