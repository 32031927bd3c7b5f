/** Pages of people with cursors, such as followers. Hidden people take no place in them (I7). */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import type { Request } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { accountList, addressOf } from "../RouteSteps.ts"

/** Reads after the first, and the rows of each. The database skips suspended people, so these are for blocks, mutes and hidden follows. */
const refillsMax = 16
const refillLimit = 100

interface List<E> {
  /** Whose blocks and mutes apply. */
  readonly viewer: Account | undefined
  /** Set if the list reveals follows in which the reader has no part. People who hide their follows are then left out. */
  readonly outsider?: { readonly id: AccountId | undefined } | undefined
  readonly query: CursorQuery
  /** Newest first. Returns fewer than `limit` only at the end of the list. */
  readonly read: (
    query: CursorQuery
  ) => Effect.Effect<ReadonlyArray<{ readonly id: AccountId; readonly cursor: bigint }>, E>
}

export type Readers = Pick<List<never>, "outsider" | "viewer">

type Entity = Effect.Success<ReturnType<typeof accountList>>[number]

/**
 * People find themselves, and the staff finds everybody. A person whose profile has not arrived from another datacenter is
 * left out, since it may arrive before the page is rendered.
 */
const withoutHiddenFollows = (
  deps: Pick<Deps, "accounts">,
  ids: ReadonlyArray<AccountId>,
  reader: AccountId | undefined
) =>
  Effect.map(deps.accounts.byIds(reader === undefined || ids.includes(reader) ? ids : [reader, ...ids]), (rows) => {
    if (rows.some((row) => row.id === reader && Roles.of(row) !== "none")) return ids
    const shown = new Set(rows.filter((row) => row.id === reader || !row.hideCollections).map(({ id }) => id))
    return ids.filter((id) => shown.has(id))
  })

/** Returns the accounts and the `Link` header. If the refills run out, the link leads on from the last row read. */
export const page = Effect.fnUntraced(function*<E>(
  deps: Pick<Deps, "accounts" | "blocksAndMutes" | "settings">,
  request: Request,
  { outsider, query, read, viewer }: List<E>
) {
  /** Converts between newest first and the order of reading. */
  const turned = <A>(items: ReadonlyArray<A>) => query.upwards === true ? items.toReversed() : items
  const found: Array<{ readonly cursor: bigint; readonly account?: Entity }> = []
  let bounds: CursorQuery = { ...query, withoutSuspended: true }
  for (let refills = 0; refills <= refillsMax; refills++) {
    const rows = turned(yield* read(bounds))
    const cursors = new Map(rows.map(({ cursor, id }) => [String(id), cursor]))
    const ids = rows.map(({ id }) => id)
    const shown = outsider === undefined ? ids : yield* withoutHiddenFollows(deps, ids, outsider.id)
    const accounts = yield* accountList(deps, shown, viewer)
    for (const account of accounts) found.push({ account, cursor: cursors.get(account.id)! })
    if (rows.length < bounds.limit || found.length >= query.limit) break
    const { cursor } = rows.at(-1)!
    if (refills === refillsMax) found.push({ cursor })
    bounds = { ...bounds, limit: refillLimit, ...query.upwards === true ? { after: cursor } : { before: cursor } }
  }
  const entries = turned(found.slice(0, query.limit))
  return {
    accounts: entries.flatMap(({ account }) => account ?? []),
    link: LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(entries))
  }
})
