/** Tests set-up links, the owner's settings, and roles. */
import { assert, describe, it } from "@effect/vitest"
import type { Role } from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import { defaults as defaultOptions } from "@rookery/domain/instance/Options"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Front from "../../../src/Front.ts"
import * as OtherDatacenters from "../../../src/OtherDatacenters.ts"
import {
  type Client,
  eventually,
  makeClient,
  type Options,
  settingsOf,
  withFront,
  withFronts
} from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { keyOf, newAccount, server, submit } from "../../fixtures/SetupForm.ts"

/** Starts one more front on the same database, and returns the link that it would print. */
const startFront = Effect.fnUntraced(function*(frontId: string, settings: Options["settings"] = {}) {
  const front = yield* Front.serve(settingsOf({ settings: { frontId, ...settings } }), yield* OtherDatacenters.none)
  return {
    client: makeClient(`http://${front.host}:${front.port}`),
    link: yield* front.setupLink,
    nextLink: front.setupLink
  }
})

const accounts = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`SELECT username, admin, role FROM accounts ORDER BY username`
)

const setRole = (id: string, role: Role) =>
  Effect.flatMap(StaffStore, (store) => store.setRole(AccountId.make(BigInt(id)), role))

const withRole = Effect.fnUntraced(function*(client: Client, name: string, role: Role) {
  const person = yield* client.signUp(name)
  yield* setRole(person.id, role)
  return { id: person.id, token: yield* Moderators.tokenFor(person, "read write admin:read admin:write") }
})

const described = (client: Client) =>
  Effect.map(client.ok("GET", "/api/v2/instance"), ({ contact, description, title }) => ({
    title,
    description,
    contact_email: contact.email
  }))

