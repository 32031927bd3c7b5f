/** Tests the answer to a like, which is made of the front's copy of the post and the counters of the commit. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { counterOf } from "../../fixtures/CounterOf.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"

const count = (...names: Array<string>) =>
  names.reduce((sum, name) => sum + counterOf(`rookery_postgres_operations_total{operation="PostStore.${name}"}`), 0)

it.live("a like needs no read, and its answer has every change since the front read the post", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const [ann, bob, cyd] = yield* Effect.forEach(["ann", "bob", "cyd"], client.signUp)
      const { id } = yield* client.post(ann, "one")
      const path = `/api/v1/statuses/${id}`
      const act = ({ token }, action: string) => client.ok("POST", `${path}/${action}`, { token })
      // The front first has to learn where the runner is.
      yield* eventually(
        Effect.gen(function*() {
          const before = count("byIds", "viewerStates")
          const { favourited, favourites_count } = yield* act(cyd, "favourite")
          assert.deepStrictEqual([favourited, favourites_count], [true, 1])
          return count("byIds", "viewerStates") === before
        }),
        (isSo) => isSo
      )

      const edit = (json: object) => client.ok("PUT", path, { token: ann.token, json })
      const changes = [
        act(bob, "reblog"),
        act(bob, "bookmark"),
        act(ann, "pin"),
        client.post(cyd, "a reply", { in_reply_to_id: id }),
        client.post(cyd, "a quote", { quoted_status_id: id }),
        edit({ status: "two" }),
        act(bob, "mute"),
        edit({ status: "three", poll: { options: ["yes", "no"], expires_in: 600 } }),
        client.ok("POST", `/api/v1/polls/${id}/votes`, { token: bob.token, json: { choices: [1] } })
      ]
      for (const [i, change] of changes.entries()) {
        yield* change
        for (const who of [bob, ann]) {
          const answer = yield* act(who, i % 2 === 0 ? "favourite" : "unfavourite")
          assert.deepStrictEqual(answer, yield* client.ok("GET", path, { token: who.token }), `change ${i}`)
          assert.strictEqual(answer.favourited, i % 2 === 0)
        }
      }
      yield* client.ok("DELETE", path, { token: ann.token })
      assert.strictEqual((yield* client.call("POST", `${path}/favourite`, { token: cyd.token })).status, 404)
    })
  ))
