/** One post gives a person one notification: in the list, the count, the stream and on their device. */
import { assert, it } from "@effect/vitest"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, withFront } from "../../fixtures/FrontFixture.ts"
import { join, settings, startService } from "../../fixtures/PushService.ts"
import * as Streams from "../../fixtures/Streams.ts"

const setUp = (client: Client) =>
  Effect.gen(function*() {
    const [ann, bob] = [yield* join(client, "ann"), yield* join(client, "bob")]
    const service = yield* startService(client)
    const asAnn = (method: string, path: string, json?: object) =>
      client.ok(method, `/api/${path}`, { token: ann.token, ...json && { json } })
    const wants = (alerts: string) => service.subscribe(ann, "ann", alerts)
    yield* wants("mention quote status update quoted_update")
    return {
      ann,
      bob,
      asAnn,
      wants,
      own: yield* client.post(ann, "mine"),
      bell: (notify: boolean) => asAnn("POST", `v1/accounts/${bob.id}/follow`, { notify }),
      edit: ({ id }: { id: string }, status: string) =>
        client.ok("PUT", `/api/v1/statuses/${id}`, { token: bob.token, json: { status } }),
      /** The types in the list, and the number of pushes since the last call. */
      told: Effect.gen(function*() {
        const pushes = (yield* service.drained).length
        const list = yield* asAnn("GET", "v1/notifications")
        yield* readLog(client)
        assert.strictEqual((yield* asAnn("GET", "v1/notifications/unread_count")).count, list.length)
        return `${list.map(({ type }) => type).join(" ")}, ${pushes}`
      }),
      pushes: service.drained,
      /** The types in the list for a query, on which both versions and their counts agree. */
      listed: Effect.fnUntraced(function*(query: string) {
        const types = (yield* asAnn("GET", `v1/notifications?${query}`)).map(({ type }) => type)
        const groups = (yield* asAnn("GET", `v2/notifications?${query}`)).notification_groups
        assert.deepStrictEqual(groups.map(({ type }) => type), types, query)
        yield* readLog(client)
        for (const version of ["v1", "v2"]) {
          const { count } = yield* asAnn("GET", `${version}/notifications/unread_count?${query}`)
          assert.strictEqual(count, types.length, query)
        }
        return types.join(" ")
      }),
      clear: asAnn("POST", "v1/notifications/clear")
    }
  })

it.live("reply, mention, quote and bell notify once in any combination", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { ann, bell, bob, clear, own, told } = yield* setUp(client)
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user:notification", ann)
      const expected: Array<string> = []
      for (let bits = 0; bits < 16; bits++) {
        const [rings, quotes, mentions, replies] = [8, 4, 2, 1].map((bit) => (bits & bit) !== 0)
        yield* bell(rings!)
        yield* client.post(bob, mentions ? "@ann look" : "look", {
          ...quotes && { quoted_status_id: own.id },
          ...replies && { in_reply_to_id: own.id }
        })
        const type = mentions || replies ? "mention" : quotes ? "quote" : rings ? "status" : ""
        if (type !== "") expected.push(type)
        const events = yield* Streams.events(stream, "notification", expected.length)
        assert.deepStrictEqual(events.map(({ payload }) => JSON.parse(payload).type), expected, `case ${bits}`)
        assert.strictEqual(yield* told, `${type}, ${type === "" ? 0 : 1}`, `case ${bits}`)
        yield* clear
      }
    }), { settings }))

