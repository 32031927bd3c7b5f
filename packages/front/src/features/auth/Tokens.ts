/**
 * Finds the owner of a token, and caches it for a short time. The bus reports revocations and suspensions at once. While
 * the bus is unavailable, the cache is cleared every 2 s.
 */
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import * as Batcher from "@rookery/protocol/internal/Batcher"
import type { OAuthStore, TokenInUse } from "@rookery/store/internal/auth/OAuthStore"
import { StoreError } from "@rookery/store/internal/StoreError"
import { Effect, FiberSet, type Scope } from "effect"
import * as RefreshAhead from "../../cache/RefreshAhead.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { Grants } from "../apps/Grants.ts"
import type { Key } from "../apps/Keys.ts"
import type { Identity } from "./Identity.ts"
import * as Secrets from "./Secrets.ts"

interface Cached {
  readonly identity: Identity
  /** Start of the query that loaded it, by `performance.now()`. */
  readonly readAt: number
  /** When the entry expires, by `performance.now()`. */
  readonly until: number
}

export interface Tokens {
  /** Returns the identity if it is cached. */
  readonly peek: (token: string) => Identity | undefined
  /** Whether the token was valid when it was last loaded, however long ago. */
  readonly wasGood: (token: string) => boolean
  /** Returns undefined for an invalid token, or fails with an error that says what is wrong with it. */
  readonly resolve: (token: string) => Effect.Effect<Identity | undefined, ApiError | StoreError>
  /** Like `resolve`, for callers that store only the hash. */
  readonly resolveHash: (tokenHash: string) => Effect.Effect<Identity | undefined, StoreError>
  /** Returns the key, if the token has a valid server key that this front knows. */
  readonly serverKeyOf?: (token: string) => Key | undefined
  readonly grants?: Grants
  /** Also takes the id of a key. */
  readonly dropToken: (tokenHash: string) => void
  readonly dropAccount: (account: bigint) => void
  readonly clear: () => void
}

interface Store extends Pick<OAuthStore["Service"], "markUsed" | "tokens"> {
  /** Returns before the commit (TokenUses.ts). */
  readonly markUsedLater?: OAuthStore["Service"]["markUsed"]
}

/** `areReturning`: all of these tokens were in use within `returningMillis`. */
export type LoadMissing = (hashes: ReadonlyArray<string>, areReturning?: boolean) => ReturnType<Store["tokens"]>

/** For so long, a front keeps both the followees and the interactions of a person. */
const returningMillis = 120_000

/** Tokens in one query, and tokens that may wait. Many people who are not in the cache may connect at the same time. */
const tokensAtOnce = 256
const waitingMax = 16_384

/** The first use of so young a token is the end of a login. Its owner counts as active when the request returns. */
const loginMillis = 120_000

/** Records the use of tokens that have not been used today, in UTC. A failure does not matter. */
const markUsed = (oauth: Store, tokens: ReadonlyArray<TokenInUse>): Effect.Effect<void> => {
  const today = new Date().setUTCHours(0, 0, 0, 0)
  const unmarked = tokens.filter(({ account, usedAt }) => account !== null && (usedAt ?? 0) < today)
  if (unmarked.length === 0) return Effect.void
  const hashes = unmarked.map(({ tokenHash }) => tokenHash)
  const hasLogin = unmarked.some(({ createdAt }) => createdAt > Date.now() - loginMillis)
  return Effect.ignore(
    hasLogin || oauth.markUsedLater === undefined ? oauth.markUsed(hashes) : oauth.markUsedLater(hashes)
  )
}

/** Whether rate limits apply to an account. The settings can exempt accounts by lower-case username or by id. */
export type IsLimited = (id: bigint, username: string) => boolean

export const isLimitedUnless = (exempt: ReadonlyArray<string>): IsLimited => {
  const names = new Set(exempt.map((name) => name.toLowerCase()))
  // Ignore usernames that are numbers. Otherwise somebody could register the id of an exempt account as their name.
  return (id, username) => !names.has(String(id)) && (/^[0-9]+$/.test(username) || !names.has(username.toLowerCase()))
}

/** Loads tokens with their accounts, in the order of the hashes. */
const identities = (oauth: Store, isLimited: IsLimited) => (hashes: ReadonlyArray<string>) =>
  Effect.gen(function*() {
    const tokens = yield* oauth.tokens(hashes)
    yield* markUsed(oauth, tokens)
    const byHash = new Map(tokens.map((token) => [token.tokenHash, token]))
    return hashes.map((hash) => {
      const token = byHash.get(hash)
      return token && identityOf(token, isLimited)
    })
  })

