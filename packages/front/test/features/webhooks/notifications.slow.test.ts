/** The event `notification.created`, with which an app pushes to phones. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { WebhookEvent } from "../../../src/features/webhooks/WebhookSchemas.ts"
import * as Apps from "../../fixtures/Apps.ts"
import { answerProblem } from "../../fixtures/Described.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import * as Staff from "../../fixtures/Staff.ts"

const event = "notification.created"
const described = {
  method: "POST",
  pattern: "/api/receiver",
  access: { kind: "open" },
  doc: { summary: "", answer: WebhookEvent }
}

it.live("a private hook gets the notifications that the users of apps get, and no others", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* Staff.member(client, sql, "olga", "owner")
      const app = yield* Apps.add(client, owner, "Runs")
      const [ada, bob] = [yield* app.person("user-1", { username: "ada" }), yield* app.person("user-2")]
      const cat = yield* client.signUp("cat")
      const by = ({ token }, path, json = {}, method = "POST") => client.ok(method, `/api/${path}`, { token, json })

      const triggers = sql`SELECT FROM pg_trigger WHERE tgname = 'webhook_notified'`
      const open = yield* Receivers.hook(client, owner, ["group.created"])
      assert.isEmpty(yield* triggers, "it costs nothing while no hook wants it")
      const change = { token: owner.token, json: { events: [event] } }
      const refused = yield* client.call("PATCH", `/api/x/admin/webhooks/${open.id}`, change)
      assert.include(refused.text, `only a private hook gets ${event}`)
      const hook = yield* Receivers.hook(client, owner, [event], { private: true })
      assert.lengthOf(yield* triggers, 1)

      const during = Effect.fnUntraced(function*(...actions) {
        yield* Effect.all([...actions, hook.ok("POST", "/ping"), hook.settled])
        const got = hook.events().filter(({ type }) => type === event).map(({ data }) => data)
        for (const { body } of hook.requests.splice(0)) {
          assert.isUndefined(answerProblem(described, { status: 200, body }))
        }
        return got
      })
      const typesDuring = (...actions) =>
        Effect.map(during(...actions), (all) => all.map(({ notification }) => notification.type))

      const post = yield* client.post(ada, "Ran 5 km")
      const ofPost = (verb) => by(bob, `v1/statuses/${post.id}/${verb}`)
      const [liked] = yield* during(ofPost("favourite"))
      assert.deepNestedInclude(liked, {
        "account.external_id": "user-1",
        "notification.type": "favourite",
        "notification.account.external_id": "user-2",
        "notification.status.id": post.id
      })
      assert.isEmpty(yield* during(ofPost("unfavourite"), ofPost("favourite")))
      const message = client.post(cat, "@ada psst", { visibility: "direct" })
      const ofApp = by({ token: app.server.secret }, "x/app/accounts/user-1/notifications", { text: "Well done" })
      assert.sameMembers(yield* typesDuring(message, ofApp, by(bob, `v1/accounts/${ada.id}/follow`)), [
        "mention",
        "app.message",
        "follow"
      ])
      assert.isEmpty(yield* during(client.post(ada, "@cat is no user of an app")))

      const asReplicated = sql.withTransaction(Effect.all([
        sql`SELECT set_config('rookery.quiet', 'on', true)`,
        sql`SELECT FROM notify_about(ARRAY[${ada.id}::bigint], 9, 1, ${cat.id}::bigint, NULL)`,
        sql`SELECT FROM webhook_deliveries WHERE event = ${event} AND state = 'pending'`
      ]))
      assert.lengthOf((yield* asReplicated)[2], 1, "what another datacenter causes is queued too")

      const admin = { token: owner.token }
      yield* during(by(ada, `v1/accounts/${bob.id}/follow`, { notify: true }))
      for (const [type, undo] of [["disable", "enable"], ["suspend", "unsuspend"]]) {
        const lockOut = by(admin, `v1/admin/accounts/${ada.id}/action`, { type })
        assert.isEmpty(yield* during(lockOut, client.post(bob, "For followers", { visibility: "private" })), type)
        yield* during(by(admin, `v1/admin/accounts/${ada.id}/${undo}`))
      }
      assert.deepStrictEqual(yield* typesDuring(client.post(bob, "Welcome back")), ["status"])

      const filter = { title: "x", context: ["notifications"], filter_action: "hide" }
      const mention = client.post(cat, "@ada hello")
      const obstacles = [
        [by(ada, "v2/filters", { ...filter, keywords_attributes: [{ keyword: "no" }] }), client.post(cat, "@ada no")],
        [by(ada, `v1/accounts/${cat.id}/mute`), mention, by(ada, `v1/accounts/${cat.id}/unmute`)],
        [by(ada, `v1/accounts/${cat.id}/block`), mention, by(ada, `v1/accounts/${cat.id}/unblock`)],
        [by(ada, "v2/notifications/policy", { for_not_following: "filter" }, "PUT"), mention]
      ]
      for (const steps of obstacles) assert.isEmpty(yield* during(...steps))
    }),
    { settings: Receivers.settings }
  ))
