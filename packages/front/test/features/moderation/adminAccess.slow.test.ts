/** Calls every route of the staff with every role and scope. */
import { assert, it } from "@effect/vitest"
import * as Roles from "@rookery/domain/accounts/Roles"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import * as Scopes from "../../../src/features/auth/Scopes.ts"
import type { Route } from "../../../src/http/Route.ts"
import { routed } from "../../fixtures/ContractPaths.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"

/** The lowest role and the scope of each route. `v1`, `v2` and `x` stand for `/api/v1/admin` and so on. */
const table = `
moderator admin:read:accounts                GET    v1/accounts
moderator admin:read:accounts                GET    v1/accounts/:id
admin     admin:write:accounts               DELETE v1/accounts/:id
moderator admin:write:accounts               POST   v1/accounts/:id/action
moderator admin:write:accounts               POST   v1/accounts/:id/approve
moderator admin:write:accounts               POST   v1/accounts/:id/enable
moderator admin:write:accounts               POST   v1/accounts/:id/reject
moderator admin:write:accounts               POST   v1/accounts/:id/unsensitive
moderator admin:write:accounts               POST   v1/accounts/:id/unsilence
moderator admin:write:accounts               POST   v1/accounts/:id/unsuspend
admin     admin:read:canonical_email_blocks  GET    v1/canonical_email_blocks
admin     admin:write:canonical_email_blocks POST   v1/canonical_email_blocks
admin     admin:read:canonical_email_blocks  GET    v1/canonical_email_blocks/:id
admin     admin:write:canonical_email_blocks DELETE v1/canonical_email_blocks/:id
admin     admin:read:canonical_email_blocks  POST   v1/canonical_email_blocks/test
admin     admin:read                         POST   v1/dimensions
admin     admin:read:email_domain_blocks     GET    v1/email_domain_blocks
admin     admin:write:email_domain_blocks    POST   v1/email_domain_blocks
admin     admin:read:email_domain_blocks     GET    v1/email_domain_blocks/:id
admin     admin:write:email_domain_blocks    DELETE v1/email_domain_blocks/:id
admin     admin:read:ip_blocks               GET    v1/ip_blocks
admin     admin:write:ip_blocks              POST   v1/ip_blocks
admin     admin:read:ip_blocks               GET    v1/ip_blocks/:id
admin     admin:write:ip_blocks              DELETE v1/ip_blocks/:id
admin     admin:write:ip_blocks              PUT    v1/ip_blocks/:id
admin     admin:write:ip_blocks              PATCH  v1/ip_blocks/:id
admin     admin:read                         POST   v1/measures
moderator admin:read:reports                 GET    v1/reports
moderator admin:read:reports                 GET    v1/reports/:id
moderator admin:write:reports                PUT    v1/reports/:id
moderator admin:write:reports                PATCH  v1/reports/:id
moderator admin:write:reports                POST   v1/reports/:id/assign_to_self
moderator admin:write:reports                POST   v1/reports/:id/reopen
moderator admin:write:reports                POST   v1/reports/:id/resolve
moderator admin:write:reports                POST   v1/reports/:id/unassign
admin     admin:read                         POST   v1/retention
moderator admin:read                         GET    v1/trends/links
moderator admin:write                        POST   v1/trends/links/:id/approve
moderator admin:write                        POST   v1/trends/links/:id/reject
moderator admin:read                         GET    v1/trends/links/publishers
moderator admin:write                        POST   v1/trends/links/publishers/:id/approve
moderator admin:write                        POST   v1/trends/links/publishers/:id/reject
moderator admin:read                         GET    v1/trends/statuses
moderator admin:write                        POST   v1/trends/statuses/:id/approve
moderator admin:write                        POST   v1/trends/statuses/:id/reject
moderator admin:read                         GET    v1/trends/tags
moderator admin:write                        POST   v1/trends/tags/:id/approve
moderator admin:write                        POST   v1/trends/tags/:id/reject
moderator admin:read:accounts                GET    v2/accounts
moderator admin:read:accounts                GET    x/accounts
moderator admin:read:accounts                GET    x/accounts/:id
admin     admin:write:accounts               POST   x/accounts/:id/confirm
moderator admin:read                         GET    x/accounts/:id/posts
admin     admin:write:accounts               POST   x/accounts/:id/rename
admin     admin:write:accounts               POST   x/accounts/:id/reset_second_factors
admin     admin:write:accounts               PUT    x/accounts/:id/role
moderator admin:read:accounts                GET    x/accounts/:id/sanctions
admin     admin:write:accounts               POST   x/accounts/:id/send_password_reset
moderator admin:write:accounts               POST   x/accounts/:id/suspend
moderator admin:write:accounts               POST   x/accounts/:id/unsuspend
moderator admin:read:accounts                GET    x/accounts/search
moderator admin:read:accounts                GET    x/accounts/selection
admin     admin:read                         GET    x/announcements
admin     admin:write                        POST   x/announcements
admin     admin:write                        PATCH  x/announcements/:id
admin     admin:write                        DELETE x/announcements/:id
moderator admin:read:accounts                GET    x/appeals
moderator admin:write:accounts               POST   x/appeals/:id/approve
moderator admin:write:accounts               POST   x/appeals/:id/reject
moderator admin:read:accounts                GET    x/applications
owner     admin:read                         GET    x/apps
owner     admin:write                        POST   x/apps
owner     admin:write                        PATCH  x/apps/:id
owner     admin:write                        DELETE x/apps/:id
owner     admin:write                        POST   x/apps/:id/keys
owner     admin:write                        DELETE x/apps/:id/keys/:key
moderator admin:read:accounts                GET    x/batches
moderator admin:write:accounts               POST   x/batches
moderator admin:read:accounts                GET    x/batches/:id
moderator admin:read:accounts                GET    x/batches/:id/rejected
admin     admin:write:accounts               POST   x/batches/:id/delete
moderator admin:write:accounts               POST   x/batches/:id/undo
owner     admin:read                         GET    x/checklist
owner     admin:write                        POST   x/clock/confirm
admin     admin:read                         GET    x/cluster
admin     admin:read                         GET    x/cluster/posts/:id
admin     admin:read                         GET    x/documents/:kind
admin     admin:write                        POST   x/documents/:kind
admin     admin:write                        DELETE x/documents/:kind/:date
admin     admin:read                         GET    x/emoji
admin     admin:write                        POST   x/emoji
admin     admin:write                        PATCH  x/emoji/:shortcode
admin     admin:write                        DELETE x/emoji/:shortcode
admin     admin:read                         GET    x/figures
admin     admin:read                         GET    x/for_you
moderator admin:read:accounts                GET    x/groups
moderator admin:read                         GET    x/groups/:id/timeline
moderator admin:read:reports                 GET    x/held_posts
moderator admin:write:reports                POST   x/held_posts/:id/approve
moderator admin:write:reports                POST   x/held_posts/:id/reject
moderator admin:read:accounts                GET    x/invitations
moderator admin:write:accounts               POST   x/invitations/:id/revoke
moderator admin:read:reports                 GET    x/keywords
moderator admin:write:reports                POST   x/keywords
moderator admin:write:reports                DELETE x/keywords/:id
moderator admin:read                         GET    x/log
owner     admin:write                        PUT    x/logo
owner     admin:write                        DELETE x/logo
owner     admin:read                         GET    x/mail
owner     admin:write                        PUT    x/mail
owner     admin:write                        DELETE x/mail
owner     admin:write                        POST   x/mail/test
admin     admin:read:accounts                GET    x/personal_invitations
admin     admin:write:accounts               POST   x/personal_invitations
admin     admin:write:accounts               POST   x/personal_invitations/preview
moderator admin:write                        DELETE x/posts/:id
moderator admin:read                         GET    x/posts/:id
moderator admin:read                         GET    x/overview
admin     admin:read                         POST   x/preview
moderator admin:read:reports                 GET    x/reports
moderator admin:read:reports                 GET    x/reports/:id
moderator admin:write:reports                PATCH  x/reports/:id
moderator admin:write:reports                POST   x/reports/:id/assign_to_self
moderator admin:read:reports                 GET    x/reports/:id/notes
moderator admin:write:reports                POST   x/reports/:id/notes
moderator admin:write:reports                DELETE x/reports/:id/notes/:note
moderator admin:write:reports                POST   x/reports/:id/reopen
moderator admin:write:reports                POST   x/reports/:id/resolve
moderator admin:write:reports                POST   x/reports/:id/unassign
moderator admin:read:reports                 GET    x/reports/count
moderator admin:write:reports                POST   x/reports/resolve
admin     admin:read                         GET    x/rules
admin     admin:write                        POST   x/rules
admin     admin:write                        PATCH  x/rules/:id
admin     admin:write                        DELETE x/rules/:id
owner     admin:read                         GET    x/settings
owner     admin:write                        PATCH  x/settings
moderator admin:write:accounts               PUT    x/sign_up_hold
moderator admin:write:accounts               DELETE x/sign_up_hold
admin     admin:read                         GET    x/storage
owner     admin:read                         GET    x/sso
owner     admin:write                        PUT    x/sso
owner     admin:write                        DELETE x/sso
owner     admin:write                        PATCH  x/sso
owner     admin:read                         GET    x/sso/lockouts
owner     admin:read                         GET    x/webhooks
owner     admin:write                        POST   x/webhooks
owner     admin:read                         GET    x/webhooks/:id
owner     admin:write                        PATCH  x/webhooks/:id
owner     admin:write                        DELETE x/webhooks/:id
owner     admin:read                         GET    x/webhooks/:id/deliveries
owner     admin:write                        POST   x/webhooks/:id/deliveries/:delivery/repeat
owner     admin:write                        POST   x/webhooks/:id/ping
owner     admin:write                        POST   x/webhooks/:id/repeat_failed
owner     admin:write                        POST   x/webhooks/:id/rotate
`

