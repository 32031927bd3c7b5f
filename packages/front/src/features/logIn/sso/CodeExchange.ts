/** Exchanges an authorization code for tokens, with providers that read the standards differently. */
import * as Issuers from "@rookery/domain/accounts/Issuers"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import { randomBytes } from "node:crypto"
import type * as Client from "openid-client"
import * as Discovery from "./Discovery.ts"
import { providerFetch } from "./ProviderFetch.ts"

/**
 * The ways to send the client's secret, in the order in which they are tried. HTTP Basic is the default of the
 * standard, and the only one that some clients may use. It should be percent-encoded, but Google and GitLab do not
 * decode it. So `-._~` stay as they are, which suits all, and a secret with other signs gets further attempts.
 */
const authentications = (client: typeof Client, server: Client.ServerMetadata, provider: Provider) => {
  const { clientId, clientSecret } = provider
  const methods = server.token_endpoint_auth_methods_supported ?? ["client_secret_basic"]
  const basic = (pair: string): Client.ClientAuth => (_server, _client, _body, headers) =>
    headers.set("authorization", `Basic ${Buffer.from(pair).toString("base64")}`)
  const encoded = `${encodeURIComponent(clientId)}:${encodeURIComponent(clientSecret)}`
  const plain = `${clientId}:${clientSecret}`
  const inBody = client.ClientSecretPost(clientSecret)
  if (!methods.includes("client_secret_basic")) return [inBody]
  if (methods.includes("client_secret_post")) return [basic(encoded), inBody]
  return [...new Set([encoded, plain])].map(basic)
}

/** OAuth's error code and the HTTP status. With a `WWW-Authenticate` header, the library has the code only in the challenge. */
export const refusalOf = (thrown: unknown): { readonly code: string | undefined; readonly status: unknown } => {
  const { cause, error, status } = thrown as Partial<Record<"cause" | "error" | "status", unknown>>
  const [challenge] = Array.isArray(cause) ? cause as Array<Partial<Client.WWWAuthenticateChallenge>> : []
  return { code: typeof error === "string" ? error : challenge?.parameters?.error, status }
}

const refusesClient = (error: unknown): boolean => {
  const { code, status } = refusalOf(error)
  return status === 401 || code === "invalid_client" || code === "unauthorized_client"
}

/**
 * The library compares issuers letter by letter, so a token gets the stored spelling. That breaks no check: a token
 * that comes straight from the provider needs no signature (OpenID Connect Core, 3.1.3.7). For the same reason new
 * signing keys change nothing.
 */
const withIssuer = (idToken: string, issuer: string): string => {
  const parts = idToken.split(".")
  if (parts.length !== 3) throw new Error("the ID token is encrypted: turn that off at the provider")
  const claims = JSON.parse(Buffer.from(parts[1]!, "base64url").toString()) as { readonly iss?: unknown }
  if (typeof claims.iss !== "string" || !Issuers.isSame(claims.iss, issuer)) return idToken
  return parts.with(1, Buffer.from(JSON.stringify({ ...claims, iss: issuer })).toString("base64url")).join(".")
}

const fetchTokens = (issuer: string): Client.CustomFetch => async (url, options) => {
  const response = await providerFetch(url, options)
  if (response.status !== 200) return response
  const tokens = await response.json().catch(() => ({})) as { readonly id_token?: unknown }
  const { id_token: idToken } = tokens
  return Response.json(typeof idToken === "string" ? { ...tokens, id_token: withIssuer(idToken, issuer) } : tokens)
}

export const configure = (
  client: typeof Client,
  server: Client.ServerMetadata,
  { clientId, issuer }: Provider,
  authentication?: Client.ClientAuth
): Client.Configuration => {
  const configuration = new client.Configuration({ ...server, issuer }, clientId, undefined, authentication)
  configuration.timeout = Discovery.timeoutSeconds
  configuration[client.customFetch] = providerFetch
  for (const extend of Discovery.extensionsFor(client, issuer)) extend(configuration)
  return configuration
}

/** `back` is the address with which the person came back. */
export const exchange = async (
  client: typeof Client,
  server: Client.ServerMetadata,
  provider: Provider,
  back: URL,
  checks: Client.AuthorizationCodeGrantChecks
): ReturnType<typeof Client.authorizationCodeGrant> => {
  const address = new URL(back)
  if (Issuers.isSame(back.searchParams.get("iss") ?? "", provider.issuer)) {
    address.searchParams.set("iss", provider.issuer)
  }
  let firstRefusal: unknown
  for (const authentication of authentications(client, server, provider)) {
    const configuration = configure(client, server, provider, authentication)
    configuration[client.customFetch] = fetchTokens(provider.issuer)
    try {
      return await client.authorizationCodeGrant(configuration, address, checks)
    } catch (error) {
      if (!refusesClient(error)) throw error
      firstRefusal ??= error
    }
  }
  throw firstRefusal
}

/** The library reads no body beside a challenge, and the challenge of HTTP Basic has no error code. */
const fetchWithoutChallenge: Client.CustomFetch = async (url, options) => {
  const { body, headers, status } = await providerFetch(url, options)
  return new Response(body, { status, headers: [...headers].filter(([name]) => name !== "www-authenticate") })
}

/**
 * Sends a made-up code, and returns what the provider objects to (RFC 6749, 5.2). Keycloak refuses a secret with 401 and
 * `unauthorized_client`. With 400, that error is unclear, since Gitea also sends it for an unknown code. So is a
 * 401 without an error code.
 */
export const objectionTo = async (
  client: typeof Client,
  server: Client.ServerMetadata,
  provider: Provider,
  redirectUri: string
): Promise<"client" | "code" | "unclear"> => {
  const madeUp = randomBytes(32).toString("base64url")
  const grant = { code: madeUp, code_verifier: madeUp, redirect_uri: redirectUri }
  for (const authentication of authentications(client, server, provider)) {
    const configuration = configure(client, server, provider, authentication)
    configuration[client.customFetch] = fetchWithoutChallenge
    const { code, status } = await client.genericGrantRequest(configuration, "authorization_code", grant)
      .then(() => ({ code: undefined, status: 200 }), refusalOf)
    if (code === "invalid_grant") return "code"
    if (code !== "invalid_client" && !(code === "unauthorized_client" && status === 401)) return "unclear"
  }
  return "client"
}
