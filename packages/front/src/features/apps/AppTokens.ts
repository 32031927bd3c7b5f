/**
 * Adds server keys and signed tokens to the tokens that a front accepts. The key and the time are checked for each
 * request. The account comes from a cache like that of other tokens.
 */
import * as Apps from "@rookery/domain/apps/Apps"
import { type ActedFor, AppStore } from "@rookery/store/apps/AppStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, forbidden, unauthorized } from "../../http/Errors.ts"
import type { Identity } from "../auth/Identity.ts"
import * as Tokens from "../auth/Tokens.ts"
import { type Grant, make as makeGrants } from "./Grants.ts"
import * as KeyFormat from "./KeyFormat.ts"
import * as Keys from "./Keys.ts"
import * as NewAccounts from "./NewAccounts.ts"

type Needs = Omit<NewAccounts.Needs, "apps" | "ids"> & Pick<Deps, "tables">

export const notForStaff = forbidden("An app cannot act for a member of the staff")

const endOf = ({ claims, key }: Grant): number => Math.min(key.expiresAt, claims?.expiresAt ?? Infinity)

const cacheKeyOf = (key: Keys.Key, externalId: string): string => `${key.app.id}:${externalId}`

const split = (text: string): readonly [string, string] => {
  const colon = text.indexOf(":")
  return [text.slice(0, colon), text.slice(colon + 1)]
}

/** A failure must not fail the request. The day then counts only if the account is loaded again. */
const markActive =
  (apps: AppStore["Service"]) => (people: ReadonlyArray<ActedFor | undefined>): Effect.Effect<void> => {
    const ids = people.flatMap((person) => person?.isActiveToday === false && !person.isSuspended ? [person.id] : [])
    return ids.length === 0 ? Effect.void : Effect.ignore(apps.markActive(ids), { log: "Debug" })
  }

/** Loads the accounts for keys of the cache. Their identities allow nothing until a grant is added. */
const loadPeople = (apps: AppStore["Service"], isLimited: Tokens.IsLimited) => (cacheKeys: ReadonlyArray<string>) =>
  Effect.map(
    apps.actedFor(cacheKeys.map(split).map(([app, externalId]) => ({ app: BigInt(app), externalId })))
      .pipe(Effect.tap(markActive(apps))),
    (people) =>
      people.map((person, i): Identity | undefined =>
        person && {
          tokenHash: cacheKeys[i]!,
          appId: 0n,
          scopes: new Set(),
          account: { id: person.id, no: person.no, shard: person.shard },
          suspended: person.isSuspended,
          isLimited: isLimited(person.id, person.username)
        }
      )
  )

export const addTo = (
  others: Tokens.Tokens,
  deps: Needs,
  isLimited: Tokens.IsLimited
): Effect.Effect<Tokens.TokensAndKeys, never, AppStore | IdSource | Scope.Scope> =>
  Effect.gen(function*() {
    const { limits } = deps.settings
    const apps = yield* AppStore
    const keys = yield* Keys.make(apps, deps.tables)
    const grants = makeGrants(keys, deps.settings)
    const people = yield* Tokens.makeCached(loadPeople(apps, isLimited), limits.tokensCached, limits.tokenMillis)
    const newAccounts = NewAccounts.make({ ...deps, apps, ids: yield* IdSource })

    /** Every datacenter has copies of the keys, but a front that knows no others has only its own apps' accounts. */
    const isUsable = (grant: Grant): boolean =>
      (grant.key.app.isOwn || deps.registry.appCells !== undefined) && Date.now() < endOf(grant)

    const identityOf = (grant: Grant, person?: Identity): Identity => ({
      tokenHash: grant.externalId === undefined ? grant.key.id : `${grant.key.id}:${grant.externalId}`,
      appId: grant.key.app.client ?? 0n,
      scopes: (grant.claims ?? grant.key).scopes,
      account: person?.account,
      suspended: person?.suspended ?? false,
      isLimited: person?.isLimited ?? true,
      key: grant.key,
      hasEnded: () => Date.now() >= endOf(grant) || keys.peek(grant.key.id) === undefined
    })

    const personOf = Effect.fnUntraced(function*({ claims, key }: Grant, externalId: string) {
      if (!Apps.isExternalId(externalId)) {
        return yield* Effect.fail(unauthorized(`The id after the key ${Apps.externalIdRule}`))
      }
      const find = people.resolveHash(cacheKeyOf(key, externalId))
      const known = yield* find
      if (known !== undefined) return known
      const account = (yield* apps.accountsOf(key.app.id, [externalId])).get(externalId)
      if (account === null) return yield* Effect.fail(unauthorized("The account with this id was deleted"))
      if (account === undefined) {
        if (claims === undefined) return yield* Effect.fail(unauthorized("The app has no account with this id"))
        yield* newAccounts.withAnyName(key.app, externalId, claims)
      } else yield* NewAccounts.requireHere(deps, account)
      return (yield* find) ?? (yield* Effect.fail(notForStaff))
    })

    const resolve = Effect.fnUntraced(
      function*(token: string): Effect.fn.Return<Identity | undefined, ApiError | StoreError> {
        const grant = grants.peek(token) ?? (yield* grants.load(token))
        if (grant === undefined) return yield* others.resolve(token)
        if (grant.key.expiresAt <= Date.now()) return yield* Effect.fail(unauthorized("The key has expired"))
        if (!isUsable(grant)) return undefined
        return identityOf(grant, grant.externalId === undefined ? undefined : yield* personOf(grant, grant.externalId))
      }
    )

    const usable = (token: string): Grant | undefined => {
      const grant = grants.peek(token)
      return grant && isUsable(grant) ? grant : undefined
    }

    const peek = (token: string): Identity | undefined => {
      const grant = usable(token)
      if (grant?.externalId === undefined) return grant && identityOf(grant)
      const person = people.known(cacheKeyOf(grant.key, grant.externalId))
      return person && identityOf(grant, person)
    }

    /** For an open stream, which keeps the scopes and the end of its own token. */
    const resolveAgain = (tokenHash: string) => {
      const [keyId, externalId] = split(tokenHash)
      const key = keys.peek(keyId)
      return key === undefined ? Effect.succeed(undefined) : people.resolveHash(cacheKeyOf(key, externalId))
    }

    return {
      peek: (token) => KeyFormat.mayBeOfApp(token) ? peek(token) : others.peek(token),
      wasGood: (token) => KeyFormat.mayBeOfApp(token) ? usable(token) !== undefined : others.wasGood(token),
      resolve: (token) => KeyFormat.mayBeOfApp(token) ? resolve(token) : others.resolve(token),
      resolveHash: (tokenHash) => tokenHash.includes(":") ? resolveAgain(tokenHash) : others.resolveHash(tokenHash),
      serverKeyOf: (token) => {
        const key = grants.peek(token)?.key
        return key?.kind === "server" && key.expiresAt > Date.now() ? key : undefined
      },
      grants,
      dropToken: (tokenHash) => KeyFormat.isKeyId(tokenHash) ? keys.drop(tokenHash) : others.dropToken(tokenHash),
      dropAccount: (account) => [others, people].forEach((cache) => cache.dropAccount(account)),
      clear: () => [others, people].forEach((cache) => cache.clear())
    }
  })