const nameOf = ({ method, pattern }: Route) => `${method} ${pattern.replace(/^\/api\/(\w+)\/admin/, "$1")}`

const routes = routed.filter(({ pattern, role }) => role !== undefined || pattern.includes("/admin/"))

const rows = table.trim().split("\n").map((line) => {
  const [role, scope, method, path] = line.split(/ +/)
  return { role: role as Roles.Role, scope: scope!, name: `${method} ${path}` }
})

it("the table has every route of the staff", () => {
  assert.sameMembers(rows.map(({ name }) => name), routes.map(nameOf))
})

it.live("each route needs its role and its scope", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const wrong: Array<string> = []
      for (const role of Roles.all) {
        const person = yield* client.signUp(`the_${role}_one`)
        yield* (yield* StaffStore).setRole(BigInt(person.id), role)
        const tokens = new Map<string, string>()
        const tokenWith = Effect.fnUntraced(function*(scopes: string) {
          if (!tokens.has(scopes)) tokens.set(scopes, yield* Moderators.tokenFor(person, scopes))
          return tokens.get(scopes)!
        })
        for (const { name, role: needed, scope } of rows) {
          const { method, pattern } = routes.find((route) => nameOf(route) === name)!
          const parent = scope.split(":").slice(0, 2).join(":")
          const allOthers = Scopes.all.filter((one) => one !== scope && one !== parent).join(" ")
          for (const scopes of new Set([scope, parent, allOthers])) {
            const token = yield* tokenWith(scopes)
            // No record has this id, so an allowed call changes nothing.
            const { status } = yield* client.call(method, pattern.replaceAll(/:\w+/g, "7"), { token })
            const isAllowed = Roles.isAtLeast(role, needed) && scopes !== allOthers
            const isRight = isAllowed ? [200, 400, 404, 422].includes(status) : status === 403
            if (!isRight) wrong.push(`${name}: ${status} for ${role} with ${scopes === allOthers ? "others" : scopes}`)
          }
        }
      }
      for (const route of routes) {
        const { status } = yield* client.call(route.method, route.pattern.replaceAll(/:\w+/g, "7"))
        if (status !== 401) wrong.push(`${nameOf(route)}: ${status} without a token`)
      }
      assert.deepStrictEqual(wrong, [])
    })
  ))
