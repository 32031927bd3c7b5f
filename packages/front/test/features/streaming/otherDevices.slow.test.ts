/** A person's web apps learn of the writes of their other devices. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hash } from "node:crypto"
import { withFronts } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const event = "account_changed"

it.live("only the web app's other logins hear of a write, and not of frequent or refused ones", () =>
  withFronts(
    2,
    Effect.fnUntraced(function*([near, far]) {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = yield* Effect.forEach(["ann", "bob"], near.signUp)
      const hashOf = (token) => hash("sha256", token, "hex")
      const logIn = Effect.fnUntraced(function*(person, letter) {
        const token = letter.repeat(person.token.length)
        yield* sql`
          INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
          SELECT ${hashOf(token)}, (SELECT id FROM oauth_apps WHERE client_id = 'web'), account, scopes, created_at
          FROM oauth_tokens WHERE token_hash = ${hashOf(person.token)}`
        return { token }
      })
      const [desk, laptop, bobsDesk] = [yield* logIn(ann, "a"), yield* logIn(ann, "b"), yield* logIn(bob, "c")]
      const sockets = yield* Effect.forEach(
        [desk, laptop, ann, bobsDesk],
        (login) => Streams.socket(far.base, "/api/v1/streaming?stream=user", login)
      )
      const told = () => sockets.map(({ received }) => received.filter((one) => one.event === event).length)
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
      assert.deepStrictEqual(told(), [1, 0, 0, 1])

      yield* write(ann, `statuses/${id}/pin`)
      yield* Effect.all([Streams.events(sockets[0], event, 2), Streams.events(sockets[1], event, 1)])
    })
  ))
