/** Web apps learn of the writes of a person's other devices, and of edits of the profile that they show. */
import { assert, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import { invalidationSubject } from "@rookery/protocol/BusMessages"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hash } from "node:crypto"
import { withFronts } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const event = "account_changed"

const hashOf = (token) => hash("sha256", token, "hex")

/** Makes a login of the web app. */
const logIn = Effect.fnUntraced(function*(person, letter) {
  const sql = yield* SqlClient.SqlClient
  const token = letter.repeat(person.token.length)
  yield* sql`
    INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
    SELECT ${hashOf(token)}, (SELECT id FROM oauth_apps WHERE client_id = 'web'), account, scopes, created_at
    FROM oauth_tokens WHERE token_hash = ${hashOf(person.token)}`
  return { token }
})

const counts = (sockets, name) => sockets.map(({ received }) => received.filter((one) => one.event === name).length)

it.live("only the web app's other logins hear of a write, and not of frequent or refused ones", () =>
  withFronts(
    2,
    Effect.fnUntraced(function*([near, far]) {
      const [ann, bob] = yield* Effect.forEach(["ann", "bob"], near.signUp)
      const [desk, laptop, bobsDesk] = [yield* logIn(ann, "a"), yield* logIn(ann, "b"), yield* logIn(bob, "c")]
      const sockets = yield* Effect.forEach(
        [desk, laptop, ann, bobsDesk],
        (login) => Streams.socket(far.base, "/api/v1/streaming?stream=user", login)
      )
      const write = ({ token }, path, json = {}) => near.ok("POST", `/api/v1/${path}`, { token, json })

      const { id } = yield* near.post(ann, "mine")
      yield* write(ann, `statuses/${id}/favourite`)
      yield* write(ann, "markers", { home: { last_read_id: id } })
      assert.strictEqual((yield* near.call("POST", "/api/v1/lists", { token: ann.token, json: {} })).status, 422)
      yield* write(laptop, `statuses/${id}/bookmark`)
      yield* Streams.events(sockets[0], event, 1)
      // Bob's event comes in a later round, so all events of the first have arrived by then.
      yield* write(bob, "lists", { title: "Birds" })
      yield* Streams.events(sockets[3], event, 1)
      assert.deepStrictEqual(counts(sockets, event), [1, 0, 0, 1])
      assert.deepStrictEqual(counts(sockets, "interactions_changed"), [1, 1, 0, 0])

      yield* write(ann, `statuses/${id}/pin`)
      yield* Effect.all([Streams.events(sockets[0], event, 2), Streams.events(sockets[1], event, 1)])
      yield* write(ann, "statuses", { status: "later", scheduled_at: new Date(Date.now() + 3_600_000).toISOString() })
      yield* Streams.events(sockets[0], event, 3)
    })
  ))

it.live("a crowd's likes share their messages on the bus, and each person's web app hears of its own", () =>
  withFronts(
    2,
    Effect.fnUntraced(function*([near, far]) {
      const crowd = yield* Effect.forEach(Array.from({ length: 12 }, (_, i) => `fan${i}`), near.signUp)
      const { id } = yield* near.post(crowd[0], "Like this")
      const sockets = yield* Effect.forEach(crowd, (fan, i) =>
        Effect.flatMap(
          logIn(fan, "abcdefghijkl"[i]),
          (desk) => Streams.socket(far.base, "/api/v1/streaming?stream=user", desk)
        ))
      let messages = 0
      const onDelivery = ({ data }) => void (messages += Number(Buffer.from(data).includes("isInteraction")))
      yield* (yield* Bus).subscribe(invalidationSubject, { onDelivery })

      yield* Effect.forEach(crowd, (fan) => near.ok("POST", `/api/v1/statuses/${id}/favourite`, fan), {
        concurrency: "unbounded"
      })
      yield* Effect.forEach(sockets, (socket) => Streams.events(socket, "interactions_changed", 1))
      assert.isAbove(messages, 0)
      assert.isBelow(messages, crowd.length)
    }, Effect.scoped)
  ))

