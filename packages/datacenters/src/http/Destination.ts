/**
 * Finds the datacenter that must answer a request. It is the one that stores the request's token or other secret
 * (SecretOwner.ts). For a log-in, it is the one that owns the account.
 */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Media from "@rookery/domain/media/Media"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import { Unreachable } from "@rookery/front/datacenters/Unreachable"
import * as AuthorizePages from "@rookery/front/features/auth/AuthorizePages"
import * as SetupLink from "@rookery/front/features/instance/SetupLink"
import { logInPath } from "@rookery/front/features/logIn/AccountPages"
import * as BrowserSession from "@rookery/front/features/logIn/BrowserSession"
import * as ResetLink from "@rookery/front/features/logIn/passwords/ResetLink"
import * as LogInPaths from "@rookery/front/features/logIn/Paths"
import * as RenewalCookies from "@rookery/front/features/logIn/renewal/RenewalCookies"
import { tokenPath } from "@rookery/front/features/logIn/WebLogInRoutes"
import * as UnsubscribeLink from "@rookery/front/features/mail/activity/UnsubscribeLink"
import * as MediaJson from "@rookery/front/features/media/MediaJson"
import * as EvidenceLinks from "@rookery/front/features/moderation/reports/EvidenceLinks"
import * as UnsubscribeUrl from "@rookery/front/features/push/UnsubscribeUrl"
import * as StatusLink from "@rookery/front/features/signUp/StatusLink"
import { downloadPath } from "@rookery/front/features/transfer/DownloadRoutes"
import { tokenOf } from "@rookery/front/http/Authorize"
import type { ApiError } from "@rookery/front/http/Errors"
import * as Fields from "@rookery/front/http/input/Fields"
import * as Input from "@rookery/front/http/input/Input"
import type { Route } from "@rookery/front/http/Route"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { IncomingHttpHeaders, IncomingMessage } from "node:http"
import * as Datacenters from "../Datacenters.ts"
import { askAll, find } from "../links/AskAll.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import { askCells } from "../site/CellCalls.ts"
import type * as Topology from "../Topology.ts"
import { type Destination, ofSecret, onlyRemote } from "./SecretOwner.ts"

const read = Input.tokens("key", "state", "grant_type", "code", "token", "username", "account_id", "account")
const readStep = Input.texts("step")

/**
 * Returns the datacenter that stores the token in the headers or the query. `protocol` is the first subprotocol of a
 * WebSocket, which may be a token.
 */
export const ofHead = (
  topology: Topology.Topology,
  headers: IncomingHttpHeaders,
  rawQuery: string,
  protocol?: string
): Destination =>
  ofSecret(
    topology,
    tokenOf(headers, rawQuery.includes("access_token") ? Fields.ofQuery(rawQuery) : Fields.empty) ?? protocol
  )

/** Returns the datacenter that owns the picture. This datacenter refuses malformed keys. */
const ofPicture = (topology: Topology.Topology, url: string): Destination => {
  const [, key] = /^\/(?:reported-)?media\/([^?]*)/.exec(url) ?? []
  return key === undefined || !Media.isKey(key)
    ? undefined
    : onlyRemote(topology, Datacenters.ownerOf(topology.datacenters, Media.idOf(key)))
}

/** Pages that a link with a `key` opens. */
const keyPaths = new Set([
  ...LogInPaths.keyed,
  ResetLink.path,
  SetupLink.path,
  StatusLink.path,
  StatusLink.confirmPath,
  UnsubscribeLink.path
])

/** A link to unsubscribe names its account. Its key is a signature, and has no machine number. */
const ofLink = (topology: Topology.Topology, { pattern }: Route, fields: Fields.Fields): Destination => {
  const { account, key } = read(fields)
  const id = pattern === UnsubscribeLink.path ? Snowflake.parse(account) : undefined
  return id ? onlyRemote(topology, Datacenters.ownerOf(topology.datacenters, id)) : ofSecret(topology, key)
}

/** Whether the route's address has a secret. Any other datacenter would report the secret as expired. */
export const isKeyed = ({ pattern }: Route): boolean =>
  keyPaths.has(pattern) || pattern === LogInPaths.ssoCallback || pattern === downloadPath

/** Returns the datacenter for a request to this route, from the headers and the URL. */
export const ofRoute = (
  topology: Topology.Topology,
  route: Route,
  { headers, url }: IncomingMessage,
  rawQuery: string
): Destination => {
  if (route.pattern === MediaJson.path || route.pattern === EvidenceLinks.path) return ofPicture(topology, url ?? "")
  if (route.access.kind !== "open") return ofHead(topology, headers, rawQuery)
  if (keyPaths.has(route.pattern)) return ofLink(topology, route, Fields.ofQuery(rawQuery))
  if (route.pattern === LogInPaths.ssoCallback) return ofSecret(topology, read(Fields.ofQuery(rawQuery)).state)
  if (route.pattern === downloadPath) return ofSecret(topology, (url ?? "").split(/[/?]/)[2])
  if (route.pattern === UnsubscribeUrl.path) return ofSecret(topology, (url ?? "").split(/[/?]/)[5])
  const isForBrowserLogin = (route.pattern === AuthorizePages.path && route.method === "GET") ||
    route.pattern === tokenPath || route.pattern === statusPath || route.pattern === LogInPaths.ssoConfirm
  return isForBrowserLogin ? ofSecret(topology, BrowserSession.secretIn(headers)) : undefined
}

