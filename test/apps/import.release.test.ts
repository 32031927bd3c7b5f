/** Tests the import of an app's data into a running datacenter, as its people and those of another one see it. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Accounts from "@rookery/cluster/admin/Accounts"
import { AppStore } from "@rookery/store/apps/AppStore"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as SearchStore from "@rookery/store/search/SearchStore"
import { WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Effect, References, type Scope, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { hash } from "node:crypto"
import { gzipSync } from "node:zlib"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import * as People from "../datacenters/People.ts"
import { follow, importInto, like, linesOf, person, post } from "./Data.ts"

interface Status extends People.Status {
  readonly external_id?: string
}

const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString()

const setUp = Effect.fnUntraced(function*(datacenters: number) {
  const { all } = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters })
  const east = all[0]!
  const urls = yield* Effect.forEach(all, Fronts.serve)
  yield* east.run(Effect.flatMap(AppStore, (apps) => apps.add("recipes", { by: null, reason: "" })))
  const run = (content: string | Uint8Array, skipBadLines = false, more = {}) =>
    importInto(east, content, { skipBadLines, ...more })
  const as = (name: string) =>
    Effect.map(east.run(Accounts.token(name, "")), (token) => People.at({ frontsUrl: urls[0]!, token }))
  return { all, east, urls, run, as }
})

const becomes = (client: ReturnType<typeof People.at>, path: string, expected: ReadonlyArray<string>) =>
  People.until(
    `${path} has ${expected.join()}`,
    Effect.map(client.api<ReadonlyArray<Status>>(path), (all) => all.map((one) => one.external_id ?? one.content)),
    (ids) => ids.join() === expected.join(),
    20
  )

const quietly = <A, E>(test: Effect.Effect<A, E, Scope.Scope>) =>
  Effect.provideService(Effect.scoped(test), References.MinimumLogLevel, "Error")

describe("the import of an app's data", () => {
  it.live("logs the names of people alone, and reloads no timeline", () =>
    quietly(Effect.gen(function*() {
      const { east, run } = yield* setUp(1)
      yield* run(linesOf([person("ann")]))
      const sql = yield* east.run(SqlClient.SqlClient)
      assert.deepInclude(yield* sql`SELECT key FROM cache_changes WHERE kind = 'usernames'`, {
        key: hash("sha256", "ann").slice(0, 3)
      })
      assert.isEmpty(yield* sql`SELECT FROM imports`)
    })), 120_000)

  it.live(
    "shows everywhere with its original times, tells nobody, and can be repeated",
    () =>
      quietly(Effect.gen(function*() {
        const { all, as, east, run, urls } = yield* setUp(2)
        const events = [
          "account.created",
          "status.created",
          "follow.created",
          "follow.deleted",
          "favourite.created"
        ] as const
        const hook = { url: urls[0], events, description: "", isPrivate: true, isEnabled: true }
        yield* east.run(
          Effect.flatMap(WebhookStore, (hooks) => hooks.create(hook, "whsec_AAAA", { by: null, reason: "" }))
        )
        const people = [
          person("ann", { display_name: "Ann", note: "Cooks", created_at: "2015-03-04T05:06:07Z" }),
          person("bob"),
          follow("bob", "ann", { created_at: "2016-01-01T00:00:00Z" })
        ]
        yield* run(linesOf(people))
        const [ann, bob] = [yield* as("ann"), yield* as("bob")]
        const cat = People.at(yield* People.soon("cat signs up", People.signUp(urls[1], "cat")))
        const profile = yield* People.soon("west knows ann", cat.api<{ id: string }>("/accounts/lookup?acct=ann"))
        assert.deepInclude(profile, { display_name: "Ann", created_at: "2015-03-04T05:06:07.000Z" })
        for (const fan of [bob, cat]) yield* fan.api(`/accounts/${profile.id}/follow`, { body: { notify: true } })
        yield* People.until("ann knows of cat", ann.notifications, (all) => all.length === 1)
        for (const fan of [bob, cat]) assert.isEmpty(yield* fan.home)

        const custom = { z: "\0", a: [1] }
        const posts = [
          post("thanks", "ann", "2019-05-04T10:00:00.500Z", { in_reply_to: "yum" }),
          post("yum", "bob", "2019-05-04T10:00:00.500Z", { in_reply_to: "soup", text: "@ann @cat yum" }),
          post("hush", "bob", "2020-01-01T00:00:00Z", { in_reply_to: "soup", visibility: "private" }),
          post("stew", "ann", daysAgo(0), { text: "Stew #Dinner https://example.org/stew" }),
          post("pie", "ann", daysAgo(100)),
          post("soup", "ann", "2019-05-04T12:00:00.123+02:00", { text: "Lentil soup #dinner", custom })
        ]
        const file = linesOf([like("bob", "soup"), like("bob", "pie"), ...posts, ...people, posts[0]!])
        assert.deepInclude(yield* run(file), { posts: { lines: 6, written: 6 }, people: { lines: 2, written: 0 } })

        for (const reader of [bob, cat]) {
          yield* becomes(reader, `/accounts/${profile.id}/statuses?exclude_replies=true`, ["stew", "pie", "soup"])
          yield* becomes(reader, "/timelines/tag/dinner", ["stew", "soup"])
        }
        yield* becomes(bob, "/timelines/home", ["stew", "pie", "hush", "thanks", "yum", "soup"])
        yield* becomes(cat, "/timelines/home", ["stew", "pie", "soup"])
        const soup = (yield* cat.home).at(-1)!
        assert.deepInclude(soup, { created_at: "2019-05-04T10:00:00.123Z", custom })
        assert.deepInclude((yield* bob.home).at(-1), { favourited: true, favourites_count: 1 })
        yield* People.until("west counts", cat.status(soup.id), ({ json }) => (json as Status).replies_count === 1)
        const { descendants } = yield* ann.api<{ descendants: Array<Status> }>(`/statuses/${soup.id}/context`)
        assert.deepStrictEqual(descendants.map((one) => one.external_id), ["yum", "thanks"])
        assert.deepNestedInclude(descendants[0], { "mentions.length": 1, "mentions[0].username": "ann" })
        // These datacenters have no job for it. The import has indexed the posts in the east.
        yield* all[1]!.run(Effect.flatMap(SearchStore.make, (search) => search.index))
        for (const [reader, word] of [[bob, "lentil"], [cat, "stew"]] as const) {
          const search = reader.api<{ statuses: Array<Status> }>(`/../v2/search?q=${word}`)
          yield* People.until(`${word} is found`, search, ({ statuses }) => statuses.length === 1)
        }

        for (const fan of [bob, cat]) assert.isEmpty(yield* fan.notifications)
        assert.lengthOf(yield* ann.notifications, 1)
        for (const at of all) {
          // Mail and push follow from notifications.
          assert.lengthOf(yield* query(at, "SELECT FROM notifications WHERE NOT dismissed"), at === east ? 1 : 0)
          const steps = yield* at.run(Stream.runCollect(checkCounters({ repair: false })))
          assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [], at.name)
        }
        // Streams resume from the last two.
        for (const rows of ["link_jobs", "webhook_deliveries", "post_changes", "posts WHERE arrived IS NOT NULL"]) {
          assert.isEmpty(yield* query(east, `SELECT FROM ${rows}`), rows)
        }
        assert.deepStrictEqual(yield* query(east, "SELECT posts::int FROM tags"), [{ posts: 2 }])

        yield* ann.remove(soup.id)
        yield* bob.api(`/accounts/${profile.id}/unfollow`, { method: "POST" })
        assert.deepStrictEqual(yield* query(east, "SELECT event FROM webhook_deliveries"), [{
          event: "follow.deleted"
        }])
        yield* bob.api(`/statuses/${(yield* bob.api<Array<Status>>("/favourites"))[0]!.id}/unfavourite`, {
          method: "POST"
        })
        const more = post("again", "bob", daysAgo(1), { in_reply_to: "pie" })
        assert.deepInclude(yield* run(linesOf([...people, posts[5], more, like("bob", "soup"), like("bob", "pie")])), {
          likes: { lines: 2, written: 0 },
          follows: { lines: 1, written: 0 },
          posts: { lines: 2, written: 1 }
        })
        const pie = (yield* cat.home)[1]!
        const thread = yield* ann.api<{ descendants: Array<Status> }>(`/statuses/${pie.id}/context`)
        assert.deepStrictEqual(thread.descendants.map((one) => one.external_id), ["again"])
        // A front that has the post in its cache takes minutes to show this.
        assert.lengthOf(yield* query(east, `SELECT FROM post_counts WHERE post_id = ${pie.id} AND replies = 1`), 1)
      })),
    180_000
  )

  it.live("names bad lines and changes nothing, unless they may be left out", () =>
    quietly(Effect.gen(function*() {
      const { east, run, urls } = yield* setUp(1)
      yield* People.signUp(urls[0], "cat")
      const at = daysAgo(1)
      const good = [person("ann"), post("soup", "ann", at)]
      const bad: ReadonlyArray<readonly [object | string, string]> = [
        ['{"type":"post"', "it is not JSON"],
        [[], 'expected an object whose "type"'],
        [person("bob", { email: "bob@example.org" }), "email: "],
        [person("a b"), "id: "],
        [person("cat"), "username: it is taken"],
        [person("2", { username: "ANN" }), "username: line 1 has it too"],
        [person("ann", { note: "another" }), "line 1 has the same id"],
        [follow("ann", "cat"), 'followee: neither the app nor a good line has the person "cat"'],
        [follow("ann", "ann"), "people cannot follow themselves"],
        [post("a", "dan", at), "author: neither"],
        [
          post("b", "ann", at, { in_reply_to: "a" }),
          'in_reply_to: neither the app nor a good line has exactly one post "a"'
        ],
        [post("c", "ann", at, { in_reply_to: "c" }), "in_reply_to: a post above it"],
        [post("d", "ann", "2020-02-30T00:00:00Z"), "created_at: expected a time"],
        [post("e", "ann", daysAgo(-1)), "created_at: it is in the future"],
        [post("f", "ann", at, { text: "a".repeat(10_001) }), "text: has more than 10000"],
        [post("g", "ann", at, { custom: { a: "a".repeat(4_096) } }), "custom has 4104 bytes"],
        [post("h", "ann", at, { visibility: "direct" }), "visibility: "],
        [post("j", "ann", at, { text: "a".repeat(2_000_000) }), "it has more than 1 MB"]
      ]
      for (const some of [bad.slice(0, 10), bad.slice(-10)]) {
        const file = linesOf([...good, "", ...some.map(([line]) => line)])
        const { message } = yield* Effect.flip(run(file))
        assert.include(message, "has 10 bad lines; nothing was imported")
        some.forEach(([, cause], i) => assert.include(message, `line ${i + 4}: ${cause}`))
      }
      assert.lengthOf(yield* query(east, "SELECT FROM accounts"), 1)

      const text = `\ufeff${linesOf([...good, bad[0]![0]]).replaceAll("\n", "\r\n")}\r\n`
      const imported = yield* run(gzipSync(Buffer.from(text, "utf16le")), true)
      assert.deepInclude(imported, { posts: { lines: 1, written: 1 }, badLines: 1 })

      const thread = [
        post("lost", "ann", "2021-05-04", { in_reply_to: "gone" }),
        post("answer", "ann", "2021-05-04 12:00:00.123456+00", { in_reply_to: "lost" }),
        like("ann", "answer")
      ]
      const refused = yield* Effect.flip(run(linesOf(thread)))
      assert.match(refused.message, /line 1: .*--keep-orphans.*\n.*line 2: .*\n.*line 3: post: neither/)
      assert.deepInclude(yield* run(linesOf(thread), false, { keepOrphans: true }), {
        posts: { lines: 2, written: 2 },
        likes: { lines: 1, written: 1 },
        orphans: 1
      })
      assert.lengthOf(yield* query(east, "SELECT FROM posts WHERE reply_to IS NOT NULL"), 1)

      // Two authors may use one id, and then a reference must say whose post it means.
      const soups = [person("dan"), person("eve"), post("soup", "dan", at)]
      yield* run(linesOf(soups))
      const unclear = [post("more", "eve", at, { in_reply_to: "soup" }), like("eve", "soup")]
      assert.match((yield* Effect.flip(run(linesOf(unclear)))).message, /in_reply_to_author\n.*post_author$/)

      const fans = Array.from({ length: 21 }, (_, n) => `fan${n}`)
      const reactions = fans.flatMap((
        id,
        n
      ) => [person(id), like(id, "lost", { emoji: String.fromCodePoint(0x1f600 + n) })])
      assert.deepNestedInclude(yield* run(linesOf(reactions)), { "likes.written": 21, "tooMany.like": 1 })
      const feeds = Array.from({ length: 201 }, (_, feed) => ({ type: "feed_follow", follower: "ann", feed }))
      yield* run(linesOf(feeds.slice(1)))
      assert.include(
        (yield* Effect.flip(run(linesOf(feeds)))).message,
        "line 1: follower: a person can follow 200 feeds"
      )

      yield* query(east, "UPDATE readers SET following = 7499")
      assert.include(
        (yield* Effect.flip(run(linesOf([follow("ann", "dan"), follow("ann", "eve")])))).message,
        "line 2: follower: a person can follow 7500 others"
      )
      for (const written of [1, 0]) {
        assert.deepInclude(yield* run(linesOf([follow("ann", "dan")])), { follows: { lines: 1, written } })
      }
      assert.include((yield* Effect.flip(run(linesOf([follow("ann", "eve")])))).message, "can follow 7500")
    })), 180_000)
})
