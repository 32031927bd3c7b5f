/** Identities by the hashes of their tokens, with an index by account. */
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import * as SideLoads from "../../cache/SideLoads.ts"
import type { Identity } from "./Identity.ts"

export interface Entry {
  readonly identity: Identity
  /** Start of the query that loaded it, by `performance.now()`. */
  readAt: number
  /** When the entry expires, unless it is renewed. */
  readonly until: number
  /** The UTC day of that query, in days since 1970. */
  readonly day: number
}

/** Loads identities in the order of the hashes. */
export type Query = (hashes: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<Identity | undefined>, StoreError>

export interface TokenCache {
  /** Returns even an invalidated entry. It shows that the token was valid, which rate limits need to know. */
  readonly get: (tokenHash: string) => Entry | undefined
  /** Returns an entry of any age, unless it was invalidated. */
  readonly current: (tokenHash: string) => Entry | undefined
  readonly hashes: () => Iterator<string>
  /** Wraps a query: caches the tokens that it finds, and removes those that it does not find. */
  readonly filledBy: (query: Query) => Query
  readonly dropToken: (tokenHash: string) => void
  readonly dropAccount: (account: bigint) => void
  readonly clear: () => void
}

export const today = (): number => Math.floor(Date.now() / 86_400_000)

/** Beyond `entriesMax`, the entry that was loaded first is evicted. */
export const make = (entriesMax: number, millis: number): TokenCache => {
  const entries = new Map<string, Entry>()
  /** Any client can change its account at any time, so a change must not search all tokens. */
  const byAccount = new Map<bigint, ReadonlyArray<Entry>>()
  /** Its keys are hashes and the ids of accounts. */
  const loads = SideLoads.make<string | bigint>()
  let clearedAt = Number.NEGATIVE_INFINITY

  const remove = (tokenHash: string): void => {
    const entry = entries.get(tokenHash)
    entries.delete(tokenHash)
    const account = entry?.identity.account?.id
    if (account === undefined) return
    const others = byAccount.get(account)!.filter((one) => one !== entry)
    if (others.length === 0) byAccount.delete(account)
    else byAccount.set(account, others)
  }
  const put = (entry: Entry): void => {
    const { account, tokenHash } = entry.identity
    remove(tokenHash)
    entries.set(tokenHash, entry)
    if (account !== undefined) byAccount.set(account.id, (byAccount.get(account.id) ?? []).concat(entry))
    if (entries.size > entriesMax) remove(entries.keys().next().value!)
  }

  return {
    get: (tokenHash) => entries.get(tokenHash),
    current: (tokenHash) => {
      const entry = entries.get(tokenHash)
      return entry !== undefined && entry.readAt > clearedAt ? entry : undefined
    },
    hashes: () => entries.keys(),
    filledBy: (query) => (hashes) =>
      loads.run((isCurrent) => {
        const [readAt, day] = [performance.now(), today()]
        return Effect.map(query(hashes), (found) => {
          found.forEach((identity, i) => {
            if (identity === undefined) return remove(hashes[i]!)
            const { account, tokenHash } = identity
            if (isCurrent(tokenHash) && (account === undefined || isCurrent(account.id))) {
              put({ identity, readAt, until: readAt + millis, day })
            }
          })
          return found
        })
      }),
    dropToken: (tokenHash) => {
      loads.invalidate(tokenHash)
      remove(tokenHash)
    },
    dropAccount: (account) => {
      loads.invalidate(account)
      for (const entry of byAccount.get(account) ?? []) entry.readAt = Number.NEGATIVE_INFINITY
    },
    clear: () => void (clearedAt = performance.now())
  }
}
