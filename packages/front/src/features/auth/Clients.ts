/** Client programs: which one calls, and which scopes it may get. */
import type { OAuthApp } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { timingSafeEqual } from "node:crypto"
import type { Deps } from "../../Deps.ts"
import { type ApiError, oauthError, unavailable } from "../../http/Errors.ts"
import type { Request } from "../../http/Route.ts"
import * as Scopes from "./Scopes.ts"
import * as Secrets from "./Secrets.ts"

type Needs = Pick<Deps, "registry">

const clientIdMax = 200

interface ClientFields {
  readonly client_id?: string
  readonly client_secret?: string
}

/** Returns the client's id and secret, from the fields or from HTTP Basic. */
const clientOf = (request: Request, fields: ClientFields): readonly [id: string, secret: string] => {
  const basic = /^basic +([A-Za-z0-9+/=_-]+) *$/i.exec(request.headers.authorization ?? "")
  if (fields.client_id !== undefined || basic === null) return [fields.client_id ?? "", fields.client_secret ?? ""]
  const [id = "", ...secret] = Buffer.from(basic[1]!, "base64").toString("utf8").replaceAll("\0", "").split(":")
  return [id, secret.join(":")]
}

export const sameHash = (a: string, b: string): boolean =>
  a.length === b.length && timingSafeEqual(Buffer.from(a), Buffer.from(b))

export const invalidClient = oauthError(
  401,
  "invalid_client",
  "Client authentication failed due to unknown client or a wrong secret."
)

/** Finds an app. Fails with 503 if it was registered in a datacenter that is unreachable. */
export const find = (deps: Needs, clientId: string): Effect.Effect<OAuthApp | undefined, ApiError | StoreError> =>
  clientId === "" || clientId.length > clientIdMax
    ? Effect.succeed(undefined)
    : Effect.catchTag(
      deps.registry.app(clientId),
      "DatacenterUnreachable",
      ({ datacenter }) =>
        Effect.fail(
          unavailable(
            `The datacenter ${datacenter}, where this app was registered, cannot be reached, try again later`,
            5
          )
        )
    )

/** Returns the calling program if its secret is right. Fails with `invalidClient` otherwise. */
export const authenticate = (
  deps: Needs,
  request: Request,
  fields: ClientFields
): Effect.Effect<OAuthApp, ApiError | StoreError> => {
  const [id, secret] = clientOf(request, fields)
  return Effect.flatMap(
    find(deps, id),
    (app) =>
      app !== undefined && sameHash(app.secretHash, Secrets.digest(secret))
        ? Effect.succeed(app)
        : Effect.fail(invalidClient)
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
