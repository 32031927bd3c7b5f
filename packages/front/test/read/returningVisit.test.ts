/** Holds the statements of a visit by somebody who was here three hours ago. One more needs a reason. */
import { assert, it } from "@effect/vitest"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { readLog, skippingClock } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../fixtures/Background.ts"
import { withFront } from "../fixtures/FrontFixture.ts"
import { homeOf } from "../fixtures/Groups.ts"

/** The runner must not take the jump of the clock for a pause of its process. */
const entities = { pauseMaxMillis: Number.MAX_SAFE_INTEGER }

it.live("an author's first post since the start takes one statement, and reaches the followers", () => {
  const { record, sent } = SentStatements.make()
  return withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
    // Past the actors, so that no runner has Bob's followers.
    const follows = yield* FollowStore
    const [follower, followee] = [BigInt(ann.id), BigInt(bob.id)]
    const { followVersion } = yield* follows.reader(follower)
    const { outboxId } = yield* follows.set({
      follower,
      followee,
      following: true,
      followVersion,
      claimMillis: 600_000
    })
    yield* sql`DELETE FROM outbox WHERE id = ${outboxId}`
    assert.deepStrictEqual(yield* homeOf(client, ann), [])
    sent.length = 0
    const { id } = yield* client.post(bob, "hello")
    yield* drain(sql, "outbox")
    assert.lengthOf(sent.filter((text) => text.includes("follower_shard")), 1)
    assert.include(sent.find((text) => text.includes("follower_shard")), "INSERT INTO posts")
    assert.deepStrictEqual(yield* homeOf(client, ann), [id])
  })).pipe(record)
})

it.live("a returning reader loads only what is new, also beside a member who changes all the time", () => {
  const { record, sent } = SentStatements.make()
  return withFront(
    Effect.fnUntraced(function*(client) {
      const [sql, skip] = [yield* SqlClient.SqlClient, yield* skippingClock]
      const [ann, bob, eve, fay] = yield* Effect.forEach(["ann", "bob", "eve", "fay"], client.signUp)
      const act = ({ token }, path) => client.ok("POST", `/api/v1/${path}`, { token })
      const settle = Effect.andThen(drain(sql, "outbox"), readLog(client))
      const home = ["GET", "v1/timelines/home"] as const
      const markers = ["GET", "v1/markers?timeline[]=home"] as const
      const unread = ["GET", "v2/notifications/unread_count"] as const
      const cost = Effect.fnUntraced(function*(method, path, json?) {
        yield* settle
        sent.length = 0
        yield* client.ok(method, `/api/${path}`, { token: ann.token, json })
        return sent.length
      })
      yield* act(ann, `accounts/${bob.id}/follow`)
      const [first, second] = yield* Effect.forEach(["one", "two"], (text) => client.post(bob, text))
      yield* act(ann, `statuses/${first.id}/favourite`)
      yield* client.post(ann, "see you")
      yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
        token: bob.token,
        json: { note: "bob@example.org" }
      })
      yield* sql`UPDATE authors SET last_status_at = last_status_at - interval '3 hours'`
      yield* sql`SELECT FROM log_cache_change('all', '')`
      yield* cost(...home)
      yield* cost(...markers)
      yield* cost(...unread)

      yield* client.ok("POST", "/api/x/groups", { token: eve.token, json: { username: "club", visibility: "public" } })
      for (const verb of ["follow", "mute", "block", "unblock"]) yield* act(eve, `accounts/${fay.id}/${verb}`)
      yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: eve.token, json: { note: "new" } })
      yield* client.ok("DELETE", `/api/v1/statuses/${(yield* client.post(eve, "gone")).id}`, eve)
      yield* cost("POST", "v1/markers", { home: { last_read_id: second.id } })
      yield* settle
      skip(3 * 3_600_000)
      const [{ last }] = yield* sql`SELECT max(id) AS last FROM cache_changes`
      const costs = {
        home: yield* cost(...home),
        homeWithNews: yield* Effect.andThen(client.post(bob, "three"), cost(...home)),
        unread: yield* cost(...unread),
        markers: yield* cost(...markers),
        thread: yield* cost("GET", `v1/statuses/${first.id}/context`),
        like: yield* cost("POST", `v1/statuses/${second.id}/favourite`),
        post: yield* cost("POST", "v1/statuses", { status: "back again" })
      }
      // Home loads only the name of her app, which all its users share for an hour.
      assert.deepStrictEqual(costs, { home: 1, homeWithNews: 1, unread: 0, markers: 0, thread: 0, like: 1, post: 1 })
      const logged = yield* sql`SELECT kind, key FROM cache_changes WHERE id > ${last}`
      assert.deepStrictEqual(logged, [{ kind: "notified", key: bob.id }], "likes and posts log only whom they notify")
    }),
    { auditsCaches: true, entities, limits: { homeCheckMillis: 600_000 } }
  ).pipe(record)
})
