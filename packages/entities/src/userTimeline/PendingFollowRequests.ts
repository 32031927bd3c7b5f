/** Accepts all pending follow requests of an account that is no longer locked. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { NotFound, Refused, Unavailable } from "@rookery/protocol/Errors"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"

/** Requests in one query. */
const pageMax = 100

export interface AcceptAllDeps {
  readonly accounts: AccountStore["Service"]
  readonly relations: RelationStore["Service"]
  readonly accept: (follower: AccountId) => Effect.Effect<void, NotFound | Refused | Unavailable>
}

/**
 * Accepts requests, newest first, until none is left or the account is locked again. It skips requests that were
 * answered meanwhile, limited accounts, and people who follow too many accounts. Any other error stops it, and the
 * outbox retries later.
 */
export const acceptAll = (
  account: AccountId,
  { accept, accounts, relations }: AcceptAllDeps,
  before?: bigint
): Effect.Effect<void, StoreError | Unavailable> =>
  Effect.gen(function*() {
    const [row] = yield* accounts.byIds([account])
    if (row === undefined || row.locked) return
    const page = yield* relations.list("follow_requests", account, { before, after: undefined, limit: pageMax })
    const asking = yield* accounts.byIds(page.accounts.map(({ id }) => id))
    const limited = new Set(asking.flatMap(({ id, limited }) => limited === true ? [id] : []))
    for (const { id } of page.accounts) {
      if (!limited.has(id)) yield* Effect.catchTag(accept(id), ["NotFound", "Refused"], () => Effect.void)
    }
    const last = page.accounts[pageMax - 1]
    if (last !== undefined) yield* acceptAll(account, { accept, accounts, relations }, last.cursor)
  })
