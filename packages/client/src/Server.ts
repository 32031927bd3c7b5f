/** `@rookery/client/server`: what needs an app's secrets, and so must stay on its server. */
import { SignJWT } from "jose/jwt/sign"
import { importPKCS8 } from "jose/key/import"
import { Webhook } from "standardwebhooks"
import {
  type AppGroup,
  type Client,
  type ClientOptions,
  createClient,
  RookeryError,
  type WebhookEvent
} from "./Main.ts"
import type { Body } from "./Routes.ts"
import { externalIdsHeader } from "./Transport.ts"

export interface AppOptions extends Omit<ClientOptions, "token"> {
  /** The secret of a server key. */
  serverKey: string
  /** Whether the app's accounts have `external_id` in responses. That costs the server one query. Default: true. */
  externalIds?: boolean
}

const groupPath = "/api/x/app/groups/{external_id}"

/** Its own calls have the server key alone, as the routes under `/api/x/app/` need it. */
export interface AppClient extends Client {
  /** Returns a client that acts for the account with this id of yours. The account must exist. */
  readonly as: (user: string | number) => Client
  /** Creates or changes the group with this id of yours. `members` is the whole list: your other accounts are removed. */
  readonly setGroup: (id: string | number, group?: Body<"put", typeof groupPath>) => Promise<AppGroup>
  /** Adds members or changes their roles, and leaves the others alone. The role `none` removes a member. */
  readonly changeMembers: (
    id: string | number,
    members: Body<"patch", `${typeof groupPath}/members`>["members"]
  ) => Promise<AppGroup>
  /** Deletes the group with all its posts. */
  readonly deleteGroup: (id: string | number) => Promise<void>
}

export const createAppClient = ({ externalIds = true, serverKey, ...options }: AppOptions): AppClient => {
  if (typeof serverKey !== "string" || !serverKey.startsWith("rk_")) {
    throw new TypeError("serverKey must be the secret of a server key, which begins with rk_")
  }
  const headers = { ...externalIds && { [externalIdsHeader]: "true" }, ...options.headers }
  const withToken = (token: string): Client => createClient({ ...options, headers, token })
  const client = withToken(serverKey)
  const pathOf = (id: string | number) => ({ external_id: String(id) })
  return {
    ...client,
    // Encoded, an id can neither break the header nor be trimmed to another id.
    as: (user) => withToken(`${serverKey}~${encodeURIComponent(user)}`),
    setGroup: (id, body = {}) => client.put(groupPath, { path: pathOf(id), body }),
    changeMembers: (id, members) => client.patch(`${groupPath}/members`, { path: pathOf(id), body: { members } }),
    deleteGroup: async (id) => void await client.delete(groupPath, { path: pathOf(id) })
  }
}

export interface TokenOptions {
  /** The server's `PUBLIC_URL`. */
  url: string
  /** What `rookery apps keys create --kind signing --json` prints. */
  signingKey: { readonly id: string; readonly secret: string }
  /** Your id of the user. Their first token creates their account. */
  user: string | number
  /** The names of a new account. They do not rename an existing one. */
  username?: string | undefined
  displayName?: string | undefined
  /** Some of the key's scopes, separated by spaces. Default: all. */
  scope?: string | undefined
  /** Default: 900. The server accepts at most 3,600. */
  lifetimeSeconds?: number
}

/** Signs a token with which a browser or a phone acts for one user. It sends no request. */
export const signToken = async (options: TokenOptions): Promise<string> => {
  const { displayName, lifetimeSeconds = 900, scope, signingKey, url, user, username } = options
  // Otherwise all visitors who are not logged in would share the account "undefined".
  if (typeof user !== "string" && !Number.isSafeInteger(user)) throw new TypeError("user must be your id of a user")
  const now = Math.floor(Date.now() / 1_000)
  return new SignJWT({ preferred_username: username, name: displayName, scope })
    .setProtectedHeader({ alg: "ES256", kid: signingKey.id })
    .setSubject(String(user))
    .setAudience(url)
    .setIssuedAt(now)
    .setExpirationTime(now + lifetimeSeconds)
    .sign(await importPKCS8(signingKey.secret, "ES256"))
}

export interface Delivery {
  /** The hook's secret, which begins with `whsec_`. */
  secret: string
  /** The body exactly as it came, not parsed. */
  body: string | Uint8Array
  /** Those of Node's request, or of a `Request`. */
  headers: Headers | Readonly<Record<string, string | ReadonlyArray<string> | undefined>>
}

/**
 * Returns the event of a delivery. Its `id` is the same in each repeat. Throws a `RookeryError` with the code
 * `invalid_signature` unless Rookery has signed the delivery within the last five minutes.
 */
export const verifyWebhook = ({ body, headers, secret }: Delivery): WebhookEvent & { id: string } => {
  const webhook = new Webhook(secret)
  const all = (headers instanceof Headers ? Object.fromEntries(headers) : headers) as Record<string, string>
  try {
    return { ...webhook.verify(body, all) as WebhookEvent, id: all["webhook-id"]! }
  } catch (cause) {
    throw new RookeryError(`The delivery is refused: ${String(cause)}`, { code: "invalid_signature", cause })
  }
}