it.live("later causes join the first, and a device gets one push if it wants any of them", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { asAnn, bell, bob, clear, edit, own, told, wants } = yield* setUp(client)
      const sql = yield* SqlClient.SqlClient
      yield* bell(true)

      const plain = yield* client.post(bob, "news")
      assert.strictEqual(yield* told, "status, 1")
      // The row of a quote from another datacenter can arrive after its post.
      yield* sql`INSERT INTO quotes VALUES (${BigInt(plain.id)}, ${BigInt(own.id)}, true)`
      assert.strictEqual(yield* told, "quote, 0")
      for (const text of ["@ann news", "@ann more news"]) yield* edit(plain, text)
      assert.strictEqual(yield* told, "mention, 0")
      yield* clear

      for (const alerts of ["status", "quote", "quote status", "mention"]) {
        yield* wants(alerts)
        yield* client.post(bob, "@ann look", { quoted_status_id: own.id })
        assert.strictEqual(yield* told, "mention, 1", alerts)
        yield* clear
      }
      const unpushed = yield* client.post(bob, "news")
      assert.strictEqual(yield* told, "status, 0")
      yield* edit(unpushed, "@ann news")
      assert.strictEqual(yield* told, "mention, 1")
      yield* clear

      // One edit reaches somebody who has reposted and quoted the post, and is now mentioned in it.
      yield* bell(false)
      yield* wants("mention update quoted_update")
      const shared = yield* client.post(bob, "share this")
      yield* asAnn("POST", `v1/statuses/${shared.id}/reblog`)
      yield* asAnn("POST", "v1/statuses", { quoted_status_id: shared.id })
      for (
        const [text, type] of [["@ann thanks", "mention"], ["@ann thanks!", "update"], ["@ann thanks!!", "update"]]
      ) {
        yield* edit(shared, text!)
        assert.strictEqual(yield* told, `${type}, 1`, text)
        yield* clear
      }

      // The policy filters the mention, but not the bell that she asked for.
      yield* bell(true)
      yield* wants("mention status")
      yield* asAnn("PATCH", "v2/notifications/policy", { for_not_followers: "filter" })
      yield* client.post(bob, "@ann hello", { quoted_status_id: own.id })
      assert.strictEqual(yield* told, "status, 1")
      assert.deepStrictEqual(yield* asAnn("GET", "v1/notifications/requests"), [])
    }), { settings }))

it.live("a merged notification matches each of its types, and shows as the one that was asked for", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { asAnn, bell, bob, clear, edit, listed, own, pushes, wants } = yield* setUp(client)
      const expectLists = Effect.fnUntraced(function*(expected: Record<string, string>) {
        for (const [query, types] of Object.entries(expected)) assert.strictEqual(yield* listed(query), types, query)
      })
      const revoke = ({ id }) => asAnn("POST", `v1/statuses/${own.id}/quotes/${id}/revoke`)
      yield* bell(true)
      yield* wants("status")
      const all = yield* client.post(bob, "@ann look", { quoted_status_id: own.id })
      assert.deepStrictEqual((yield* pushes).map(({ payload }) => payload.notification_type), ["status"])
      yield* expectLists({
        "": "mention",
        "types[]=status": "status",
        "types[]=quote&grouped_types[]=quote": "quote",
        "types[]=status&types[]=quote": "quote",
        "types[]=favourite": "",
        "exclude_types[]=status": "mention",
        "exclude_types[]=mention": "quote",
        "exclude_types[]=mention&exclude_types[]=quote": "status",
        "exclude_types[]=mention&exclude_types[]=quote&exclude_types[]=status": "",
        "types[]=status&exclude_types[]=mention": "status"
      })
      yield* revoke(all)
      yield* expectLists({ "types[]=quote": "", "exclude_types[]=mention": "status" })
      yield* clear
      yield* revoke(yield* client.post(bob, "look", { quoted_status_id: own.id }))
      yield* expectLists({ "": "status", "types[]=quote": "" })

      yield* bell(false)
      const shared = yield* client.post(bob, "share this")
      yield* asAnn("POST", `v1/statuses/${shared.id}/reblog`)
      const quoting = yield* asAnn("POST", "v1/statuses", { quoted_status_id: shared.id })
      yield* clear
      yield* edit(shared, "@ann thanks")
      yield* expectLists({ "": "mention", "types[]=update": "update", "types[]=quoted_update": "quoted_update" })
      assert.strictEqual((yield* asAnn("GET", "v1/notifications?types[]=quoted_update"))[0].status.id, quoting.id)
      yield* clear

      // What the policy holds back does not get through with the bell, and is whole once it is accepted.
      yield* asAnn("PATCH", "v2/notifications/policy", { for_not_followers: "filter" })
      yield* client.post(bob, "@ann hello", { quoted_status_id: own.id })
      yield* bell(true)
      yield* client.post(bob, "@ann hello again", { quoted_status_id: own.id })
      yield* expectLists({ "": "status", "types[]=mention&types[]=quote": "" })
      const [request] = yield* asAnn("GET", "v1/notifications/requests")
      yield* asAnn("POST", `v1/notifications/requests/${request.id}/accept`)
      yield* expectLists({ "types[]=mention": "mention", "types[]=quote": "quote" })
    }), { settings }))