describe("a set-up link", () => {
  it.live.each(["owner", "admin"])(
    "is mentioned on the start page until there is an %s, also without the web app",
    (role) =>
      withFront(Effect.fnUntraced(function*(client) {
        const start = Effect.map(client.call("GET", "/", { headers: { accept: "text/html" } }), ({ text }) => text)
        assert.include(yield* start, "open the setup link that is in its terminal or its log")
        yield* withRole(client, "olga", role)
        assert.notInclude(yield* start, "setup link")
      }))
  )

  it.live("creates the owner once, also while sign-ups are closed, and nothing else does", () =>
    withFronts(0, () =>
      Effect.gen(function*() {
        const { client, link, nextLink } = yield* startFront("a", { registrationsOpen: false })
        const key = keyOf(link)
        for (const wrong of ["", "x", key.slice(1), `${key} `]) {
          assert.strictEqual((yield* client.call("GET", `/setup?key=${encodeURIComponent(wrong)}`)).status, 410)
          assert.strictEqual((yield* submit(client, wrong, newAccount("eve"))).status, 410)
        }
        assert.include(
          (yield* client.call("GET", `/setup?key=${key}`, { headers: { "accept-language": "de" } })).text,
          "Dein Server"
        )

        const refusals = [
          [{ title: " \u200b" }, "title"],
          [{ description: "x".repeat(501) }, "description"],
          [{ contact_email: "a@b.example,c@d.example" }, "contact_email"],
          [{ password: "password" }, "password"],
          [{ username: "a b" }, "username"]
        ] as const
        for (const [change, field] of refusals) {
          const { status, text } = yield* submit(client, key, { ...newAccount("admin"), ...change })
          assert.deepStrictEqual(
            [status, text.includes(`id="${field}-problem"`), text.includes("<bread>")],
            [422, true, false],
            field
          )
        }
        assert.deepStrictEqual([yield* accounts, (yield* described(client)).title], [[], "Test"])

        assert.strictEqual((yield* submit(client, key, newAccount("admin"))).status, 200)
        assert.deepStrictEqual(yield* described(client), server)
        assert.strictEqual((yield* submit(client, key, newAccount("eve"))).status, 410)
        assert.deepStrictEqual(yield* accounts, [{ username: "admin", admin: true, role: "owner" }])
        const log = yield* (yield* SqlClient.SqlClient)`SELECT action FROM moderation_log WHERE actor = account`
        assert.deepStrictEqual(log, [{ action: "change_role" }])
        assert.lengthOf(yield* Effect.flatMap(SqlClient.SqlClient, (sql) => sql`SELECT WHERE spam_protection()`), 1)
        assert.isUndefined(yield* nextLink)
        assert.deepStrictEqual(yield* described((yield* startFront("b")).client), server)
      })))

  for (
    const [answers, isMembersOnly] of [
      [{ sign_up: "invitation", readers: "members" }, true],
      [{ sign_up: "invitation", readers: "everybody" }, false],
      [{ sign_up: "invitation" }, false]
    ] as const
  ) {
    it.live(`suggests members only for a closed server, and saves ${JSON.stringify(answers)}`, () =>
      withFronts(0, () =>
        Effect.gen(function*() {
          const { client, link } = yield* startFront("a")
          const key = keyOf(link)
          const fields = { ...newAccount("pat"), ...answers }
          const chosen = ({ text }: { text: string }) => /name="readers" value="(\w+)" checked/.exec(text)![1]
          assert.strictEqual(chosen(yield* client.call("GET", `/setup?key=${key}`)), "everybody")
          const refused = yield* submit(client, key, { ...fields, readers: "friends" })
          assert.deepStrictEqual([refused.status, chosen(refused), yield* accounts], [422, "members", []])
          assert.strictEqual((yield* submit(client, key, fields)).status, 200)
          assert.strictEqual((yield* client.ok("GET", "/api/v2/instance")).members_only, isMembersOnly)
          assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/public")).status, isMembersOnly ? 401 : 200)
        })))
  }

  it.live("makes one owner and one account of many claims at once, with the links of several fronts", () =>
    withFronts(0, () =>
      Effect.gen(function*() {
        const fronts = [yield* startFront("a"), yield* startFront("b")]
        const answers = yield* Effect.forEach(
          [0, 1, 2, 3, 4, 5],
          (n) =>
            submit(fronts[n % 2]!.client, keyOf(fronts[n < 3 ? 0 : 1]!.link), {
              ...newAccount(`p${n}`),
              title: `By p${n}`
            }),
          { concurrency: "unbounded" }
        )
        const winner = answers.findIndex(({ status }) => status === 200)
        assert.lengthOf(answers.filter(({ status }) => status === 409 || status === 410), 5)
        assert.deepStrictEqual(yield* accounts, [{ username: `p${winner}`, admin: true, role: "owner" }])
        assert.strictEqual((yield* described(fronts[winner % 2]!.client)).title, `By p${winner}`)
      }), { slowHashes: true }))

  it.live("promotes an existing account that knows its password, and leaves the admins of an earlier version as they are", () =>
    withFront((first) =>
      Effect.gen(function*() {
        yield* Moderators.make(first, "mona")
        yield* first.signUp("ann")
        const { client, link } = yield* startFront("a")
        const existing = { account: "existing", username: "ann@rookery.example" }
        assert.strictEqual((yield* submit(client, keyOf(link), { ...existing, password: "wrong horse" })).status, 422)
        assert.strictEqual((yield* submit(client, keyOf(link), newAccount("ann"))).status, 422)
        assert.strictEqual((yield* submit(client, keyOf(link), { ...existing, password: "correct horse" })).status, 200)
        assert.deepStrictEqual(yield* accounts, [
          { username: "ann", admin: true, role: "owner" },
          { username: "mona", admin: true, role: null }
        ])
      })
    ))

  it.live("expires, and stays dead when an owner has come and gone", () =>
    withFronts(0, () =>
      Effect.gen(function*() {
        const { client, link, nextLink } = yield* startFront("a")
        const statusOf = (one: string | undefined) =>
          Effect.map(client.call("GET", `/setup?key=${keyOf(one)}`), ({ status }) => status)
        const ann = yield* withRole(client, "ann", "owner")
        yield* setRole(ann.id, "admin")
        const second = yield* nextLink
        assert.deepStrictEqual([yield* statusOf(link), yield* statusOf(second)], [410, 200])
        yield* (yield* SqlClient.SqlClient)`UPDATE setup_links SET expires_at = expires_at - interval '24 hours'`
        assert.strictEqual(yield* statusOf(second), 410)
      })))
})