it.live("a web app hears of edits of the profile or the group that it shows", () =>
  withFronts(
    2,
    Effect.fnUntraced(function*([near, far]) {
      const changed = "profile_changed"
      const [ann, bob, eve] = yield* Effect.forEach(["ann", "bob", "eve"], near.signUp)
      const group = yield* near.ok("POST", "/api/x/groups", {
        ...ann,
        json: { username: "chess", visibility: "public" }
      })
      const desk = yield* logIn(bob, "a")
      const shows = Effect.fnUntraced(function*(login, fields) {
        const socket = yield* Streams.socket(far.base, "/api/v1/streaming?stream=user", login)
        socket.send({ type: "subscribe", stream: "user", ...fields })
        socket.send({ type: "ping" })
        yield* Streams.events(socket, "pong", 1)
        return socket
      })
      const sockets = [
        yield* shows(desk, { profile: ann.id }),
        yield* shows(desk, { stream: "group", group: group.id }),
        // Only the group's own stream checks who may read the group.
        yield* shows(desk, { profile: group.id }),
        yield* shows(desk, { profile: bob.id }),
        yield* shows(bob, { profile: ann.id }),
        yield* shows(desk, { profile: eve.id })
      ]
      // Nobody else may learn when somebody changes a private setting.
      yield* near.ok("PATCH", "/api/v1/accounts/update_credentials", { ...eve, json: { source: { language: "fa" } } })
      yield* near.ok("PATCH", "/api/v1/accounts/update_credentials", { ...ann, json: { note: "Birds" } })
      yield* Streams.events(sockets[0], changed, 1)
      const inGroup = yield* near.post(ann, "Rules", { group_id: group.id })
      yield* near.ok("PUT", `/api/x/groups/${group.id}/pins/${inGroup.id}`, ann)
      yield* Streams.events(sockets[1], changed, 1)
      yield* near.ok("POST", `/api/v1/statuses/${(yield* near.post(ann, "mine")).id}/pin`, ann)
      yield* Streams.events(sockets[0], changed, 2)
      assert.deepStrictEqual(counts(sockets, changed), [2, 1, 0, 0, 0, 0])
    })
  ))

it.live("nobody hears of an edit across a block, and only followers of the pin of a followers-only post", () =>
  withFronts(
    2,
    Effect.fnUntraced(function*([near, far]) {
      const changed = "profile_changed"
      const [ann, fan, stranger, blocked] = yield* Effect.forEach(["ann", "fan", "stranger", "blocked"], near.signUp)
      yield* near.ok("POST", `/api/v1/accounts/${ann.id}/follow`, fan)
      yield* near.ok("POST", `/api/v1/accounts/${blocked.id}/block`, ann)
      const sockets = yield* Effect.forEach(
        [fan, stranger, blocked],
        Effect.fnUntraced(function*(person, i) {
          const socket = yield* Streams.socket(
            far.base,
            "/api/v1/streaming?stream=user",
            yield* logIn(person, "abc"[i])
          )
          socket.send({ type: "subscribe", stream: "user", profile: ann.id })
          socket.send({ type: "ping" })
          yield* Streams.events(socket, "pong", 1)
          return socket
        })
      )
      const [secret, open] = [yield* near.post(ann, "psst", { visibility: "private" }), yield* near.post(ann, "hello")]
      for (const [i, path] of [`${secret.id}/pin`, `${secret.id}/unpin`, `${open.id}/pin`].entries()) {
        yield* near.ok("POST", `/api/v1/statuses/${path}`, ann)
        yield* Streams.events(sockets[0], changed, i + 1)
      }
      // Each answer follows the events that were sent before it.
      for (const socket of sockets) socket.send({ type: "ping" })
      yield* Effect.forEach(sockets, (socket) => Streams.events(socket, "pong", 2))
      assert.deepStrictEqual(counts(sockets, changed), [3, 1, 0])
    })
  ))
