/** Finds the owner of a token, and caches it until the token or its account changes, or the UTC day ends. */
import * as Batcher from "@rookery/protocol/Batcher"
import type { OAuthStore, TokenInUse } from "@rookery/store/auth/OAuthStore"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, FiberSet, type Scope } from "effect"
import * as CacheEntries from "../../cache/CacheEntries.ts"
import * as Comparison from "../../cache/Comparison.ts"
import * as RefreshAhead from "../../cache/RefreshAhead.ts"
import * as Renewal from "../../cache/Renewal.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { Grants } from "../apps/Grants.ts"
import type { Key } from "../apps/Keys.ts"
import * as Quirks from "../phoneApps/Quirks.ts"
import type { Identity } from "./Identity.ts"
import * as Secrets from "./Secrets.ts"
import * as TokenCache from "./TokenCache.ts"

export interface Tokens {
  /** Returns the identity if it is cached. */
  readonly peek: (token: string) => Identity | undefined
  /** Whether the token was valid when it was last loaded, however long ago. */
  readonly wasGood: (token: string) => boolean
  /** Returns undefined for an invalid token, or fails with an error that says what is wrong with it. */
  readonly resolve: (token: string) => Effect.Effect<Identity | undefined, ApiError | StoreError>
  /** Like `resolve`, for callers that store only the hash. */
  readonly resolveHash: (tokenHash: string) => Effect.Effect<Identity | undefined, StoreError>
  /** Also takes the id of a key. */
  readonly dropToken: (tokenHash: string) => void
  readonly dropAccount: (account: bigint) => void
  readonly clear: () => void
}

/** Also knows the keys of apps (AppTokens.ts). */
export interface TokensAndKeys extends Tokens {
  /** Returns the key, if the token has a valid server key that this front knows. */
  readonly serverKeyOf: (token: string) => Key | undefined
  readonly grants: Grants
}

interface Store extends Pick<OAuthStore["Service"], "markUsed" | "tokens"> {
  /** Returns before the commit (TokenUses.ts). */
  readonly markUsedLater: OAuthStore["Service"]["markUsed"]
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
    hasLogin ? oauth.markUsed(hashes) : oauth.markUsedLater(hashes)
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

type Query = TokenCache.Query

/** Caches `entriesMax` identities by their `tokenHash`, with a lifetime of `millis`. `query` serves reloads and the audit. */
export const makeCached = (
  query: Query,
  entriesMax: number,
  millis: number,
  queryMissing: (hashes: ReadonlyArray<string>, areReturning: boolean) => ReturnType<Query> = (hashes) => query(hashes)
) =>
  Effect.gen(function*() {
    const cache = TokenCache.make(entriesMax, millis, yield* CacheEntries.UnpackedBytesMax)
    const renewal = yield* Renewal.Current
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

    // The first load of each day records that the token's owner is active.
    const isRenewed = ({ day }: TokenCache.Entry): boolean => renewal !== undefined && day === TokenCache.today()
    renewal?.caches.push(Comparison.make<string, Identity>({
      name: "tokens",
      keys: cache.hashes,
      peek: (tokenHash) => {
        const entry = cache.current(tokenHash)
        return entry && isRenewed(entry) ? entry.identity : undefined
      },
      versionOf: (tokenHash) => cache.current(tokenHash)?.readAt,
      load: (hashes) =>
        Effect.map(query(hashes), (all) => new Map(all.flatMap((one) => one ? [[one.tokenHash, one]] : []))),
      batchMax: tokensAtOnce,
      drop: cache.dropToken,
      describe: ({ account, appId }) => String(account?.id ?? appId)
    }))

    const known = (tokenHash: string): Identity | undefined => {
      const entry = cache.current(tokenHash)
      if (entry === undefined) return undefined
      const now = performance.now()
      const renewedAt = isRenewed(entry) || WithoutDatabase.isActive() ? renewal?.renewedAt : undefined
      const until = renewedAt === undefined ? entry.until : Math.max(entry.until, renewedAt + millis)
      if (until + WithoutDatabase.graceMillis() <= now) return undefined
      refreshAhead(tokenHash, until, now)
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
    return identities({ ...oauth, tokens }, isLimited)(hashes)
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

const identityOf = (
  { account: id, appId, isWebApp, owner, redirectUris, scopes, tokenHash }: TokenInUse,
  isLimited: IsLimited
): Identity | undefined => {
  const ofApp: Identity = {
    tokenHash,
    appId,
    isWebApp,
    quirks: Quirks.ofApp(redirectUris ?? []),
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
