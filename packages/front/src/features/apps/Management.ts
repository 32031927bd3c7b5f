/** What the owner does with apps and keys, by a route or by a command. Bad input fails with 422. */
import * as Apps from "@rookery/domain/apps/Apps"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { App, AppStore, Switches } from "@rookery/store/apps/AppStore"
import type { AuditInfo } from "@rookery/store/moderation/ModerationStore"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import { generateKeyPairSync } from "node:crypto"
import { invalid, unavailable, withCode } from "../../http/Errors.ts"
import * as Scopes from "../auth/Scopes.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as KeyFormat from "./KeyFormat.ts"

type Store = AppStore["Service"]

const refuse = (why: string) => Effect.fail(invalid(why))

export const addApp = Effect.fnUntraced(function*(store: Store, given: string, audit: AuditInfo) {
  const name = given.trim()
  if (name === "" || !TextLength.fits(name, Apps.nameMax) || /\p{Cc}/u.test(name)) {
    return yield* refuse(`The name must be one line of 1 to ${Apps.nameMax} characters`)
  }
  const app = yield* store.add(name, audit)
  if (app === "NameTaken") return yield* refuse("Another app has this name")
  return app === "TooMany" ? yield* refuse(`There can be at most ${Apps.appsMax} apps`) : app
})

/** Like `addApp`, with the option that spreads its accounts. */
export const addAppWith = Effect.fnUntraced(function*(store: Store, name: string, spreads: boolean, audit: AuditInfo) {
  const app = yield* addApp(store, name, audit)
  return spreads ? yield* store.setSpreads(app, true, audit) : app
})

const upgrading = withCode(
  unavailable("protect_fields can be turned on once the server's upgrade is finished", 60),
  "upgrading"
)

export const setSwitches = Effect.fnUntraced(
  function*(store: Store, levels: FeatureLevelStore["Service"], app: App, wanted: Switches, audit: AuditInfo) {
    const turnsOn = wanted.protect_fields === true
    if (turnsOn && !(yield* levels.allEverywhere("protectedFields"))) return yield* Effect.fail(upgrading)
    return yield* store.setSwitches(app, wanted, audit)
  }
)

export const removeApp = (store: Store, app: App, audit: AuditInfo) =>
  Effect.flatMap(
    store.remove(app, audit),
    (isRemoved) => isRemoved ? Effect.void : refuse("An app that has keys, accounts or groups cannot be removed")
  )

export interface KeyTerms {
  readonly kind: Apps.KeyKind
  readonly scopes?: string | undefined
  readonly days?: number | undefined
  readonly requestsPerMinute?: number | undefined
}

/** An app's accounts are never staff. */
export const isGrantable = (scope: string): boolean => !scope.startsWith("admin:")

const isWithin = (value: number | undefined, most: number): boolean =>
  value === undefined || (Number.isInteger(value) && value >= 1 && value <= most)

const mint = (kind: Apps.KeyKind, id: string): { readonly secret: string; readonly verifier: string } => {
  if (kind === "server") {
    const secret = KeyFormat.newServerKey(id)
    return { secret, verifier: Secrets.digest(secret) }
  }
  const { privateKey, publicKey } = generateKeyPairSync("ec", {
    namedCurve: "P-256",
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
    publicKeyEncoding: { type: "spki", format: "pem" }
  })
  return { secret: privateKey, verifier: publicKey }
}

/** Returns the key with its secret, which is not stored. */
export const createKey = Effect.fnUntraced(function*(store: Store, app: App, terms: KeyTerms, audit: AuditInfo) {
  const { days, kind, requestsPerMinute } = terms
  const scopes = Scopes.parse(terms.scopes ?? Apps.defaultScopes, Apps.moderateScope)
  if (!scopes?.length || !scopes.every(isGrantable)) {
    return yield* refuse(`Scopes must be like "read write:statuses". A key cannot have those of the staff`)
  }
  if (kind !== "server" && scopes.includes(Apps.moderateScope)) {
    return yield* refuse(`Only a server key can have the scope "${Apps.moderateScope}"`)
  }
  if (!isWithin(days, Apps.keyDaysMax)) return yield* refuse(`A key can expire after 1 to ${Apps.keyDaysMax} days`)
  if (!isWithin(requestsPerMinute, Apps.requestsPerMinuteMax)) {
    return yield* refuse(`A key's limit must be 1 to ${Apps.requestsPerMinuteMax} requests a minute`)
  }
  const id = KeyFormat.newKeyId(app.datacenter)
  const { secret, verifier } = mint(kind, id)
  const key = yield* store.addKey(app, {
    id,
    kind,
    verifier,
    scopes: scopes.join(" "),
    requestsPerMinute: requestsPerMinute ?? (kind === "server" ? Apps.serverRequestsPerMinute : null),
    expiresAt: days === undefined ? null : new Date(Date.now() + days * 86_400_000)
  }, audit)
  return key === undefined ? yield* refuse(`An app can have at most ${Apps.keysPerAppMax} keys`) : { key, secret }
})