describe("the server's settings", () => {
  it.live("change on all fronts without a restart, unless the environment sets them", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { client: fixed, link } = yield* startFront("a", { title: "Fixed", fixedBy: { title: "INSTANCE_TITLE" } })
        assert.include((yield* fixed.call("GET", `/setup?key=${keyOf(link)}`)).text, "INSTANCE_TITLE")
        const { token } = yield* withRole(client, "ann", "owner")
        const save = (at: Client, json: object) => at.call("PATCH", "/api/x/admin/settings", { token, json })
        assert.strictEqual((yield* save(client, { ...server, title: " Rook\r\nWood " })).body.title, "Rook Wood")
        for (const path of ["/api/v1/instance", "/nodeinfo/2.0", "/api/x", "/api/x/openapi.json", "/forgot-password"]) {
          assert.include((yield* client.call("GET", path)).text, "Rook Wood", path)
        }
        yield* eventually(described(fixed), ({ description }) => description === server.description)
        assert.deepStrictEqual(yield* fixed.ok("GET", "/api/x/admin/settings", { token }), {
          ...server,
          ...defaultOptions,
          spam_protection: true,
          post_characters_max: 500,
          post_characters_fixed: false,
          file_megabytes_max: 40,
          sends_mail: false,
          sign_up_limited: false,
          backend_only: false,
          title: "Fixed",
          fixed_by: { title: "INSTANCE_TITLE", description: null, contact_email: null }
        })

        const overridden = yield* save(fixed, { title: "Other", description: "Lost" })
        assert.deepStrictEqual(
          [overridden.status, overridden.body.error],
          [422, "Validation failed: title is set by the environment variable INSTANCE_TITLE"]
        )
        assert.hasAllKeys(
          (yield* save(client, { title: "", description: "Lost", contact_email: "nobody" })).body.details,
          ["title", "contact_email"]
        )
        assert.deepInclude((yield* save(client, { contact_email: "root@localhost" })).body, {
          ...server,
          contact_email: "root@localhost"
        })
      })
    ))
})

describe("roles", () => {
  it.live("appear in the API, and each may do what those below it may", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const people = yield* Effect.forEach(
          ["none", "moderator", "admin", "owner"] as const,
          (role, n) => withRole(client, `p${n}`, role)
        )
        const seen = yield* Effect.forEach(
          people,
          Effect.fnUntraced(function*({ id, token }) {
            const { role } = yield* client.ok("GET", "/api/v1/accounts/verify_credentials", { token })
            const { roles } = yield* client.ok("GET", `/api/v1/accounts/${id}`)
            const answers = yield* Effect.forEach([
              ["GET", "reports"],
              ["GET", "figures"],
              ["GET", "settings"],
              ["PATCH", "settings"]
            ], ([method, path]) => client.call(method!, `/api/x/admin/${path}`, { token }))
            return [
              role.name,
              role.permissions,
              roles.map(({ name }: { name: string }) => name),
              answers.map(({ status }) => status)
            ]
          })
        )
        assert.deepStrictEqual(seen, [
          ["", "0", [], [403, 403, 403, 403]],
          ["Moderator", "1044", ["Moderator"], [200, 403, 403, 403]],
          ["Admin", "1", ["Admin"], [200, 200, 403, 403]],
          ["Owner", "1", ["Owner"], [200, 200, 200, 200]]
        ])

        const targets = [people[0], yield* withRole(client, "other", "moderator"), people[2]!, people[3]!]
        const tryAll = ({ token }: { token: string }, verb: string) =>
          Effect.forEach(
            targets,
            ({ id }) =>
              Effect.map(client.call("POST", `/api/x/admin/accounts/${id}/${verb}`, { token }), ({ status }) => status)
          )
        assert.deepStrictEqual(yield* tryAll(people[1]!, "suspend"), [200, 403, 403, 403])
        assert.deepStrictEqual(yield* tryAll(people[2]!, "suspend"), [200, 200, 403, 403])
        assert.deepStrictEqual(yield* tryAll(people[1]!, "unsuspend"), [200, 403, 403, 403])
      })
    ))
})
