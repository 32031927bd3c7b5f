/** Discovery documents for other programs: WebFinger for accounts, and the OAuth endpoints. */
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import { badRequest, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Route, route } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as Scopes from "../auth/Scopes.ts"
import { grantTypes } from "../auth/TokenRoutes.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import * as InstanceSchemas from "./InstanceSchemas.ts"

type Needs = Pick<Deps, "accounts" | "settings"> & Requirement.Needs

const resourceLengthMax = 2_000

const decodeResource = Input.decoder(
  Schema.Struct({ resource: Schema.optionalKey(Input.shortText(resourceLengthMax)) })
)

/**
 * Returns the username in `acct:name@host`, `https://host/@name` or `https://host/users/name`, if `host` is this
 * server.
 */
const usernameIn = (resource: string, publicUrl: string): string | undefined => {
  const host = hostOf(publicUrl)
  const [, name, domain] = /^(?:acct:)?@?([^@\s/:]{1,64})@([^@\s/]+)$/i.exec(resource) ?? []
  if (name !== undefined) return domain?.toLowerCase() === host ? name : undefined
  const path = resource.startsWith(`${publicUrl}/`) ? resource.slice(publicUrl.length) : ""
  return /^\/(?:@|users\/)([^@\s/]{1,64})$/.exec(path)?.[1]
}

const webfinger = (deps: Needs) => route("GET", "/.well-known/webfinger", open, (request) =>
  Effect.gen(function*() {
    const { publicUrl } = deps.settings
    const { resource } = yield* decodeResource(request.fields)
    if (!resource) return yield* Effect.fail(badRequest("Missing parameter: resource"))
    const name = usernameIn(resource, publicUrl)
    const row = name === undefined ? undefined : yield* deps.accounts.byUsername(name)
    if (row === undefined || row.disabledAt !== null) return yield* Effect.fail(notFound())
    const profile = AccountJson.profileUrl(publicUrl, row.username)
    const answer = Answer.json({
      subject: `acct:${row.username}@${hostOf(publicUrl)}`,
      aliases: [profile, AccountJson.actorUri(publicUrl, row.username)],
      links: [{ rel: "http://webfinger.net/rel/profile-page", type: "text/html", href: profile }]
    })
    return { ...answer, type: "application/jrd+json; charset=utf-8" }
  }))

const hostMeta = (publicUrl: string): ReadonlyArray<Route> => {
  const template = `${publicUrl}/.well-known/webfinger?resource={uri}`
  const xml = '<?xml version="1.0" encoding="UTF-8"?>\n<XRD xmlns="http://docs.oasis-open.org/ns/xri/xrd-1.0">' +
    `<Link rel="lrdd" template="${TextHtml.escape(template)}"/></XRD>\n`
  const json = Answer.json({ links: [{ rel: "lrdd", template }] })
  return [
    documented(
      route(
        "GET",
        "/.well-known/host-meta",
        open,
        () => Effect.succeed(Answer.text(xml, "application/xrd+xml; charset=utf-8"))
      ),
      { summary: "Where WebFinger is, as XML", answer: Output.file("application/xrd+xml") }
    ),
    documented(route("GET", "/.well-known/host-meta.json", open, () => Effect.succeed(json)), {
      summary: "Where WebFinger is",
      answer: Output.object({ links: Output.list(Output.object({ rel: Output.Text, template: Output.Text })) })
    })
  ]
}

/** Metadata of the OAuth server (RFC 8414), with the contract's additions. */
const authorizationServer = (deps: Needs) => {
  const { passwordGrant, publicUrl } = deps.settings
  const answer = () => Answer.json({
    issuer: `${publicUrl}/`,
    service_documentation: `${publicUrl}/api/x/`,
    authorization_endpoint: `${publicUrl}/oauth/authorize`,
    token_endpoint: `${publicUrl}/oauth/token`,
    app_registration_endpoint: `${publicUrl}/api/v1/apps`,
    revocation_endpoint: `${publicUrl}/oauth/revoke`,
    userinfo_endpoint: `${publicUrl}/oauth/userinfo`,
    scopes_supported: Scopes.all,
    response_types_supported: ["code"],
    response_modes_supported: ["query"],
    code_challenge_methods_supported: ["S256"],
    grant_types_supported: grantTypes(passwordGrant && Requirement.providerOf(deps) === undefined),
    token_endpoint_auth_methods_supported: ["client_secret_basic", "client_secret_post"]
  })
  return route("GET", "/.well-known/oauth-authorization-server", open, () => Effect.sync(answer))
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(webfinger(deps), {
    summary: "Find an account by its address (WebFinger)",
    input: decodeResource,
    fields: { resource: "`acct:name@host`, or the URL of a profile" },
    required: ["resource"],
    answer: { ...Output.json(InstanceSchemas.WebFinger), type: "application/jrd+json" },
    errors: { 404: "Nobody has this address" }
  }),
  ...hostMeta(deps.settings.publicUrl),
  documented(core(authorizationServer(deps)), {
    summary: "Where the OAuth routes are, and what they support",
    answer: InstanceSchemas.OAuthMetadata
  })
]