interface NameDeps {
  readonly accounts: AccountStore["Service"]
  readonly topology: Topology.Topology
  /** Fails if the client has caused too many lookups. */
  readonly admit: Effect.Effect<void, ApiError>
  /** Takes back what `admit` has counted. */
  readonly refund?: Effect.Effect<void>
}

const maybeElsewhere = new Unreachable(
  "A datacenter cannot be reached, and this address may be known there: log in with the username, or try again later"
)

/**
 * Asks all other datacenters at the same time who has an account with this e-mail address. Datacenters do not share
 * addresses in advance. The account with the typed spelling wins, and then one of this datacenter (`isHere`).
 */
const ofAddress = (
  { admit, refund = Effect.void, topology }: NameDeps,
  email: string,
  isHere: boolean
): Effect.Effect<Destination, ApiError> =>
  Effect.gen(function*() {
    yield* admit
    const gathered = yield* askAll(topology, IdentityRequests.emailAddress, { email })
    const exact = gathered.answers.find(({ answer }) => answer.known && answer.isOtherSpelling !== true)
    if (exact === undefined && isHere) return yield* Effect.as(refund, undefined)
    const found = exact ?? (yield* Effect.mapError(find(gathered, ({ known }) => known), () => maybeElsewhere))
    // At a site, most log-ins reach another cell than their own, and must not use up the limit.
    if (found !== undefined && topology.datacenters.cells.includes(found.datacenter)) yield* refund
    return found?.datacenter
  })

/** Finds an account that is so new that its profile has not arrived from its cell yet. */
const ofNewName = ({ admit, refund = Effect.void, topology }: NameDeps, name: string) =>
  Effect.gen(function*() {
    if (topology.datacenters.site === undefined) return undefined
    yield* admit
    const answers = yield* askCells(topology, IdentityRequests.emailAddress, { email: name })
    const found = answers.find(({ answer }) => answer?.known)
    if (found !== undefined) yield* refund
    return found?.cell
  })

const loginMax = 320

/** Returns the datacenter that owns the account with this username, former username or e-mail address. */
export const ofLogin = (deps: NameDeps, login: unknown): Effect.Effect<Destination, ApiError | StoreError> =>
  Effect.gen(function*() {
    const name = typeof login === "string" ? login.replaceAll("\0", "").trim() : ""
    if (name === "" || name.length > loginMax) return undefined
    const row = yield* deps.accounts.byUsername((yield* deps.accounts.currentLogin(name)).login)
    if (row !== undefined) return onlyRemote(deps.topology, Datacenters.ownerOf(deps.topology.datacenters, row.id))
    if (!name.includes("@")) return yield* ofNewName(deps, name)
    const own = yield* deps.accounts.credentials(name)
    if (own !== undefined && !EmailSpellings.isOtherSpelling(name, own.email)) return undefined
    return yield* ofAddress(deps, name, own !== undefined)
  })

const ofTokenRequest = (deps: NameDeps, fields: Fields.Fields): Effect.Effect<Destination, ApiError | StoreError> => {
  const { code, grant_type: grant, username } = read(fields)
  if (grant === "password") return ofLogin(deps, username)
  return Effect.succeed(grant === "authorization_code" ? ofSecret(deps.topology, code) : undefined)
}

/** Returns the datacenter for a request from the fields of its body, if headers and URL do not tell. */
export const ofFields = (
  deps: NameDeps,
  route: Route,
  headers: IncomingHttpHeaders,
  fields: Fields.Fields
): Effect.Effect<Destination, ApiError | StoreError> => {
  const { topology } = deps
  if (route.pattern === "/oauth/token") return ofTokenRequest(deps, fields)
  if (route.pattern === "/oauth/revoke") return Effect.succeed(ofSecret(topology, read(fields).token))
  if (keyPaths.has(route.pattern)) return Effect.succeed(ofLink(topology, route, fields))
  if (route.pattern === RenewalCookies.renewPath) {
    return Effect.succeed(ofSecret(topology, RenewalCookies.secretIn(headers, read(fields).account_id)))
  }
  if (route.pattern === logInPath) return ofLogin(deps, read(fields).username)
  if (route.pattern === AuthorizePages.path) {
    // The cookie may still belong to an account in another datacenter. Only the new name counts.
    return readStep(fields).step === "log_in"
      ? ofLogin(deps, read(fields).username)
      : Effect.succeed(ofSecret(topology, BrowserSession.secretIn(headers)))
  }
  return Effect.succeed(route.access.kind === "open" ? undefined : ofSecret(topology, tokenOf(headers, fields)))
}