type Query = (hashes: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<Identity | undefined>, StoreError>

/** Caches `entriesMax` identities by their `tokenHash`, for `millis` each. `query` reloads those that are in use. */
export const makeCached = (
  query: Query,
  entriesMax: number,
  millis: number,
  queryMissing: (hashes: ReadonlyArray<string>, areReturning: boolean) => ReturnType<Query> = (hashes) => query(hashes)
) =>
  Effect.gen(function*() {
    const cache = makeCache(entriesMax, millis)
    const load = cache.filledBy(query)
    const isReturning = (tokenHash: string): boolean =>
      (cache.current(tokenHash)?.readAt ?? Number.NEGATIVE_INFINITY) > performance.now() - returningMillis
    const loads = yield* Batcher.make<string, Identity | undefined, StoreError>({
      inFlightMax: 2,
      batchMax: tokensAtOnce,
      limit: {
        waitingMax,
        full: () => new StoreError({ operation: "tokens", cause: new Error("too many tokens wait") })
      },
      send: cache.filledBy((hashes) => queryMissing(hashes, hashes.every(isReturning)))
    })
    const fork = yield* FiberSet.makeRuntime()
    const refreshAhead = RefreshAhead.make<string>({
      millis,
      batchMax: tokensAtOnce,
      reload: (hashes) => fork(load(hashes))
    })

    const known = (tokenHash: string): Identity | undefined => {
      const entry = cache.current(tokenHash)
      if (entry === undefined) return undefined
      const now = performance.now()
      if (entry.until + cache.graceMillisOf(entry) <= now) return undefined
      refreshAhead(tokenHash, entry.until, now)
      return entry.identity
    }
    const resolveHash = (tokenHash: string) =>
      Effect.suspend(() => {
        const identity = known(tokenHash)
        return identity === undefined ? loads.request(tokenHash) : Effect.succeed(identity)
      })

    const { clear, dropAccount, dropToken, get } = cache
    return { known, get, resolveHash, dropToken, dropAccount, clear }
  })

/** Makes the cache of tokens. It holds `entriesMax` of them for `millis` each. `loadMissing` serves waiting requests. */
export const make = (
  oauth: Store,
  entriesMax: number,
  millis: number,
  isLimited: IsLimited = () => true,
  loadMissing: LoadMissing = (hashes) => oauth.tokens(hashes)
): Effect.Effect<Tokens, never, Scope.Scope> => {
  const missing = (hashes: ReadonlyArray<string>, areReturning: boolean) => {
    const tokens = () => loadMissing(hashes, areReturning)
    return identities({ ...oauth, markUsed: oauth.markUsed, tokens }, isLimited)(hashes)
  }
  return Effect.map(
    makeCached(identities(oauth, isLimited), entriesMax, millis, missing),
    ({ get, known, ...byHash }) => ({
      ...byHash,
      peek: (token) => known(Secrets.digest(token)),
      wasGood: (token) => get(Secrets.digest(token)) !== undefined,
      resolve: (token) => byHash.resolveHash(Secrets.digest(token))
    })
  )
}

/** Maximum number of changed accounts to remember. With more, the whole cache is cleared. */
const changesMax = 10_000

const makeCache = (entriesMax: number, millis: number) => {
  const cached = new Map<string, Cached>()
  /** Number of times that tokens were dropped. Results of a query that started before the last drop are not cached. */
  let drops = 0
  /**
   * Times of changes by account, the latest last. They stay as long as an older cache entry may be valid. A change does
   * not search all tokens, since any client can change its account at any time.
   */
  const changes = new Map<bigint, number>()
  /** Time of the latest change that was removed from `changes`. Older entries may be outdated. */
  let forgottenAt = Number.NEGATIVE_INFINITY
  /** Entries read before this time only show that their token was valid, which rate limits need to know. */
  let clearedAt = Number.NEGATIVE_INFINITY

  const clear = (): void => {
    clearedAt = performance.now()
    changes.clear()
  }
  const noteChange = (account: bigint): void => {
    const now = performance.now()
    for (const [other, at] of changes) {
      // Expired entries may still be used while Postgres is unavailable. Remember their changes until the map is full.
      if (at > now - millis - (changes.size < changesMax ? WithoutDatabase.graceMillisMax : 0)) break
      forgottenAt = at
      changes.delete(other)
    }
    if (changes.size >= changesMax) clear()
    changes.delete(account)
    changes.set(account, now)
  }
  const isOutdated = ({ identity: { account }, readAt }: Cached): boolean =>
    changes.size > 0 && account !== undefined && (changes.get(account.id) ?? 0) >= readAt

  const remember = (identity: Identity, readAt: number): void =>
    RecentKeys.put(cached, identity.tokenHash, { identity, readAt, until: readAt + millis }, entriesMax)

  /** Returns an entry, even an expired one, unless its account has changed since. */
  const get = (tokenHash: string): Cached | undefined => {
    const entry = cached.get(tokenHash)
    return entry === undefined || isOutdated(entry) ? undefined : entry
  }

  return {
    get,
    /** Like `get`, without entries from before the last `clear`. */
    current: (tokenHash: string): Cached | undefined => {
      const entry = get(tokenHash)
      return entry !== undefined && entry.readAt > clearedAt ? entry : undefined
    },
    /** How long the entry may be used after it has expired, in milliseconds. */
    graceMillisOf: ({ readAt }: Cached): number => readAt > forgottenAt ? WithoutDatabase.graceMillis() : 0,
    /** Wraps a query: caches the tokens that it finds, and removes those that it does not find. */
    filledBy: (query: Query) => (hashes: ReadonlyArray<string>) =>
      Effect.suspend(() => {
        const before = drops
        const readAt = performance.now()
        return Effect.map(query(hashes), (found) => {
          found.forEach((identity, i) => {
            if (identity === undefined) cached.delete(hashes[i]!)
            else if (before === drops) remember(identity, readAt)
          })
          return found
        })
      }),
    dropToken: (tokenHash: string): void => {
      drops++
      cached.delete(tokenHash)
    },
    dropAccount: noteChange,
    clear
  }
}

const identityOf = (
  { account: id, appId, owner, scopes, tokenHash }: TokenInUse,
  isLimited: IsLimited
): Identity | undefined => {
  const ofApp: Identity = {
    tokenHash,
    appId,
    scopes: new Set(scopes.split(" ")),
    account: undefined,
    suspended: false,
    waitsFor: undefined,
    isLimited: true
  }
  if (id === null) return ofApp
  if (owner === null) return undefined
  return {
    ...ofApp,
    account: { id, no: owner.no, shard: owner.shard },
    suspended: owner.isSuspended,
    waitsFor: owner.waitsFor ?? undefined,
    isLimited: isLimited(id, owner.username)
  }
}
