/** Tests that an export and an import keep what an app's people have chosen: blocks, mutes, and what they took back. */
import { assert, inject, it } from "@effect/vitest"
import { Effect, References } from "effect"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"
import { exportFrom, follow, importInto, like, linesOf, person, post } from "./Data.ts"

const setUp = Effect.gen(function*() {
  const east = (yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 1 })).all[0]!
  const client = Apps.makeClient(yield* Fronts.serve(east))
  const olga = yield* Apps.signUp(client, "olga")
  yield* query(east, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
  const app = yield* Apps.add(client, olga, "recipes")
  const by = (id: string, method: string, path: string, json?: object) =>
    client.ok(method, `/api/${path}`, { token: `${app.server.secret}:${id}`, json })
  const idOf = (name: string) => Effect.map(by(name, "GET", "v1/accounts/verify_credentials"), ({ id }) => id)
  const relation = Effect.fnUntraced(function*(name: string, other: string) {
    return (yield* by(name, "GET", `v1/accounts/relationships?id[]=${yield* idOf(other)}`))[0]
  })
  return { east, by, idOf, relation }
})

const data = [
  ...["ann", "bob", "cat", "dan"].map((id) => person(id)),
  post("soup", "ann", "2021-01-01"),
  like("bob", "soup"),
  like("cat", "soup"),
  follow("bob", "ann"),
  { type: "feed_follow", follower: "cat", feed: "club" }
]

it.live(
  "blocks and mutes survive an export, and a repeated import brings back nothing that was undone",
  () =>
    Effect.gen(function*() {
      const [from, to] = [yield* setUp, yield* setUp]
      yield* importInto(from.east, linesOf(data))
      yield* from.by("ann", "POST", `v1/accounts/${yield* from.idOf("bob")}/block`)
      yield* from.by("ann", "POST", `v1/accounts/${yield* from.idOf("cat")}/mute`, { notifications: false })
      yield* from.by("ann", "POST", `v1/accounts/${yield* from.idOf("dan")}/mute`, { duration: 3_600 })
      const { text } = yield* exportFrom(from.east, "csv")

      yield* importInto(to.east, text)
      assert.deepInclude(yield* to.relation("ann", "bob"), { blocking: true })
      assert.deepInclude(yield* to.relation("ann", "cat"), { muting: true, muting_notifications: false })
      const { muting_expires_at } = yield* from.relation("ann", "dan")
      assert.isString(muting_expires_at)
      assert.deepInclude(yield* to.relation("ann", "dan"), { muting_notifications: true, muting_expires_at })
      assert.strictEqual((yield* exportFrom(to.east, "csv")).text, text)

      const [soup] = yield* to.by("cat", "GET", "v1/favourites")
      yield* to.by("cat", "POST", `v1/statuses/${soup.id}/unfavourite`)
      yield* to.by("cat", "POST", "x/feeds/club/unfollow")
      yield* to.by("ann", "POST", `v1/accounts/${yield* to.idOf("bob")}/unblock`)
      yield* to.by("ann", "POST", `v1/accounts/${yield* to.idOf("cat")}/unmute`)
      // As after NOTIFICATION_DAYS.
      yield* query(to.east, "DELETE FROM notifications")
      const undone = (yield* exportFrom(to.east, "jsonl")).text
      yield* importInto(to.east, text)
      assert.strictEqual((yield* exportFrom(to.east, "jsonl")).text, undone)

      // A block ends a follow that exists, and a mute that has ended is left out.
      yield* importInto(
        to.east,
        linesOf([follow("dan", "ann"), post("secret", "ann", "2021-01-02", { visibility: "private" })])
      )
      const home = to.by("dan", "GET", "v1/timelines/home")
      yield* until("dan has both posts", home, (posts) => posts.length === 2)
      const done = yield* importInto(
        to.east,
        linesOf([
          { type: "block", blocker: "ann", blocked: "dan" },
          { type: "block", blocker: "cat", blocked: "bob" },
          follow("bob", "cat"),
          { type: "mute", muter: "dan", muted: "cat", expires_at: "2020-01-01" }
        ])
      )
      assert.deepStrictEqual([done.blocks.written, done.follows.written, done.mutes.written], [2, 0, 0])
      yield* until("dan has no post", home, (posts) => posts.length === 0)
      assert.deepInclude(yield* to.relation("dan", "ann"), { following: false, blocked_by: true })

      // The blocked follower gets no private post of the file, even if the import stops before its end.
      yield* importInto(to.east, linesOf([follow("cat", "dan")]))
      yield* query(to.east, "ALTER TABLE likes ADD CONSTRAINT stops CHECK (false) NOT VALID")
      const newer = [
        post("diary", "dan", "2021-01-03", { visibility: "private" }),
        like("dan", "diary"),
        { type: "block", blocker: "dan", blocked: "cat" }
      ]
      yield* Effect.flip(importInto(to.east, linesOf(newer)))
      yield* query(to.east, "ALTER TABLE likes DROP CONSTRAINT stops")
      const diary = `v1/accounts/${yield* to.idOf("dan")}/statuses`
      yield* until("the post is imported", to.by("dan", "GET", diary), (posts) => posts.length === 1)
      assert.deepInclude(yield* to.relation("cat", "dan"), { following: false, blocked_by: true })

      const bad = [
        { type: "block", blocker: "ann", blocked: "ann" },
        like("ann", "a\u202Eb"),
        post("p", "ann", "\u009B2J")
      ]
      const { message } = yield* Effect.flip(importInto(to.east, linesOf(bad)))
      assert.include(message, "line 1: people cannot block themselves")
      assert.notMatch(message, /[\u009B\u202E]/)
      yield* to.by("ann", "POST", "v1/statuses", { status: "a\u009B2J\u202Eb" })
      assert.include((yield* exportFrom(to.east, "jsonl")).text, String.raw`a\u009b2J\u202eb`)
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  180_000
)
