/**
 * Completes the follow graph with what only other datacenters store: the follows between their accounts. Nobody
 * announces changes of those, so their lists expire.
 */
import { facts } from "@rookery/domain/graph/FollowVisibility"
import { AccountId } from "@rookery/domain/ids/Ids"
import {
  factWords,
  graphListMax,
  GraphStore,
  type MostFollowed,
  type PeopleOf,
  type PopularAccount
} from "@rookery/store/graph/GraphStore"
import { Effect, Semaphore } from "effect"
import { followersAmong } from "./CommonFollows.ts"
import type { FollowLists } from "./FollowLists.ts"
import * as ListMemory from "./ListMemory.ts"
import * as RemoteFollowees from "./RemoteFollowees.ts"
import { intersectionWithUnsorted, union } from "./SortedNumbers.ts"

type Kind = "followees" | "followers"

/** Port. It leaves out accounts that hide their follows, and datacenters that do not answer. */
export interface FollowsElsewhere {
  /** Returns the latest `limit` follows of each remote account, without those that this datacenter stores. */
  readonly lists: (
    kind: Kind,
    accounts: ReadonlyArray<AccountId>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<PeopleOf>>
  /** Returns remote people whom the viewer follows, and who follow these accounts. An account may have several lists. */
  readonly familiar: (
    viewer: AccountId,
    accounts: ReadonlyArray<AccountId>
  ) => Effect.Effect<{ readonly lists: ReadonlyArray<PeopleOf>; readonly isWhole: boolean }>
  /** Returns the most followed accounts of each datacenter. Undefined if one is missing. */
  readonly popular: (limit: number) => Effect.Effect<ReadonlyArray<MostFollowed> | undefined>
}

/** Finding the most followed accounts reads all accounts. They rarely change, except on a new server. */
export const popularLife = { short: "30 seconds", full: "10 minutes" } as const

/** Maximum ids in one response, divided among its lists. A single list may thus be as long as a local list. */
export const idsPerAnswer = graphListMax
const listMin = 200
/** Lists that one read fetches, and reads that fetch at the same time. Others take what is in memory. */
const fetchedMax = 1_000
const fetchesMax = 16
const bytesMax = 8 * 1024 * 1024

/** A list in memory begins with its expiry time, in tenths of a second, and the limit that it was fetched with. */
const headerWords = 2
const tenths = (): number => Math.floor(performance.now() / 100)
/** A list's time to live in tenths of a second: from a second for a short list, up to a minute for a long one. */
const lifeOf = (list: Uint32Array): number => 10 + Math.min(590, Math.floor(list.length / 2))

const kinds: Readonly<Record<Kind, number>> = { followees: 0, followers: 1 }

const isShownRemote = (sum: number): boolean =>
  (sum & (facts.remote | facts.hidesFollows | facts.suspended)) === facts.remote

const makeRead = (local: FollowLists, store: GraphStore["Service"], elsewhere: FollowsElsewhere) => {
  const memory = ListMemory.make(bytesMax)
  const fetches = Semaphore.makeUnsafe(fetchesMax)
  const isCurrent = (kind: Kind, no: number, limit: number): boolean => {
    const entry = memory.get(kinds[kind], no)
    return entry !== undefined && entry[0]! > tenths() && (entry[1]! >= limit || entry.length - headerWords < listMin)
  }
  const fetch = (kind: Kind, nos: ReadonlyArray<number>, limit: number) => {
    const ask: RemoteFollowees.FolloweesElsewhere = (ids) =>
      Effect.map(elsewhere.lists(kind, ids, limit), (all) => all.map(({ id, people }) => ({ id, followees: people })))
    return Effect.map(RemoteFollowees.find(store, ask, nos), (found) => {
      for (const [no, list] of found) {
        memory.put(kinds[kind], no, Uint32Array.from([tenths() + lifeOf(list), limit, ...list]))
      }
    })
  }
  const whole = Effect.fnUntraced(function*(kind: Kind, nos: ReadonlyArray<number>) {
    const about = yield* local.facts(nos)
    const remote = new Set(nos.filter((_, i) => isShownRemote(about[i]!)))
    const limit = Math.max(listMin, Math.floor(idsPerAnswer / Math.max(1, remote.size)))
    const stale = [...remote].filter((no) => !isCurrent(kind, no, limit)).slice(0, fetchedMax)
    if (stale.length > 0) yield* fetches.withPermitsIfAvailable(1)(fetch(kind, stale, limit))
    return (yield* local.read(kind, nos)).map((list, i) => {
      const entry = remote.has(nos[i]!) ? memory.get(kinds[kind], nos[i]!) : undefined
      return entry === undefined ? list : union(list, entry.subarray(headerWords))
    })
  })
  const read: FollowLists["read"] = (kind, nos) =>
    kind === "followees" || kind === "followers" ? whole(kind, Array.from(nos)) : local.read(kind, nos)
  return read
}

/** Returns the lists with the follows of other datacenters. A read waits for their owners. */
export const complete = Effect.fnUntraced(function*(local: FollowLists, elsewhere: FollowsElsewhere) {
  const store = yield* GraphStore
  const lists: FollowLists = { ...local, read: makeRead(local, store, elsewhere) }
  // One request to each datacenter is exact, and cheaper than the lists of all followees.
  const familiar: FollowLists["familiar"] = Effect.fnUntraced(function*(viewer, followees, accounts) {
    const remote = accounts.length === 0 ? [] : yield* store.remoteAmong(accounts)
    if (remote.length === 0) return yield* followersAmong(local, followees, accounts)
    const [words] = yield* local.read("facts", [viewer])
    const id = (BigInt(words![factWords.idHigh] ?? 0) << 32n) | BigInt(words![factWords.idLow] ?? 0)
    const found = yield* elsewhere.familiar(AccountId.make(id), remote.map((one) => one.id))
    const numbered = yield* store.numbersOf([...new Set(found.lists.flatMap(({ people }) => people))])
    const numberOf = new Map([...numbered, ...remote].map((one) => [one.id, one.no]))
    const byAccount = Map.groupBy(found.lists, (one) => numberOf.get(one.id))
    return (yield* followersAmong(found.isWhole ? local : lists, followees, accounts)).map((here, i) => {
      const there = (byAccount.get(accounts[i]) ?? []).flatMap(({ people }) => people)
      const nos = Uint32Array.from(there.flatMap((person) => numberOf.get(person) ?? []))
      return union(here, intersectionWithUnsorted(followees, nos))
    })
  })
  const completed: FollowLists = { ...lists, familiar }
  return completed
})

/**
 * Returns the most followed accounts of all datacenters. If a datacenter does not respond, the result comes from the
 * local copies of the counters.
 */
export const popular = Effect.fnUntraced(
  function*(store: GraphStore["Service"], elsewhere: FollowsElsewhere, limit: number) {
    const others = yield* elsewhere.popular(limit)
    if (others === undefined) return yield* store.popular(limit)
    const all = [yield* store.ownPopular(limit), ...others]
    const follows = all.reduce((sum, one) => sum + one.follows, 0)
    const top = all.flatMap(({ accounts }) => accounts)
      .sort((a, b) => b.followers - a.followers || (a.id < b.id ? -1 : 1)).slice(0, limit)
    const numberOf = new Map((yield* store.numbersOf(top.map(({ id }) => id))).map(({ id, no }) => [id, no]))
    return top.flatMap(({ followers, id }): ReadonlyArray<PopularAccount> =>
      numberOf.has(id) ? [{ no: numberOf.get(id)!, share: followers / follows }] : []
    )
  }
)
