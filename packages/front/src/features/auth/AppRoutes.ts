/** Registers client apps. */
import * as TextLength from "@rookery/domain/text/TextLength"
import type { OAuthApp, OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, unauthorized } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { core, documented, open, type Route, route, token, withRateClass } from "../../http/Route.ts"
import * as AuthSchemas from "./AuthSchemas.ts"
import * as RedirectUri from "./RedirectUri.ts"
import * as Scopes from "./Scopes.ts"
import * as Secrets from "./Secrets.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly oauth: OAuthStore["Service"]
}

const nameMax = 60
const redirectsMax = 10

const decodeApp = Input.decoder(Schema.Struct({
  client_name: Schema.optionalKey(Input.Text),
  redirect_uris: Schema.optionalKey(
    Input.listOf(Input.shortText(redirectsMax * (RedirectUri.lengthMax + 1)), redirectsMax)
  ),
  scopes: Schema.optionalKey(Schema.NullOr(Input.Text)),
  website: Schema.optionalKey(Schema.NullOr(Input.Text))
}))

const redirectsOf = (given: string | ReadonlyArray<string> | undefined): ReadonlyArray<string> =>
  Input.asList<string>(given).flatMap((text) => text.split(/\s+/)).filter((uri) => uri !== "")

const entity = ({ settings }: Needs, app: OAuthApp) => ({
  id: String(app.id),
  name: app.name,
  website: app.website,
  scopes: app.scopes.split(" "),
  redirect_uris: app.redirectUris,
  redirect_uri: app.redirectUris.join("\n"),
  vapid_key: settings.vapidKey?.() ?? ""
})

interface Registration {
  readonly name: string
  readonly redirects: ReadonlyArray<string>
  readonly scopes: string
  readonly website: string | null
}

const checked = (input: Registration, publicUrl: string) => {
  const { name, redirects, website } = input
  const isRedirect = (uri: string): boolean => RedirectUri.targetOf(uri, publicUrl) !== undefined
  const scopes = Scopes.parse(input.scopes)
  if (name === "" || !TextLength.fits(name, nameMax)) {
    return Effect.fail(invalid(`Validation failed: Name must have 1 to ${nameMax} characters`))
  }
  if (redirects.length === 0 || redirects.length > redirectsMax || !redirects.every(isRedirect)) {
    return Effect.fail(
      invalid(
        "Validation failed: Redirect URI must be an absolute URI with https, with http on this computer, or with a scheme of your app"
      )
    )
  }
  if (scopes === undefined) {
    return Effect.fail(invalid("Validation failed: Scopes doesn't match configured on the server"))
  }
  if (website !== null && !RedirectUri.isWebsite(website)) {
    return Effect.fail(invalid("Validation failed: Website must be a valid URL"))
  }
  return Effect.succeed({
    name,
    redirectUris: redirects,
    website,
    scopes: scopes.length === 0 ? "read" : scopes.join(" ")
  })
}

const create = (deps: Needs) => route("POST", "/api/v1/apps", open, (request) =>
  Effect.gen(function*() {
    const input = yield* decodeApp(request.fields)
    const app = yield* checked({
      name: (input.client_name ?? "").trim(),
      redirects: redirectsOf(input.redirect_uris),
      scopes: input.scopes ?? "read",
      website: input.website || null
    }, deps.settings.publicUrl)
    const secret = Secrets.mint()
    const created = yield* deps.oauth.createApp({
      ...app,
      clientId: Secrets.mint(deps.settings.secretPrefix),
      secretHash: Secrets.digest(secret)
    })
    return Answer.json({
      ...entity(deps, created),
      client_id: created.clientId,
      client_secret: secret,
      client_secret_expires_at: 0
    })
  }))

const verify = (deps: Needs) =>
  route(
    "GET",
    "/api/v1/apps/verify_credentials",
    token(),
    (request) =>
      Effect.flatMap(
        deps.oauth.appById(request.identity!.appId),
        (app) => app === undefined ? Effect.fail(unauthorized()) : Effect.succeed(Answer.json(entity(deps, app)))
      )
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(core(withRateClass("new-app", create(deps))), {
    summary: "Register a client",
    input: decodeApp,
    fields: {
      redirect_uris:
        "Where people return after they have allowed it. `urn:ietf:wg:oauth:2.0:oob` shows them the code instead",
      scopes: "The most that its tokens may have, separated by spaces. Default: `read`"
    },
    required: ["client_name", "redirect_uris"],
    answer: AuthSchemas.CredentialApplication
  }),
  documented(core(verify(deps)), { summary: "The client of my token", answer: AuthSchemas.Application })
]
