/** Tests why a post is in the home timeline or not, and the comparison of timelines with the database. */
import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { withLog } from "../../fixtures/WithLog.ts"

const act = (client: Client, me: Someone, path: string, json: object = {}) =>
  client.ok("POST", `/api/v1/${path}`, { token: me.token, json })

const homeOf = (client: Client, me: Someone): Effect.Effect<ReadonlyArray<string>> =>
  Effect.map(
    client.ok("GET", "/api/v1/timelines/home?limit=40", { token: me.token }),
    (page: ReadonlyArray<{ readonly id: string }>) => page.map(({ id }) => id)
  )

const explain = (client: Client, me: Someone, id: string) =>
  client.call("GET", `/api/x/timelines/home/explain?status_id=${id}`, { token: me.token })

describe("the explanation of a home timeline", () => {
  it.live("names what decides, and agrees with the timeline", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const names = ["me", "friend", "quiet", "foreign", "listed", "muted", "stranger", "blocker"] as const
        const people = yield* Effect.forEach(names, (name) => client.signUp(name))
        const person = (name: (typeof names)[number]): Someone => people[names.indexOf(name)]!
        const me = person("me")
        yield* act(client, me, "tags/birds/follow")
        for (const name of ["friend", "listed", "muted"] as const) {
          yield* act(client, me, `accounts/${person(name).id}/follow`)
        }
        yield* act(client, me, `accounts/${person("quiet").id}/follow`, { reblogs: false })
        yield* act(client, me, `accounts/${person("foreign").id}/follow`, { languages: ["de"] })
        yield* act(client, me, `accounts/${person("muted").id}/mute`)
        const list = yield* act(client, me, "lists", { title: "Apart", exclusive: true })
        yield* act(client, me, `lists/${list.id}/accounts`, { account_ids: [person("listed").id] })
        const keywords = [{ keyword: "spoiler", whole_word: true }]
        yield* client.ok("POST", "/api/v2/filters", {
          token: me.token,
          json: { title: "Series", context: ["home"], filter_action: "hide", keywords_attributes: keywords }
        })

        const post = (by: (typeof names)[number], status: string, more: object = {}) =>
          Effect.map(client.post(person(by), status, more), ({ id }): string => id)
        const repost = (by: (typeof names)[number], id: string) =>
          Effect.map(act(client, person(by), `statuses/${id}/reblog`), (status): string => status.id)
        const unknown = yield* post("stranger", "hello")
        const expected: ReadonlyArray<
          readonly [
            id: string,
            reason: string,
            more?: { readonly account?: string; readonly hashtag?: string; readonly filter?: string }
          ]
        > = [
          [yield* post("me", "mine"), "own"],
          [yield* post("friend", "a friend's"), "followed_account", { account: "friend" }],
          [yield* post("stranger", "I saw #birds"), "followed_hashtag", { hashtag: "birds" }],
          [yield* post("stranger", "hello again"), "not_followed", { account: "stranger" }],
          [yield* repost("friend", unknown), "followed_account", { account: "friend" }],
          [yield* repost("quiet", unknown), "reposts_off"],
          [yield* post("foreign", "in English", { language: "en" }), "language"],
          [yield* post("listed", "apart"), "exclusive_list"],
          [yield* post("muted", "psst"), "muted"],
          [yield* post("friend", "@muted what?"), "mentions_hidden_person"],
          [yield* post("friend", "yes", { in_reply_to_id: unknown }), "reply_to_stranger"],
          [yield* post("friend", "a spoiler for you"), "filtered", { filter: "Series" }],
          [yield* repost("me", unknown), "repeated"]
        ]
        const shown = new Set(["own", "followed_account", "followed_hashtag"])
        for (const [id, reason, more = {}] of expected) {
          const { body } = yield* eventually(
            explain(client, me, id),
            (answer) => answer.body.reason !== "not_delivered"
          )
          const { account: author, ...found } = body
          const { account, ...details } = more
          assert.deepStrictEqual(found, { shown: shown.has(reason), reason, hashtag: null, filter: null, ...details })
          if (account !== undefined) assert.strictEqual(author.username, account)
        }
        const visible = expected.filter(([, reason]) => shown.has(reason)).map(([id]) => id)
        yield* eventually(
          homeOf(client, me),
          (ids) => ids.length === visible.length && visible.every((id) => ids.includes(id))
        )

        assert.deepNestedInclude((yield* explain(client, me, unknown)).body, {
          "shown": true,
          "reason": "followed_account",
          "account.username": "friend"
        })
        const unwanted = yield* post("stranger", "only reposted by people whose reposts are hidden")
        for (const name of ["quiet", "muted"] as const) yield* repost(name, unwanted)
        assert.include((yield* explain(client, me, unwanted)).body, { shown: false, reason: "not_followed" })

        // Nobody learns about posts that they may not see.
        const secret = yield* post("stranger", "for followers", { visibility: "private" })
        yield* act(client, person("blocker"), `accounts/${me.id}/block`)
        const hidden = yield* post("blocker", "not for me")
        for (const id of [secret, hidden, "1"]) assert.strictEqual((yield* explain(client, me, id)).status, 404, id)
      })
    ), 60_000)

  it.live(
    "is right all the time: differences from the database are counted, and logged with their cause",
    () =>
      withLog((logged) =>
        withFront((client) =>
          Effect.gen(function*() {
            const sql = yield* SqlClient.SqlClient
            const [me, friend] = yield* Effect.forEach(["me", "friend"], (name) => client.signUp(name))
            yield* act(client, me!, `accounts/${friend!.id}/follow`)
            // The compared pages are full, so the wrong post pushes a right one out.
            yield* Effect.forEach(Array.from({ length: 40 }), (_, n) => client.post(me!, `own ${n}`), {
              concurrency: 4
            })
            const { id } = yield* client.post(friend!, "hello")
            yield* eventually(homeOf(client, me!), (ids) => ids.includes(id))
            const [equal, different] = [Metrics.homeChecks.at("equal"), Metrics.homeChecks.at("different")]
            const readUntil = (isThere: () => boolean) => eventually(homeOf(client, me!), isThere)
            const before = { equal: equal.value, different: different.value }
            yield* readUntil(() => equal.value > before.equal + 1)
            assert.strictEqual(different.value, before.different)
            // A change behind the server's back stands for a lost one.
            yield* sql`DELETE FROM follows WHERE follower = ${BigInt(me!.id)}`
            yield* readUntil(() => different.value > before.different)
            yield* readUntil(() => logged(Logs.names.homeDiffers).length > 0)
            assert.deepStrictEqual(logged(Logs.names.homeDiffers)[0]!.annotations, {
              reader: me!.id,
              missing: "",
              extra: id,
              reason: "not_followed"
            })
          }), { limits: { homeCheckMillis: 20, homeSettleMillis: 50 } })
      ),
    60_000
  )
})
