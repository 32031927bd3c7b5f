/** Tests the answer to a like, which is made of the front's copy of the post and the counters of the commit. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { counterOf } from "../../fixtures/CounterOf.ts"
import { eventually, withFront, withFronts } from "../../fixtures/FrontFixture.ts"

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

it.live("likes keep a post in the cache of every front, and its numbers stay right beside other changes", () =>
  withFronts(2, (fronts) =>
    Effect.gen(function*() {
      const [one, two] = fronts
      const [ann, ...fans] = yield* Effect.forEach(["ann", "bob", "cyd", "dan", "eve"], one.signUp)
      const path = `/api/v1/statuses/${(yield* one.post(ann, "one")).id}`
      const act = (front, { token }, action: string) => front.ok("POST", `${path}/${action}`, { token })
      const shown = Effect.forEach(fronts, (front) => front.ok("GET", path, { token: ann.token }))
      const likes = Effect.map(shown, (all) => all.map((status) => status.favourites_count))
      const loadsFor = Effect.fnUntraced(function*(fan, expected: number) {
        const before = count("byIds")
        yield* act(one, fan, "favourite")
        assert.deepStrictEqual(yield* likes, [expected, expected])
        return count("byIds") - before
      })
      // A post that has just changed is still dropped.
      yield* eventually(Effect.delay(loadsFor(fans[0], 1), 250), (loads) => loads === 0)
      for (const n of [2, 3, 4]) assert.strictEqual(yield* loadsFor(fans[n - 1], n), 0)

      yield* two.ok("PUT", `/api/x/statuses/${path.split("/").at(-1)}/reaction`, {
        token: fans[0].token,
        json: { emoji: "🎉" }
      })
      for (const status of yield* shown) assert.include(JSON.stringify(status), "🎉")

      const waver = (fan, i: number) =>
        Effect.forEach(
          ["unfavourite", "favourite", "unfavourite", "favourite"].slice(0, 3 + i % 2),
          (action, n) => Effect.andThen(act(fronts[(i + n) % 2], fan, action), shown)
        )
      const edit = one.ok("PUT", path, { token: ann.token, json: { status: "two" } })
      yield* Effect.all([edit, ...fans.map(waver)], { concurrency: "unbounded" })
      for (const status of yield* shown) {
        assert.deepInclude(status, { favourites_count: 2, content: "<p>two</p>" })
        assert.notInclude(JSON.stringify(status), "🎉")
      }
    })))
