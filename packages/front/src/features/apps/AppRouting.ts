/**
 * Sends the requests of an app with accounts in several cells to the cell of the account. A token names only the app's cell,
 * so this front checks it and looks the id up first. Whatever it cannot place goes to the app's cell, which says why.
 */
import * as Apps from "@rookery/domain/apps/Apps"
import { type Context, Effect, Option, Schedule, Schema } from "effect"
import type { IncomingMessage } from "node:http"
import { tokenOf } from "../../http/Authorize.ts"
import * as Body from "../../http/input/Body.ts"
import * as Fields from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import type { Matched, RequestForwarder } from "../../http/RequestForwarder.ts"
import type { AppCells } from "../auth/Registry.ts"
import * as Scopes from "../auth/Scopes.ts"
import { accountsPath, groupsPath } from "./AppAccess.ts"
import type { Grant, Grants } from "./Grants.ts"
import * as KeyFormat from "./KeyFormat.ts"

const decodeNew = Schema.decodeUnknownOption(
  Schema.Struct({ external_id: Input.orDigits(Schema.String), datacenter: Input.maybe(Input.orDigits(Input.Text)) })
)

/** Further requests go to the app's cell. */
const locatingMax = 4_096

/** Another cell may send a request with a key that is still being copied to this one. */
const whileCopying = Schedule.spaced(200).pipe(Schedule.upTo({ times: 25 }))

/** A lookup waits for the app's cell, and that for the others. */
const lookupMillis = 6_000

/** What is known of a request. Streams have no route. */
interface Sent {
  readonly matched: Matched | undefined
  readonly fields: Fields.Fields
  /** False if the fields lack those of a body. */
  readonly isRead: boolean
}

/** Undefined if there is nothing to wait for. */
type Lookup = Effect.Effect<unknown, unknown> | undefined

/** Most queries have neither a token nor an id, and are not parsed. */
const queryOf = ({ url = "" }: IncomingMessage): Fields.Fields =>
  url.includes("access_token") || url.includes("external_id")
    ? Fields.ofQuery(url.slice(url.indexOf("?") + 1))
    : Fields.empty

const isCreation = (matched: Matched | undefined): boolean =>
  matched?.route.method === "POST" && matched.route.pattern === accountsPath

/** Whom a request is about. */
interface Person {
  readonly externalId: string
  /** Whether the request may create the account. */
  readonly isNew: boolean
  /** The datacenter that the app wants for it. */
  readonly chosen?: string | undefined
}

const personIn = ({ claims, externalId, key }: Grant, matched: Matched | undefined, fields: Fields.Fields): Person => {
  if (externalId !== undefined) return { externalId, isNew: claims !== undefined, chosen: claims?.datacenter }
  if (isCreation(matched)) {
    const { datacenter, external_id: id = "" } = Option.getOrUndefined(decodeNew(fields)) ?? {}
    return { externalId: id, isNew: Scopes.covers(key.scopes, "write:accounts"), chosen: datacenter || undefined }
  }
  return {
    externalId: matched?.route.pattern.startsWith(`${accountsPath}/`) ? matched.params[0] ?? "" : "",
    isNew: false
  }
}

/** A cell that got a request from another answers it, unless it is the app's. So there are at most two hops. */
export const addTo = (
  forwarder: RequestForwarder,
  grants: Grants,
  cells: AppCells | undefined,
  services: Context.Context<never>
): RequestForwarder => {
  const { directing } = forwarder
  if (directing === undefined || cells === undefined) return forwarder
  const run = Effect.runPromiseWith(services)
  const located = new WeakSet<IncomingMessage>()
  /** Requests whose id is in their body. They stay here until that is read. */
  const unread = new WeakSet<IncomingMessage>()
  let locating = 0

  const byGrant = (request: IncomingMessage, grant: Grant | undefined, { fields, isRead, matched }: Sent): Lookup => {
    if (grant === undefined || grant.key.expiresAt <= Date.now()) return undefined
    const { app } = grant.key
    if (!isRead && grant.externalId === undefined && isCreation(matched)) {
      unread.add(request)
      directing.sendTo(request, cells.own)
      return undefined
    }
    if (matched?.route.pattern.startsWith(groupsPath)) {
      const [name = ""] = matched.params
      directing.sendTo(request, app.datacenter)
      return Apps.isExternalId(name)
        ? Effect.map(cells.ofGroup(app, name), (cell) => directing.sendTo(request, cell ?? app.datacenter))
        : undefined
    }
    const { chosen, externalId, isNew } = personIn(grant, matched, fields)
    if (app.spreads === null && chosen === undefined) return undefined
    const known = cells.peek(app, externalId)
    directing.sendTo(request, known ?? app.datacenter)
    if (known !== undefined || !Apps.isExternalId(externalId)) return undefined
    return Effect.map(
      cells.find(app, externalId, isNew, chosen),
      (cell) => directing.sendTo(request, cell ?? app.datacenter)
    )
  }

  const byToken = (request: IncomingMessage, token: string | undefined, sent: Sent): Lookup => {
    const keyId = token === undefined ? undefined : KeyFormat.keyIdOf(token)
    if (keyId === undefined) return undefined
    const [key, isAppsCell] = [grants.keys.peek(keyId), Number.parseInt(keyId) === cells.own]
    if (!isAppsCell && directing.wasForwarded(request)) {
      directing.sendTo(request, cells.own)
      const until = (found: unknown): boolean => found !== undefined
      return key === undefined ? Effect.repeat(grants.keys.find(keyId), { until, schedule: whileCopying }) : undefined
    }
    // While all accounts of an app are in its own cell, only that cell looks for a request that chooses another.
    if (!isAppsCell && (key === undefined || key.app.spreads === null)) return undefined
    const grant = grants.peek(token!)
    return grant === undefined
      ? Effect.flatMap(grants.load(token!), (loaded) => byGrant(request, loaded, sent) ?? Effect.void)
      : byGrant(request, grant, sent)
  }

  /** The cell that answers the request meets the same problem, and reports it. */
  const settle = (lookup: NonNullable<Lookup>): Effect.Effect<void> =>
    Effect.ignore(Effect.timeout(lookup, lookupMillis))

  return {
    ...forwarder,
    locate: (request, matched) => {
      const fields = queryOf(request)
      const protocol = request.headers["sec-websocket-protocol"]?.split(",")[0]?.trim()
      const token = tokenOf(request.headers, fields) ?? protocol
      if (token === undefined || !KeyFormat.mayBeOfApp(token) || located.has(request)) return undefined
      located.add(request)
      const lookup = byToken(request, token, { matched, fields, isRead: !Body.hasBody(request) })
      if (lookup === undefined || locating >= locatingMax) return undefined
      locating++
      return run(Effect.map(Effect.exit(settle(lookup)), () => void locating--))
    },
    needsFields: (request) => unread.has(request),
    forwardByFields: (route, request, fields, body) => {
      const token = route.access.kind === "open" ? undefined : tokenOf(request.headers, fields)
      const lookup = byToken(request, token, { matched: { route, params: [] }, fields, isRead: true })
      const forward = () => forwarder.forwardByFields(route, request, fields, body)
      return lookup === undefined ? forward() : Effect.flatMap(settle(lookup), () => forward() ?? Effect.undefined)
    }
  }
}
