/** Closes the API to visitors while the option `members_only` is on. A route that is not listed here is closed. */
import { Effect } from "effect"
import { notFound } from "../../http/Errors.ts"
import type { Access, Route } from "../../http/Route.ts"
import { serverPath } from "../apps/AppAccess.ts"
import * as MediaJson from "../media/MediaJson.ts"
import type { MediaLinks } from "./MediaLinks.ts"

/** What people and apps need before a log-in. None of it shows anything of a member. */
const forVisitors: ReadonlySet<string> = new Set([
  // What the server says about itself
  "/",
  "/api/v1/instance",
  "/api/v2/instance",
  "/api/v1/instance/languages",
  "/api/v1/instance/rules",
  "/api/v1/instance/privacy_policy",
  "/api/v1/instance/terms_of_service",
  "/api/v1/instance/terms_of_service/:date",
  "/privacy-policy",
  "/privacy-policy/:date",
  "/terms-of-service",
  "/terms-of-service/:date",
  "/logo/:key/:name",
  "/favicon.ico",
  "/theme.css",
  "/api/x",
  "/api/x/openapi.json",
  "/.well-known/nodeinfo",
  // Redirects to other pages
  "/auth/confirmation/new",
  "/auth/edit",
  "/auth/password/new",
  "/disputes/strikes/:id",
  "/settings/delete",
  "/terms",
  // Log-in and sign-up
  "/.well-known/oauth-authorization-server",
  "/api/v1/apps",
  "/api/v1/apps/verify_credentials",
  "/oauth/authorize",
  "/oauth/revoke",
  "/oauth/token",
  "/log-in",
  "/account-status",
  "/api/v1/emails/check_confirmation",
  "/api/v1/emails/confirmations",
  "/sign-up",
  "/sign-up/status",
  "/forgot-password",
  // Links that contain a secret
  "/api/web/push_subscriptions/:id/:key",
  "/archive/:key",
  "/confirm-email",
  "/invite/:code",
  "/reported-media/:folder/:name",
  "/reset-password",
  "/setup",
  "/unsubscribe",
  // Files that are the same on every server
  "/avatars/default/:name",
  "/avatars/missing.svg",
  "/headers/missing.png",
  "/headers/missing.svg",
  "/fonts/:name",
  // Monitoring
  "/api/x/doctor",
  "/api/x/status",
  "/health",
  "/ready"
])

const isForVisitors = ({ method, pattern }: Route): boolean =>
  forVisitors.has(pattern) || pattern.startsWith("/log-in/") || (method === "POST" && pattern === "/api/v1/accounts")

/** These routes take only a server key, and show it only what concerns its app's accounts. */
const isForApps = ({ pattern }: Route): boolean => pattern.startsWith(serverPath)

/** Visitors may call it, but its handler tells members more, and so needs their token. */
const partlyForVisitors = "/nodeinfo/2.0"

/** Files that apps load without a token. The parameters of the path are the key that is signed. */
const files: ReadonlySet<string> = new Set([MediaJson.path, "/emoji/:name"])

/**
 * The fields of `access` are read for each request, so a change of the option needs no new router. A getter of the route
 * itself would be lost when a wrapper copies the route.
 */
const forMembers = (route: Route, isOn: () => boolean, admitsKeys: () => boolean): Route => {
  const usual = route.access.kind === "open" ? undefined : route.access
  const kindWhileOn = route.pattern === partlyForVisitors ? "optional" : "person"
  const access = {
    scope: usual?.scope,
    get admitsKeys() {
      return admitsKeys()
    },
    get kind() {
      return isOn() ? kindWhileOn : route.access.kind
    },
    get alsoAdmits() {
      return isOn() ? undefined : usual?.alsoAdmits
    }
  }
  return { ...route, access: access as Access }
}

/** Only the member's own device may keep the file, and only while its URL is valid. */
const forSignedLinks = (route: Route, isOn: () => boolean, links: MediaLinks): Route => ({
  ...route,
  handle: (request) => {
    if (!isOn()) return route.handle(request)
    const seconds = links.secondsLeft(request.params.join("/"), request.fields)
    return seconds === 0
      ? Effect.fail(notFound())
      : Effect.map(
        route.handle(request),
        (answer) =>
          answer.cache?.startsWith("private") === true ? answer : { ...answer, cache: `private, max-age=${seconds}` }
      )
  }
})

/**
 * Pages of the web app need no guard: they read these routes without a token. With `admitsKeys`, an app's server key reads
 * without naming an account, within its scopes.
 */
export const guard = (
  routes: ReadonlyArray<Route>,
  isOn: () => boolean,
  links: MediaLinks,
  admitsKeys: () => boolean
): ReadonlyArray<Route> =>
  routes.map((route) => {
    if (route.access.kind === "person" || isForVisitors(route) || isForApps(route)) return route
    return files.has(route.pattern) ? forSignedLinks(route, isOn, links) : forMembers(route, isOn, admitsKeys)
  })
