/** Talks to the OpenID provider: the authorization code flow, with PKCE. */
import type { Provider } from "@rookery/store/logIn/LogInStore"
import { Clock, Effect } from "effect"
import { hash } from "node:crypto"
import type * as Client from "openid-client"
import { noOtherSite, type OutgoingSettings } from "../../../outgoing/GuardedClient.ts"
import * as Secrets from "../../auth/Secrets.ts"
import * as Paths from "../Paths.ts"
import * as CodeExchange from "./CodeExchange.ts"
import * as Discovery from "./Discovery.ts"
import * as Profiles from "./Profiles.ts"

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

export interface Person {
  readonly issuer: string
  readonly subject: string
  /** Whether the provider says that their last log-in is too long ago to confirm a change. Google never says so. */
  readonly isStale: boolean
  readonly profile: Effect.Effect<Profiles.Profile, string>
}

/** Failures are texts for the log and for the owner. They contain no secret. */
export interface OpenId {
  /** Asks the provider for its addresses, and for its issuer as it writes that. */
  readonly discover: (provider: Provider) => Effect.Effect<Client.ServerMetadata, string>
  /**
   * Fails if the provider clearly refuses the client id or secret. Returns whether the provider is known to accept them.
   * It is not if the provider looks at the code first, and so would not refuse a wrong secret either. Finding that out
   * costs a request with a wrong secret, so without `needsProof` every secret that is not refused counts as accepted.
   */
  readonly checkClient: (
    provider: Provider,
    server: Client.ServerMetadata,
    options: { readonly needsProof: boolean }
  ) => Effect.Effect<boolean, string>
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
  const { code } = CodeExchange.refusalOf(error)
  const detail = code ?? (error.cause instanceof Error ? error.cause.message : undefined)
  const advice = code === "invalid_client" || code === "unauthorized_client"
    ? " (check the client id, and enter the secret again: it may have expired)"
    : ""
  return (detail === undefined ? error.message : `${error.message}: ${detail}`).slice(0, reasonMax) + advice
}

const call = <A>(
  run: (client: typeof Client, now: number) => Promise<A>,
  explain = reasonOf
): Effect.Effect<A, string> =>
  Effect.flatMap(
    Clock.currentTimeMillis,
    (now) => Effect.tryPromise({ try: async () => run(await import("openid-client"), now), catch: explain })
  )

/** How long ago a fresh log-in at the provider may have been, in seconds, and how far its clock may be behind ours. */
const freshSeconds = 300
const skewSeconds = 30

/** The parameters that ask for a new log-in. Google has none, but can at least make the person choose their account. */
export const askingAgain = ({ issuer }: Pick<Provider, "issuer">): Readonly<Record<string, string>> =>
  new URL(issuer).host === "accounts.google.com"
    ? { prompt: "select_account" }
    : { prompt: "login", max_age: String(freshSeconds) }

const clientRefused = "The provider refuses this client id or secret. Check both, and the redirect URI at the provider"

const refuse = () => Effect.fail(noOtherSite)

export const make = (settings: { readonly publicUrl: string; readonly outgoing?: OutgoingSettings }): OpenId => {
  if (settings.outgoing?.standIn !== undefined) {
    return { discover: refuse, checkClient: refuse, addressFor: refuse, identify: refuse }
  }
  const redirectUri = redirectUriOf(settings)
  let known: { provider: Provider; until: number; server: Client.ServerMetadata } | undefined
  const serverOf = async (client: typeof Client, provider: Provider, now: number) => {
    if (known?.provider === provider && known.until > now) return known.server
    const server = await Discovery.discover(client, provider)
    known = { provider, server, until: now + discoveryMillis }
    return server
  }
  return {
    discover: (provider) =>
      call(
        (client) => Discovery.discover(client, provider),
        (error) =>
          error instanceof Discovery.WrongIssuer
            ? error.message.slice(0, reasonMax)
            : `No OpenID provider answers at ${provider.issuer} (${reasonOf(error)}). ` +
              "Check the issuer, and that this server can reach it"
      ),
    checkClient: Effect.fnUntraced(function*(provider, server, { needsProof }) {
      const objectionTo = (clientSecret: string) =>
        call((client) => CodeExchange.objectionTo(client, server, { ...provider, clientSecret }, redirectUri))
      const objection = yield* objectionTo(provider.clientSecret)
      if (objection === "client") return yield* Effect.fail(clientRefused)
      return !needsProof || (objection === "code" && (yield* objectionTo(Secrets.mint())) === "client")
    }),
    addressFor: (provider, { isFresh, nonce, state, verifier }) =>
      call(async (client, now) =>
        client.buildAuthorizationUrl(CodeExchange.configure(client, await serverOf(client, provider, now), provider), {
          redirect_uri: redirectUri,
          scope: "openid profile email",
          state,
          nonce,
          code_challenge: hash("sha256", verifier, "base64url"),
          code_challenge_method: "S256",
          ...(isFresh ? askingAgain(provider) : {})
        }).href
      ),
    identify: (provider, { nonce, state, verifier }, rawQuery) =>
      call(async (client, now) => {
        const server = await serverOf(client, provider, now)
        const tokens = await CodeExchange.exchange(client, server, provider, new URL(`${redirectUri}?${rawQuery}`), {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier
        })
        const claims = tokens.claims()!
        const userInfo = call(() =>
          client.fetchUserInfo(CodeExchange.configure(client, server, provider), tokens.access_token, claims.sub)
        )
        const profile = Profiles.isComplete(claims) || server.userinfo_endpoint === undefined
          ? Effect.succeed(Profiles.of(claims))
          : Effect.matchEffect(userInfo, {
            onSuccess: (more) => Effect.succeed(Profiles.of(claims, more)),
            // An account without its address would get around the blocks.
            onFailure: (reason) =>
              claims["email"] === undefined
                ? Effect.fail(reason)
                : Effect.as(Effect.logWarning("the provider's userinfo could not be read", reason), Profiles.of(claims))
          })
        const isStale = (claims.auth_time ?? Infinity) < now / 1_000 - freshSeconds - skewSeconds
        return { issuer: claims.iss, subject: claims.sub, isStale, profile }
      })
  }
}
