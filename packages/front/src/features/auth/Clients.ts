/** Client programs: which one calls, and which scopes it may get. */
import type { OAuthApp } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { timingSafeEqual } from "node:crypto"
import { unescape } from "node:querystring"
import { Unreachable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import { ApiError, oauthError } from "../../http/Errors.ts"
import type { Request } from "../../http/Route.ts"
import * as Scopes from "./Scopes.ts"
import * as Secrets from "./Secrets.ts"

type Needs = Pick<Deps, "registry">

const clientIdMax = 200

interface ClientFields {
  readonly client_id?: string
  readonly client_secret?: string
}

/** Returns the id and the secret in HTTP Basic. Clients may encode them as in a URL (RFC 6749, 2.3.1). */
const basicOf = (request: Request): readonly [id: string, secret: string] | undefined => {
  const basic = /^basic +([A-Za-z0-9+/=_-]+) *$/i.exec(request.headers.authorization ?? "")
  if (basic === null) return undefined
  const [id = "", ...secret] = Buffer.from(basic[1]!, "base64").toString("utf8").split(":")
  const decode = (text: string) => unescape(text).replaceAll("\0", "")
  return [decode(id), decode(secret.join(":"))]
}

/** Returns the client's id and secret. With HTTP Basic, many clients repeat their id in the fields. */
const clientOf = (basic: ReturnType<typeof basicOf>, input: ClientFields): readonly [id: string, secret: string] => {
  const { client_id: id = "", client_secret: secret = "" } = input
  return basic !== undefined && (id === "" || (id === basic[0] && secret === "")) ? basic : [id, secret]
}

export const sameHash = (a: string, b: string): boolean =>
  Buffer.byteLength(a) === Buffer.byteLength(b) && timingSafeEqual(Buffer.from(a), Buffer.from(b))

export const invalidClient = oauthError(
  401,
  "invalid_client",
  "Client authentication failed due to unknown client or a wrong secret."
)

/** The challenge names the scheme that the client used (RFC 6749, 5.2). */
const invalidBasicClient = new ApiError({
  status: invalidClient.status,
  error: invalidClient.error,
  description: invalidClient.description!,
  headers: ["www-authenticate", 'Basic realm="Rookery"']
})

export const isInvalidClient = (error: unknown): boolean => error === invalidClient || error === invalidBasicClient

/** Finds an app. Fails with 503 if it was registered in a datacenter that is unreachable. */
export const find = (deps: Needs, clientId: string): Effect.Effect<OAuthApp | undefined, ApiError | StoreError> =>
  clientId === "" || clientId.length > clientIdMax
    ? Effect.succeed(undefined)
    : Effect.catchTag(
      deps.registry.app(clientId),
      "DatacenterUnreachable",
      ({ datacenter }) =>
        Effect.fail(
          new Unreachable(
            `The datacenter ${datacenter}, where this app was registered, cannot be reached, try again later`
          )
        )
    )

/** Returns the calling program if its secret is right. Fails with `invalid_client` otherwise. */
export const authenticate = (
  deps: Needs,
  request: Request,
  input: ClientFields
): Effect.Effect<OAuthApp, ApiError | StoreError> => {
  const basic = basicOf(request)
  const [id, secret] = clientOf(basic, input)
  return Effect.flatMap(
    find(deps, id),
    (app) =>
      app !== undefined && sameHash(app.secretHash, Secrets.digest(secret))
        ? Effect.succeed(app)
        : Effect.fail(basic === undefined ? invalidClient : invalidBasicClient)
  )
}

/**
 * Returns the requested scopes, or `read` if none were requested. Undefined if the program is not registered for all of
 * them.
 */
export const grantable = (app: OAuthApp, requested: string | null | undefined): ReadonlyArray<string> | undefined => {
  const registered = new Set(app.scopes.split(" "))
  const scopes = Scopes.parse(requested ?? "")
  if (scopes === undefined) return undefined
  if (scopes.length === 0) return registered.has("read") ? ["read"] : [...registered]
  return scopes.every((scope) => Scopes.covers(registered, scope)) ? scopes : undefined
}
