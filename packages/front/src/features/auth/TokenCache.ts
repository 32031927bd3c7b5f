/** Identities by the hashes of their tokens. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as IdIndex from "@rookery/domain/structures/IdIndex"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as CacheEntries from "../../cache/CacheEntries.ts"
import * as SideLoads from "../../cache/SideLoads.ts"
import type { Identity } from "./Identity.ts"
import * as PackedTokens from "./PackedTokens.ts"

export interface Entry {
  readonly identity: Identity
  /** Start of the query that loaded it, by `performance.now()`. */
  readonly readAt: number
  /** The number of invalidations before that query. */
  readonly generation: number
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

/** The memory that `entriesMax` stands for, in bytes for each entry. A packed entry takes about a third of it. */
const entryBytes = 600

/** So many tokens stay objects. At 100,000 daily users, these are the visitors of the last two minutes. */
const unpackedMax = 4_096

/**
 * Any client can change its account at any time, so a change must not search the tokens. It is recorded in a hash table
 * of this size instead. A collision only causes an extra load.
 */
const accountSlots = 1 << 18

const slotOf = (account: bigint): number =>
  IdIndex.hash(Snowflake.low(account), Snowflake.high(account)) & (accountSlots - 1)

/** Holds at least about `entriesMax` entries. `unpackedBytesMax` is that of CacheEntries.ts. */
export const make = (entriesMax: number, millis: number, unpackedBytesMax: number): TokenCache => {
  const entries = CacheEntries.make<string, Entry, PackedTokens.Packed<Entry>>({
    bytesMax: entriesMax * entryBytes,
    sizeOf: () => entryBytes - CacheEntries.entryBytes,
    ...entriesMax > 2 * unpackedMax && { packed: PackedTokens.packing<Entry>(unpackedMax / entriesMax) }
  }, unpackedBytesMax)
  const loads = SideLoads.make<string>()
  let generation = 0
  /** The generations that began with the last `clear`, and with the last change of each account. */
  let clearedIn = 0
  const changedIn = new Float64Array(accountSlots)

  const get = (tokenHash: string): Entry | undefined => {
    const entry = entries.read(tokenHash, 0)?.value
    return entry?.identity.tokenHash === tokenHash ? entry : undefined
  }
  const isCurrent = ({ generation: own, identity: { account } }: Entry): boolean =>
    own >= clearedIn && (account === undefined || own >= changedIn[slotOf(account.id)]!)

  return {
    get,
    current: (tokenHash) => {
      const entry = get(tokenHash)
      return entry !== undefined && isCurrent(entry) ? entry : undefined
    },
    hashes: entries.keys,
    filledBy: (query) => (hashes) =>
      loads.run((wasKept) => {
        const readAt = performance.now()
        const start = { readAt, generation, until: readAt + millis, day: today() }
        return Effect.map(query(hashes), (found) => {
          found.forEach((identity, i) => {
            if (identity === undefined) entries.delete(hashes[i]!)
            else if (wasKept(identity.tokenHash)) entries.set(identity.tokenHash, { ...start, identity }, Infinity)
          })
          return found
        })
      }),
    dropToken: (tokenHash) => {
      loads.invalidate(tokenHash)
      entries.delete(tokenHash)
    },
    dropAccount: (account) => void (changedIn[slotOf(account)] = ++generation),
    clear: () => void (clearedIn = ++generation)
  }
}
