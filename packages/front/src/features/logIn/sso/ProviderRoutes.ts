/** Lets the owner choose the provider for single sign-on. No answer contains the client secret. */
import * as Issuers from "@rookery/domain/accounts/Issuers"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, Schema } from "effect"
import type { Watched } from "../../../cache/WatchedTables.ts"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { invalid, upgrading, withCode } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import type { Route } from "../../../http/Route.ts"
import { forRole } from "../../moderation/AdminAccess.ts"
import * as LogInSchemas from "../LogInSchemas.ts"
import * as OpenId from "./OpenId.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly featureLevels: Pick<FeatureLevelStore["Service"], "allEverywhere">
  readonly oauth: OAuthStore["Service"]
  readonly openId: OpenId.OpenId
  readonly ssoProvider: Watched<Provider | undefined>
}

const decode = Input.decoder(Schema.Struct({
  name: Input.Text,
  issuer: Input.Text,
  client_id: Input.Text,
  client_secret: Schema.optionalKey(Input.Text),
  admits_everybody: Schema.optionalKey(Input.Flag),
  ends_requirement: Schema.optionalKey(Input.Flag)
}))

const decodeRequired = Input.decoder(Schema.Struct({ required: Input.Flag }))

const nameMax = 50
const textMax = 1_000

const shown = ({ settings, ssoProvider }: Needs) =>
  Effect.map(ssoProvider.reload, () => {
    const provider = ssoProvider.current()
    return Answer.json({
      redirect_uri: OpenId.redirectUriOf(settings),
      provider: provider === undefined ? null : {
        name: provider.name,
        issuer: provider.issuer,
        client_id: provider.clientId,
        admits_everybody: provider.admitsEverybody,
        required: provider.isRequired
      }
    })
  })

/** As for redirect URIs, only a server without TLS may use an address without it. */
const isIssuer = ({ settings }: Needs, text: string): boolean => {
  const url = URL.parse(text)
  return url !== null && ["https:", new URL(settings.publicUrl).protocol].includes(url.protocol) &&
    url.href === url.origin + url.pathname && !url.pathname.includes("/.well-known/")
}

const problemOf = (
  deps: Needs,
  { clientId, clientSecret, issuer, name }: Omit<Provider, "isRequired">
): string | undefined => {
  const fields = [
    ["name", name, nameMax],
    ["issuer", issuer, textMax],
    ["client_id", clientId, textMax],
    ["client_secret", clientSecret, textMax]
  ] as const
  const wrong = fields.find(([, value, max]) => value === "" || value.length > max)
  if (wrong !== undefined) return `${wrong[0]} must have 1 to ${wrong[2]} characters`
  return isIssuer(deps, issuer) ? undefined : "issuer must be an https address, without a query and /.well-known/"
}

const wouldEnd = withCode(
  invalid(
    "Single sign-on is required. Another issuer or client, or a secret that the provider cannot confirm, " +
      "would end that: send ends_requirement=true"
  ),
  "sso_required"
)

