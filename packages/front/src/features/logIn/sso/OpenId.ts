/** Talks to the OpenID provider: the authorization code flow, with PKCE. */
import type { Provider } from "@rookery/store/logIn/LogInStore"
import { Effect } from "effect"
import { hash } from "node:crypto"
import type * as Client from "openid-client"
import * as Secrets from "../../auth/Secrets.ts"
import * as Paths from "../Paths.ts"

/** For each request to the provider. A log-in makes up to three, within the time limit of its own request. */
const timeoutSeconds = 4

/** How long a front keeps the provider's addresses. */
const discoveryMillis = 3_600_000

/** What a log-in must repeat when the person comes back. */
export interface Attempt {
  readonly state: string
  readonly nonce: string
  readonly verifier: string
  /** Whether the person must prove who they are again, even if the provider knows their browser. */
  readonly isFresh: boolean
}

/** Texts that the provider left out are empty. */
export interface Profile {
  readonly username: string
  readonly email: string
  readonly isEmailVerified: boolean
}

export interface Person {
  readonly issuer: string
  readonly subject: string
  readonly profile: Effect.Effect<Profile, string>
}

/** Failures are texts for the log and for the owner. They contain no secret. */
export interface OpenId {
  /** Asks the provider for its addresses, and returns its issuer as it writes that. */
  readonly discover: (provider: Provider) => Effect.Effect<string, string>
  readonly addressFor: (provider: Provider, attempt: Attempt) => Effect.Effect<string, string>
  /** Exchanges the code in the query with which the person came back. */
  readonly identify: (provider: Provider, attempt: Attempt, rawQuery: string) => Effect.Effect<Person, string>
}

/** Only issuer and subject identify a person. Providers let people change addresses, and give them to others. */
export const handleOf = ({ issuer, subject }: Pick<Person, "issuer" | "subject">): string =>
  Secrets.digest(`sso ${JSON.stringify([issuer, subject])}`)

export const redirectUriOf = ({ publicUrl }: { readonly publicUrl: string }): string => publicUrl + Paths.ssoCallback

const reasonMax = 300

/** Takes only messages and OAuth's error code: other fields of the library's errors may contain tokens. */
const reasonOf = (error: unknown): string => {
  if (!(error instanceof Error)) return "unknown error"
  // A wrong client secret comes back as a challenge.
  const [challenge] = Array.isArray(error.cause) ? error.cause as Array<Partial<Client.WWWAuthenticateChallenge>> : []
  const code = "error" in error && typeof error.error === "string" ? error.error : challenge?.parameters?.error
  const detail = code ?? (error.cause instanceof Error ? error.cause.message : undefined)
  return (detail === undefined ? error.message : `${error.message}: ${detail}`).slice(0, reasonMax)
}

const call = <A>(run: (client: typeof Client) => Promise<A>): Effect.Effect<A, string> =>
  Effect.tryPromise({ try: async () => run(await import("openid-client")), catch: reasonOf })

const discover = async (client: typeof Client, { clientId, clientSecret, issuer }: Provider) => {
  // Basic is the default of the standard, and the only method that some providers take.
  const authenticate: Client.ClientAuth = (server, ...rest) => {
    const isBasic = server.token_endpoint_auth_methods_supported?.includes("client_secret_basic") ?? true
    return (isBasic ? client.ClientSecretBasic : client.ClientSecretPost)(clientSecret)(server, ...rest)
  }
  // oxlint-disable-next-line typescript/no-deprecated
  const execute = issuer.startsWith("http:") ? [client.allowInsecureRequests] : []
  return client.discovery(new URL(issuer), clientId, undefined, authenticate, { execute, timeout: timeoutSeconds })
}

const textMax = 320

const profileOf = (claims: Readonly<Record<string, unknown>>): Profile => {
  const text = (value: unknown): string => typeof value === "string" && value.length <= textMax ? value : ""
  const email = text(claims["email"])
  return { username: text(claims["preferred_username"]), email, isEmailVerified: claims["email_verified"] === true }
}

/** How long ago a fresh log-in at the provider may have been, in seconds. */
const freshSeconds = 300

export const make = (settings: { readonly publicUrl: string }): OpenId => {
  const redirectUri = redirectUriOf(settings)
  let known: { provider: Provider; until: number; configuration: Client.Configuration } | undefined
  const configurationOf = async (client: typeof Client, provider: Provider) => {
    if (known?.provider === provider && known.until > Date.now()) return known.configuration
    const configuration = await discover(client, provider)
    known = { provider, configuration, until: Date.now() + discoveryMillis }
    return configuration
  }
  return {
    discover: (provider) => call(async (client) => (await discover(client, provider)).serverMetadata().issuer),
    addressFor: (provider, { isFresh, nonce, state, verifier }) =>
      call(async (client) =>
        client.buildAuthorizationUrl(await configurationOf(client, provider), {
          redirect_uri: redirectUri,
          scope: "openid profile email",
          state,
          nonce,
          code_challenge: hash("sha256", verifier, "base64url"),
          code_challenge_method: "S256",
          ...(isFresh ? { prompt: "login", max_age: String(freshSeconds) } : {})
        }).href
      ),
    identify: (provider, { isFresh, nonce, state, verifier }, rawQuery) =>
      call(async (client) => {
        const configuration = await configurationOf(client, provider)
        const tokens = await client.authorizationCodeGrant(configuration, new URL(`${redirectUri}?${rawQuery}`), {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier,
          ...(isFresh ? { maxAge: freshSeconds } : {})
        })
        const claims = tokens.claims()!
        const isComplete = claims["email"] !== undefined ||
          configuration.serverMetadata().userinfo_endpoint === undefined
        const profile = call(async () =>
          profileOf(isComplete ? claims : await client.fetchUserInfo(configuration, tokens.access_token, claims.sub))
        )
        return { issuer: claims.iss, subject: claims.sub, profile }
      })
  }
}
