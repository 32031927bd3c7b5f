/** Each route is either called by the story, or listed here. */
import type { FrontSettings } from "@rookery/front/Settings"
import * as FrontRoutes from "@rookery/testkit/FrontRoutes"
import { makeFinder } from "../datacenters/everyRoute/Routes.ts"

/** Paths without `/api/`, for any method, by the reason. One that ends with `*` stands for all that begin like it. */
const notCalled: Readonly<Record<string, string>> = {
  "pages read only through the routes of the API": "/ /:a* /users/*",
  "redirects": "/auth/* /disputes/* /settings/delete /terms",
  "files": `/assets/* /avatars/* /emoji/* /favicon.ico /fonts/* /headers/* /logo/* /media/* /reported-media/* /theme.css
    v1/media* v2/media v1/profile/avatar v1/profile/header x/groups/:id/avatar x/groups/:id/header`,
  "access to one account":
    `/log-in* /log-out /oauth/* /signed-in /sign-up* /setup /invite/* /confirm-email /forgot-password
    /reset-password /account-status v1/accounts v1/apps* v1/emails/* x/account/email x/account/log* x/account/password
    x/invitations* v1/admin/accounts/:id/approve v1/admin/accounts/:id/reject x/admin/accounts/:id/confirm
    x/admin/accounts/:id/reset_second_factors x/admin/accounts/:id/send_password_reset x/admin/accounts/:id/role
    x/admin/applications x/admin/invitations* x/admin/personal_invitations* x/join/:code/invitee`,
  "a person's own settings, which others cannot add to": `v1/filters* v2/filters* v1/lists v1/lists/:id v1/markers
    v1/preferences v1/push/* web/push_subscriptions/* v1/scheduled_statuses* x/email_preferences /unsubscribe x/presence
    x/timelines/for-you/controls x/groups x/groups/permission`,
  "the server's settings and state":
    `/.well-known/* /nodeinfo/* /health /ready /privacy-policy* /terms-of-service* x x/status
    x/doctor x/openapi.json v1/instance/* v1/custom_emojis v1/admin/canonical_email_blocks* v1/admin/email_domain_blocks*
    v1/admin/ip_blocks* x/admin/apps* x/admin/checklist x/admin/clock/* x/admin/cluster x/admin/documents/* x/admin/emoji*
    x/admin/keywords* x/admin/logo x/admin/mail* x/admin/preview x/admin/rules* x/admin/settings x/admin/sso* x/admin/storage
    x/admin/webhooks* x/admin/sign_up_hold`,
  "a queue of at most ten posts for each account": "x/admin/held_posts*",
  "it returns up to 10,000 accounts": "x/admin/accounts/selection",
  "it only queues the deletion of single accounts": "x/admin/batches/:id/delete",
  "only for groups of up to 1,000 members": "x/groups/:id/important*",
  "always empty": "v1/accounts/:id/identity_proofs v1/annual_reports* v1/domain_blocks",
  "one report or sanction": "v1/admin/reports/* x/admin/reports/* x/admin/appeals* x/sanctions*",
  "statistics of the staff count all rows of a period": "v1/admin/dimensions v1/admin/measures v1/admin/retention",
  "an app's names for the accounts, posts and hashtags of other routes": "x/app/* x/feeds/* x/followed_feeds",
  "the data set has no links and no announcements": `v1/timelines/link v1/trends/links v1/admin/trends/links*
    v1/announcements* x/admin/announcements*`
}

const matches = (entry: string, pattern: string): boolean => {
  const path = entry.startsWith("/") ? entry : `/api/${entry}`
  return path.endsWith("*") ? pattern.startsWith(path.slice(0, -1)) : pattern === path
}

export interface Scope {
  readonly notCalled: typeof notCalled
  /** By default, the routes of all methods count. */
  readonly method?: string
  /** The files that the messages name. */
  readonly story: string
  readonly list: string
}

const hot: Scope = { notCalled, story: "test/hot/story/", list: "test/hot/Routes.ts" }

export const problems = (
  settings: FrontSettings,
  requests: ReadonlySet<string>,
  scope: Scope = hot
): ReadonlyArray<string> => {
  const { api, pages } = FrontRoutes.make(settings, { files: ["/assets/:name"] })
  const all = [...api, ...pages].filter(({ method }) => method === (scope.method ?? method))
  const routes = new Map(all.map((one) => [`${one.method} ${one.pattern.replaceAll(":", "{")}`, one]))
  const find = makeFinder([...routes.keys()])
  for (const request of requests) routes.delete(find(request)!)
  const [left, entries] = [[...routes.values()], Object.values(scope.notCalled).join(" ").split(/\s+/)]
  return [
    ...left.filter(({ pattern }) => !entries.some((entry) => matches(entry, pattern)))
      .map(({ method, pattern }) => `Call ${method} ${pattern} in ${scope.story}, or list it in ${scope.list}`),
    ...entries.filter((entry) => !left.some(({ pattern }) => matches(entry, pattern)))
      .map((entry) => `Remove ${entry} from ${scope.list}`)
  ]
}