const save = (deps: Needs): Route =>
  forRole("owner")(deps, "PUT", "sso", "admin:write", {
    summary:
      "Turn single sign-on on, or change its OpenID provider. The provider must answer, and not refuse the secret",
    input: decode,
    fields: {
      name: `What the log-in page calls it, at most ${nameMax} characters`,
      issuer: "Its issuer, such as `https://id.example.org`",
      client_id: "The id of this server there",
      client_secret: "The secret of this server there. It can be left out while `issuer` and `client_id` stay the same",
      admits_everybody: "Whether its people get an account whatever the sign-up mode is. Blocks still apply",
      ends_requirement:
        "Another `issuer` or `client_id`, or a secret that the provider cannot confirm, allows passwords again. If they are off, send true to agree"
    },
    answer: LogInSchemas.SingleSignOn
  }, (request, me) =>
    Effect.gen(function*() {
      const input = yield* decode(request.fields)
      const [issuer, clientId] = [Issuers.ofTyped(input.issuer), input.client_id.trim()]
      const before = yield* deps.oauth.provider
      // Another issuer must not get the stored secret.
      const kept = before?.clientId === clientId && Issuers.isSame(issuer, before.issuer) ? before.clientSecret : ""
      const provider = {
        name: input.name.trim(),
        issuer,
        clientId,
        clientSecret: input.client_secret?.trim() || kept,
        admitsEverybody: input.admits_everybody ?? false
      }
      const problem = problemOf(deps, provider)
      if (problem !== undefined) return yield* Effect.fail(invalid(`Validation failed: ${problem}`))
      const server = yield* Effect.mapError(
        deps.openId.discover({ ...provider, isRequired: false }),
        (reason) => invalid(reason)
      )
      const isOther = before?.issuer !== server.issuer || before.clientId !== clientId
      const after = { ...provider, issuer: server.issuer, isRequired: false }
      const needsProof = before?.isRequired === true && !isOther
      const isSecretSafe = (!isOther && before.clientSecret === provider.clientSecret) ||
        (yield* Effect.mapError(deps.openId.checkClient(after, server, { needsProof }), (reason) => invalid(reason)))
      const audit = { by: me.id, reason: "" }
      if (before?.isRequired === true && (isOther || !isSecretSafe)) {
        if (input.ends_requirement !== true) return yield* Effect.fail(wouldEnd)
        yield* deps.oauth.allowPasswords(audit)
      }
      yield* deps.oauth.setProvider(after, audit)
      return yield* shown(deps)
    }))

const notLinked = withCode(invalid("Link your own account before you require single sign-on"), "link_required")
const notTried = invalid(
  "The provider cannot confirm the secret. Log in through the provider in a private window, and then try again"
)

/** Allowing passwords needs nothing of the provider, which may be the reason for it. */
const setRequired = (deps: Needs): Route =>
  forRole("owner")(deps, "PATCH", "sso", "admin:write", {
    summary: "Require single sign-on, or allow passwords again. Nobody is logged out",
    input: decodeRequired,
    fields: { required: "Whether log-in and sign-up by password are turned off" },
    answer: LogInSchemas.SingleSignOn,
    errors: {
      422: "There is no provider, it does not answer or refuses the secret, or my own account is not linked to it. " +
        "If it cannot confirm the secret, I must have logged in with that secret within the last hour",
      503: "The server's upgrade is not finished"
    }
  }, (request, me) =>
    Effect.gen(function*() {
      const audit = { by: me.id, reason: "" }
      if (!(yield* decodeRequired(request.fields)).required) {
        return yield* Effect.andThen(deps.oauth.allowPasswords(audit), shown(deps))
      }
      const provider = yield* deps.oauth.provider
      if (provider === undefined) return yield* Effect.fail(invalid("Set up a provider before you require it"))
      if (!(yield* deps.featureLevels.allEverywhere("requiredSignOn"))) return yield* Effect.fail(upgrading)
      if (!(yield* deps.oauth.isLinked(me.id))) {
        return yield* Effect.fail(notLinked)
      }
      const needsProof = !(yield* deps.oauth.hasUsedSecret(me.id))
      const isSecretSafe = yield* Effect.mapError(
        Effect.flatMap(
          deps.openId.discover(provider),
          (server) => deps.openId.checkClient(provider, server, { needsProof })
        ),
        (reason) => invalid(reason)
      )
      if (!isSecretSafe) return yield* Effect.fail(notTried)
      yield* deps.oauth.requireProvider(provider.issuer, audit)
      return yield* shown(deps)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  forRole("owner")(
    deps,
    "GET",
    "sso",
    "admin:read",
    { summary: "The settings of single sign-on", answer: LogInSchemas.SingleSignOn },
    () => shown(deps)
  ),
  save(deps),
  setRequired(deps),
  forRole("owner")(deps, "DELETE", "sso", "admin:write", {
    summary:
      "Turn single sign-on off, and allow passwords. Accounts without one or a passkey need a link to choose one",
    answer: LogInSchemas.SingleSignOn
  }, (_, me) => Effect.andThen(deps.oauth.setProvider(undefined, { by: me.id, reason: "" }), shown(deps)))
]
