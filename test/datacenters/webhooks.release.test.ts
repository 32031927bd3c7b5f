/** Webhooks with two datacenters, which both store the rows that cause events. */
import { assert, inject, it } from "@effect/vitest"
import * as Webhooks from "@rookery/cluster/admin/Webhooks"
import { events } from "@rookery/domain/webhooks/Webhooks"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect, References } from "effect"
import { SqlClient } from "effect/sql"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

const rows = (at, query) => at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(query)))

/** Does what the commands do, also with bad input, and removes the hook. */
const manage = Effect.fnUntraced(function*({ run }, id, receiver) {
  const refused = (effect, says) => Effect.map(run(Effect.flip(effect)), ({ message }) => assert.match(message, says))
  const change = (typed) => Webhooks.change(id, typed, "")
  yield* refused(change({}), /give --url/)
  yield* refused(change({ url: "receiver" }), /url must be an address/)
  yield* refused(change({ events: "status.liked" }), /no event "status.liked"; there are account/)
  yield* refused(change({ events: " , " }), /at least one event/)
  yield* refused(Webhooks.add({ url: receiver.url, events: "report.created", isPrivate: false }, ""), /only a private/)
  yield* refused(Webhooks.repeat(id, "nothing"), /has no delivery "nothing"/)
  yield* refused(Webhooks.ping("1"), /there is no webhook "1"/)

  receiver.requests.length = 0
  receiver.secret = yield* run(Webhooks.rotate(id, ""))
  const [newest] = yield* run(Webhooks.recent(id, "delivered"))
  yield* run(Webhooks.repeat(id, String(newest.id)))
  yield* receiver.until(([event]) => event?.id === `msg_${newest.id}`)
  yield* run(change({ isEnabled: false }))
  yield* refused(Webhooks.ping(id), /turned off/)
  yield* run(Webhooks.remove(id, ""))
})

it.live("one datacenter sends each event, and any manages the hook", () =>
  Effect.gen(function*() {
    const { all } = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 2 })
    const [eastUrl, westUrl] = yield* Effect.forEach(all, Fronts.serve)
    const receiver = yield* WebhookReceiver.start
    const wanted = { url: receiver.url, events: events.join(), description: undefined, isPrivate: true }
    const hook = yield* all[0].run(Webhooks.add(wanted, ""))
    receiver.secret = hook.secret
    const everywhere = (query) =>
      Effect.forEach(all, (at) => People.until(query, rows(at, `SELECT 1 WHERE ${query}`), (found) => found.length > 0))
    yield* everywhere("EXISTS (SELECT FROM webhooks)")

    const join = (url, name) =>
      Effect.map(People.soon(name, People.signUp(url, name)), (person) => ({ ...People.at(person), id: person.id }))
    const [ann, bob] = [yield* join(eastUrl, "ann"), yield* join(westUrl, "bob")]
    const expected = ["account.created", "account.created", "account.approved", "account.approved"]
    /** `hasSpread` is true in a datacenter once it has stored the change. */
    const step = Effect.fnUntraced(function*(action, type, hasSpread) {
      const result = yield* action
      expected.push(type)
      yield* everywhere(hasSpread)
      yield* everywhere("NOT EXISTS (SELECT FROM webhook_deliveries WHERE state <> 'delivered')")
      assert.sameMembers(receiver.events().map((event) => event.type), expected)
      return result
    })
    yield* everywhere("(SELECT count(*) FROM accounts WHERE username <> '') = 2")

    const rename = ann.api("/accounts/update_credentials", { method: "PATCH", body: { display_name: "A" } })
    yield* step(rename, "account.updated", "EXISTS (SELECT FROM accounts WHERE display_name = 'A')")
    yield* step(bob.follow(ann.id), "follow.created", "EXISTS (SELECT FROM follows WHERE active)")
    const { id } = yield* step(ann.post("hello"), "status.created", "EXISTS (SELECT FROM posts)")
    yield* step(ann.edit(id, "edited"), "status.updated", "EXISTS (SELECT FROM posts WHERE version > 1)")
    yield* step(bob.like(id), "favourite.created", "EXISTS (SELECT FROM likes) OR EXISTS (SELECT FROM remote_likes)")
    const report = bob.api("/reports", { body: { account_id: ann.id } })
    yield* step(report, "report.created", "EXISTS (SELECT FROM reports)")
    const unfollow = bob.api(`/accounts/${ann.id}/unfollow`, { method: "POST" })
    yield* step(unfollow, "follow.deleted", "NOT EXISTS (SELECT FROM follows WHERE active)")
    yield* step(ann.remove(id), "status.deleted", "NOT EXISTS (SELECT FROM posts WHERE deleted_at IS NULL)")

    yield* manage(all[1], String(hook.id), receiver)
    yield* everywhere("NOT EXISTS (SELECT FROM webhooks)")
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 180_000)
