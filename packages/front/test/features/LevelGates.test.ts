import { assert, it } from "@effect/vitest"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import { Effect, Record } from "effect"
import { SqlClient } from "effect/sql"
import { createECDH, randomBytes } from "node:crypto"
import { gates } from "../../src/features/LevelGates.ts"
import * as Apps from "../fixtures/Apps.ts"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import * as Receivers from "../fixtures/Receivers.ts"
import * as Staff from "../fixtures/Staff.ts"

/** The status beside an earlier process here, beside an earlier datacenter, and after the upgrade. */
const expected = {
  accountCustomFields: [503, 503, 200],
  appCells: [422, 422, 200],
  appPush: [422, 200, 200],
  feeds: [422, 422, 200],
  formatting: [422, 422, 200],
  importantPosts: [422, 422, 200],
  joinLinks: [503, 503, 200],
  ownersMailServer: [422, 422, 200],
  personalInvitations: [422, 422, 200],
  postCustomMerge: [503, 200, 200],
  reactions: [422, 422, 200],
  safetyMode: [422, 422, 200],
  vouching: [422, 422, 200],
  replyRules: [422, 422, 200]
}

/** A request for each gate. */
const prepare = Effect.fnUntraced(function*(client, sql) {
  const send = ({ token }, method, path, json = {}) => client.call(method, path, { token, json })
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const app = yield* Apps.add(client, owner, "Recipes")
  const ann = yield* app.person("ann")
  const device = { token: yield* Apps.sign(yield* app.key("signing", { scopes: "push" }), "ann") }
  const post = yield* client.post(ann, "Soup")
  const { body: group } = yield* send(owner, "POST", "/api/x/groups", { username: "cooks", visibility: "private" })
  const inGroup = yield* client.post(owner, "@cooks Dinner is at six")
  yield* send(owner, "PATCH", "/api/x/admin/settings", { formatting: false })
  const keys = {
    p256dh: createECDH("prime256v1").generateKeys("base64url"),
    auth: randomBytes(16).toString("base64url")
  }
  // It asks for no alerts, so nothing is sent.
  const subscription = { endpoint: "https://site.test/phone", keys }
  const custom = { stars: 5 }
  return {
    accountCustomFields: send({ token: app.server.secret }, "PATCH", `${Apps.accountsPath}/ann/custom`, { custom }),
    appCells: send(owner, "PATCH", app.path, { spread_accounts: true }),
    appPush: send(device, "POST", "/api/v1/push/subscription", { subscription }),
    feeds: send(ann, "POST", "/api/x/feeds/soup/follow"),
    formatting: send(owner, "PATCH", "/api/x/admin/settings", { formatting: true }),
    importantPosts: send(owner, "PUT", `/api/x/groups/${group.id}/important/${inGroup.id}`),
    joinLinks: send(owner, "POST", `/api/x/groups/${group.id}/link`),
    ownersMailServer: send(owner, "PUT", "/api/x/admin/mail", {
      host: "127.0.0.1",
      port: Number(new URL((yield* smtpSink).url).port),
      sender: "office@school.example"
    }),
    personalInvitations: send(owner, "POST", "/api/x/admin/personal_invitations", { people: [] }),
    postCustomMerge: send(ann, "PATCH", `/api/x/statuses/${post.id}/custom`, { custom }),
    reactions: send(ann, "PUT", `/api/x/statuses/${post.id}/reaction`, { emoji: "🎉" }),
    safetyMode: send(ann, "PUT", "/api/x/safety_mode", { duration: "day" }),
    vouching: send(owner, "POST", "/api/x/admin/batches", { action: "vouch", account_ids: [ann.id] }),
    replyRules: send(ann, "POST", "/api/v1/statuses", { status: "Stew", reply_policy: "mentioned" })
  }
})

it.live("each gate refuses with its status until the processes that matter are upgraded", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [sql, levels] = [yield* SqlClient.SqlClient, yield* FeatureLevelStore]
      const requests = yield* prepare(client, sql)
      const found = Record.map(gates, () => [])
      const tryAll = Effect.fnUntraced(function*(here, everywhere) {
        const cached = Effect.all([levels.allHere("featureLevels"), levels.allEverywhere("featureLevels")])
        yield* eventually(cached, (now) => now[0] === here && now[1] === everywhere)
        for (const [name, { refusal }] of Object.entries(gates)) {
          const { body, status } = yield* requests[name]
          if (status !== 200) assert.include(body.error, refusal.error, name)
          found[name].push(status)
        }
      })

      yield* sql`INSERT INTO machine_leases (machine, holder, marked_holder, expires_at)
        VALUES (900, '0.4', '0.4', millis_of(now()) + 600000)`
      yield* tryAll(false, false)
      yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (9, 'earlier', false, '{}')`
      yield* sql`DELETE FROM machine_leases WHERE machine = 900`
      yield* tryAll(true, false)
      yield* sql`DELETE FROM gossip_datacenters WHERE number = 9`
      yield* tryAll(true, true)
      assert.deepStrictEqual(found, expected)
    }),
    { settings: Receivers.settings }
  ))
