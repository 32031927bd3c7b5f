/** Tests the "For you" timeline as clients see it. */
import { assert, describe, it } from "@effect/vitest"
import * as Score from "@rookery/domain/forYou/Score"
import * as TuningJob from "@rookery/graph/forYou/TuningJob"
import * as Sweep from "@rookery/store/db/Sweep"
import { Effect, Queue, Stream } from "effect"
import { SqlClient } from "effect/sql"
import type { Level } from "../../../src/admission/Levels.ts"
import { problems } from "../../fixtures/Contract.ts"
import { callsOf, firstPage, nextOf, options, path, people, type Ranked, rest } from "../../fixtures/ForYou.ts"
import { eventually, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { computeTrends } from "../../fixtures/SearchAndTrends.ts"

const ids = (list: ReadonlyArray<{ id: string }>) => list.map(({ id }) => id)

/** The operator has set the weight of `popular`. */
const scoring: Score.Settings = { ...Score.defaults, automatic: ["fade", "similar_likes", "related_posts"] }

describe("For you", () => {
  it.live("has posts of every source, says why, and reveals no hidden like", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const { act, explain, hasSources, profile, relate } = callsOf(client)
        const { ada, fan, me, shy, small, twin } = yield* people(30, "me", "ada", "shy", "twin", "fan", "small")
        // Posts of a new account reach strangers only through engagement.
        const { nova } = yield* people(0, "nova")
        yield* profile(shy, { hide_collections: true })
        yield* relate(me, "follow", ada, shy)
        yield* client.ok("POST", "/api/v1/tags/rooks/follow", { token: me.token })
        const [liked, reposted, answered, secret, seed, alike, trend, tagged, undone] = yield* Effect.forEach(
          ["liked", "reposted", "answered", "secret", "seed", "alike", "trend", "#rooks", "undone"],
          (text) => client.post(nova, text)
        )
        const [followed, fresh] = [yield* client.post(ada, "followed"), yield* client.post(small, "fresh")]
        yield* act("favourite", liked, ada)
        yield* act("reblog", reposted, ada)
        const reply = yield* client.post(ada, "a reply", { in_reply_to_id: answered.id })
        yield* act("favourite", secret, shy)
        yield* client.ok("POST", `/api/v1/statuses/${secret.id}/reblog`, {
          token: ada.token,
          json: { visibility: "private" }
        })
        yield* act("favourite", seed, me, twin)
        yield* act("favourite", alike, twin)
        yield* act("favourite", trend, fan, small)
        yield* sql`
          WITH run AS (INSERT INTO graph_runs (published_at) VALUES (now()) RETURNING id)
          INSERT INTO graph_scores SELECT run.id, no, 1, 0 FROM run, accounts`
        yield* computeTrends
        for (const verb of ["favourite", "reblog"]) yield* act(verb, undone, ada)
        yield* hasSources(me, undone, ["followees_engaged", "popular"])
        for (const verb of ["unfavourite", "unreblog"]) yield* act(verb, undone, ada)
        yield* hasSources(me, undone, [])
        yield* hasSources(me, followed, ["followed_account"])
        yield* hasSources(me, tagged, ["followed_hashtag"])

        const { body, headers } = yield* firstPage(client, me)
        assert.deepStrictEqual([problems("Status", body[0]), headers.get("link")], [[], null])
        const byAda = (action: string) => ({
          source: "followees_engaged",
          action,
          account: { id: ada.id, username: "ada", display_name: "" }
        })
        assert.deepStrictEqual(Object.fromEntries(body.map((one: Ranked) => [one.id, one.for_you])), {
          [followed.id]: { source: "followed_account" },
          [tagged.id]: { source: "followed_hashtag", hashtag: "rooks" },
          [liked.id]: byAda("like"),
          [reposted.id]: byAda("repost"),
          [answered.id]: byAda("reply"),
          [alike.id]: { source: "similar_likes" },
          [trend.id]: { source: "community" },
          [fresh.id]: { source: "small_account" }
        })
        const { score, shown, sources } = yield* explain(me, trend)
        assert.deepStrictEqual([shown, sources.map(({ weight }: { weight: number }) => weight)], [true, [0.1, 0.05]])
        assert.approximately(score, 0.1 * sources[0].value + 0.05 * sources[1].value, 0.001)
        assert.deepStrictEqual(
          [(yield* explain(me, seed)).reason, (yield* explain(me, secret)).reason],
          ["seen", "no_source"]
        )
        assert.deepStrictEqual((yield* firstPage(client, me)).body, [], "nothing comes twice")

        // The stored list still has what is taken back now.
        yield* act("favourite", reposted, ada)
        yield* act("unreblog", reposted, ada)
        assert.deepInclude((yield* explain(me, reposted)).sources[0], byAda("like"))
        yield* act("unfavourite", reposted, ada)
        yield* client.ok("DELETE", `/api/v1/statuses/${reply.id}`, { token: ada.token })
        for (const post of [reposted, answered]) assert.notInclude(JSON.stringify(yield* explain(me, post)), ada.id)

        yield* profile(ada, { hide_collections: true })
        yield* hasSources(me, liked, [])
        const direct = yield* client.post(nova, "@ada psst", { visibility: "direct" })
        assert.deepStrictEqual(yield* explain(me, direct), { error: "Record not found" })

        yield* sql`UPDATE engagements SET at = at - 24 * 3600e6::bigint * CASE post_id WHEN ${
          BigInt(alike.id)
        } THEN 13 ELSE 15 END`
        yield* sql`UPDATE for_you_lists SET created_at = now() - interval '25 hours'`
        yield* Sweep.sweep({ notificationDays: 30 })
        const left =
          yield* sql`SELECT post_id::text AS id FROM engagements UNION ALL SELECT id::text FROM for_you_lists`
        assert.deepStrictEqual(left, [{ id: alike.id }])
      }), options))

  it.live("offers strangers nothing of a ring of new accounts, of moderated accounts, or of those who opt out", () =>
    Effect.flatMap(Queue.unbounded<Level>(), (levels) =>
      withFront((client) =>
        Effect.gen(function*() {
          const { act, hasSources, profile, relate } = callsOf(client)
          const old = yield* people(30, "me", "other", "one", "two", "good", "quiet", "limited", "suspended")
          const { good, limited, me, one, other, quiet, suspended, two } = old
          const ring = Object.values(yield* people(0, "r1", "r2", "r3", "r4", "r5"))
          const moderator = yield* Moderators.make(client)
          const [seed, pushed] = [yield* client.post(ring[0]!, "seed"), yield* client.post(ring[0]!, "pushed")]
          yield* act("favourite", seed, me, ...ring)
          for (const verb of ["favourite", "reblog"]) yield* act(verb, pushed, ...ring)
          const posts = yield* Effect.forEach(
            [good, quiet, limited, suspended],
            (author) => client.post(author, "hello")
          )
          const unlisted = yield* client.post(good, "hush", { visibility: "unlisted" })
          const warned = yield* client.post(good, "the end", { spoiler_text: "a film" })
          const rejected = yield* client.post(good, "no trend")
          for (const post of [...posts, unlisted, warned, rejected]) yield* act("favourite", post, one, two)
          yield* computeTrends
          yield* hasSources(me, posts[2], ["popular", "small_account"])
          yield* client.ok("POST", `/api/v1/admin/trends/statuses/${rejected.id}/reject`, { token: moderator.token })
          const sql = yield* SqlClient.SqlClient
          yield* sql`INSERT INTO server_options VALUES ('trends_need_review', 'true')`
          yield* hasSources(me, posts[2], ["small_account"])
          yield* sql`DELETE FROM server_options`
          yield* hasSources(me, posts[2], ["popular", "small_account"])
          yield* profile(quiet, { discoverable: false })
          yield* client.ok("POST", `/api/v1/admin/accounts/${limited.id}/action`, {
            token: moderator.token,
            json: { type: "silence" }
          })
          yield* moderator.suspend(suspended)
          yield* hasSources(me, posts[2], [])
          assert.deepStrictEqual(ids((yield* firstPage(client, me)).body), [posts[0].id])

          // Followers still get what the ring likes.
          yield* relate(other, "follow", ring[1]!)
          yield* hasSources(other, pushed, ["followees_engaged"])

          const more = yield* Effect.forEach([one, two, other], (author) => client.post(author, "newer"))
          // A front that sheds load keeps the lists that it has.
          yield* hasSources(me, more[2], ["small_account"])
          yield* Queue.offer(levels, "saving")
          const isPopular = ({ headers }: { headers: Headers }) => headers.get("x-rookery-degraded") === "popular"
          yield* eventually(client.call("GET", path, { token: quiet.token }), isPopular)
          for (const reader of [me, ring[0]!]) {
            const pages = yield* rest([client], reader, `${path}?limit=3`)
            assert.deepStrictEqual(pages.map(ids), [[posts[0].id, more[2].id, more[1].id], [more[0].id]])
            assert.deepStrictEqual(pages[1]![0]!.for_you, { source: "common_list" })
          }
        }), { ...options, levelsByHand: Stream.fromQueue(levels) })))

  it.live("goes on with earlier posts, lets a client say what was seen, and shows the owner what it has learned", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const { act, explain, hasSources, relate } = callsOf(client)
        const { ada, bob, cat, dan, me } = yield* people(30, "me", "ada", "bob", "cat", "dan")
        const call = (method: string, name: string, json: object) =>
          client.call(method, `${path}/${name}`, { token: me.token, json })
        yield* relate(me, "follow", ada)
        yield* call("PUT", "controls", { languages: ["en"] })
        const [followed] = [
          yield* client.post(ada, "hallo", { language: "de" }),
          yield* client.post(bob, "hallo", { language: "de" })
        ]
        const [seed, best, plain] = yield* Effect.forEach(
          [bob, cat, dan],
          (author) => client.post(author, "hello", { language: "en" })
        )
        for (const post of [seed, best]) yield* act("favourite", post, bob, dan)
        yield* act("favourite", seed, me)
        yield* hasSources(me, best, ["popular", "related_posts", "similar_likes", "small_account"])
        yield* hasSources(me, followed, ["followed_account"])

        const read = (query: string) =>
          Effect.map(rest([client], me, `${path}?limit=2&${query}`), (pages) => {
            assert.isTrue(pages.slice(0, -1).every(({ length }) => length === 2), "only the last page is short")
            const all = pages.flat()
            assert.deepStrictEqual(
              all,
              all.toSorted((a, b) => Number(a.for_you.earlier ?? 0) - Number(b.for_you.earlier ?? 0))
            )
            return [undefined, true].map((earlier) =>
              ids(all.filter(({ for_you }) => for_you.earlier === earlier)).sort()
            )
          })
        const sorted = (...posts: ReadonlyArray<{ id: string }>) => ids(posts).sort()
        assert.deepStrictEqual(yield* read("mark_seen=false"), [sorted(followed, best, plain), []])
        assert.strictEqual((yield* call("POST", "seen", { status_ids: [best.id, best.id] })).status, 200)
        assert.strictEqual((yield* call("POST", "seen", { status_ids: [plain.id, "x"] })).status, 422)
        assert.deepStrictEqual(yield* read("earlier=true"), [sorted(followed, plain), sorted(seed, best)])
        assert.deepStrictEqual(yield* read(""), [[], []])
        assert.deepStrictEqual(yield* read("earlier=true"), [[], sorted(followed, seed, best, plain)])

        const owner = yield* Moderators.make(client)
        const figures = ({ token }: Someone) => client.call("GET", "/api/x/admin/for_you", { token })
        assert.strictEqual((yield* figures(me)).status, 403)
        assert.deepInclude((yield* figures(owner)).body, { hit_rate: null, measured_at: null, fade_minutes: 60 })
        yield* act("favourite", best, me)
        const shards = (yield* sql<{ shard: number }>`SELECT DISTINCT shard FROM accounts`).map(({ shard }) => shard)
        const round = TuningJob.round(scoring, shards)
        yield* round
        // Of the later trials, both rankings foresee the last.
        assert.deepInclude((yield* figures(owner)).body, {
          trials: 2,
          hit_rate: 1,
          popularity_hit_rate: 1,
          fade_minutes: 1_440
        })

        const learned = { similar_likes: 2, related_posts: 3, popular: 4 }
        yield* sql`UPDATE engagements SET at = at - 3 * 3600e6::bigint`
        yield* sql`UPDATE for_you_tuning SET tuning = tuning || ${
          JSON.stringify({ at: Date.now() - 7_200_000, weights: learned })
        }::text::jsonb`
        const { body } = yield* figures(owner)
        yield* round
        assert.deepStrictEqual((yield* figures(owner)).body, body, "nothing has happened since")
        assert.includeDeepMembers(body.weights, [
          { source: "similar_likes", weight: 2, origin: "learned" },
          { source: "popular", weight: 0.05, origin: "setting" },
          { source: "recent", weight: 0.05, origin: "default" }
        ])
        const weights = (yield* explain(ada, best)).sources.map((one: { source: string; weight: number }) =>
          `${one.source} ${one.weight}`
        )
        assert.sameMembers(weights, ["popular 0.05", "small_account 0.2"])
        yield* act("favourite", seed, ada)
        yield* hasSources(ada, best, ["popular", "related_posts", "similar_likes", "small_account"])
        assert.deepInclude(
          (yield* explain(ada, best)).sources.find(({ source }: Ranked["for_you"]) => source === "related_posts"),
          { weight: 3 }
        )

        yield* sql`INSERT INTO server_options VALUES ('for_you_learning', 'false')`
        const stored = yield* sql`SELECT tuning FROM for_you_tuning`
        yield* round
        assert.deepStrictEqual(yield* sql`SELECT tuning FROM for_you_tuning`, stored)
        const fixed = (yield* figures(owner)).body
        assert.deepInclude(fixed, { measured_at: null, fade_minutes: 60 })
        assert.deepInclude(fixed.weights, { source: "similar_likes", weight: 5, origin: "default" })
      }), { ...options, settings: { forYou: scoring } }))

  it.live("pages on any front without repeats or gaps, follows the reader's controls, and can be turned off", () =>
    withFronts(2, (clients) =>
      Effect.gen(function*() {
        const client = clients[0]!
        const { act, explain, hasSources, relate } = callsOf(client)
        // On a new server, new accounts find each other.
        const { ada, bob, cat, me, picky } = yield* people(0, "me", "picky", "ada", "bob", "cat")
        for (const reader of [me, picky]) yield* relate(reader, "follow", ada)
        const postsOf = (author: Someone, language: string) =>
          Effect.forEach([1, 2, 3], (n) => client.post(author, `${n} #${language}`, { language }))
        const [byAda, byBob, byCat] = [yield* postsOf(ada, "en"), yield* postsOf(bob, "en"), yield* postsOf(cat, "de")]
        for (const reader of [me, picky]) yield* hasSources(reader, byAda[2], ["followed_account"])

        const first = yield* firstPage(client, me, 2)
        const [gone] = byCat.filter(({ id }) => !ids(first.body).includes(id))
        yield* client.ok("DELETE", `/api/v1/statuses/${gone.id}`, { token: cat.token })
        yield* eventually(clients[1]!.call("GET", `/api/v1/statuses/${gone.id}`), ({ status }) => status === 404)
        yield* act("favourite", byBob[0], ada)
        const late = yield* client.post(ada, "late")
        const pages = yield* rest(clients.toReversed(), me, nextOf(first.headers))
        assert.deepStrictEqual(pages.map(({ length }) => length), [2, 2, 2])
        assert.sameMembers(
          ids([...first.body, ...pages.flat()]),
          ids([...byAda, ...byBob, ...byCat].filter((one) => one !== gone))
        )
        assert.deepStrictEqual((yield* rest(clients, me, nextOf(first.headers))).map(ids), pages.map(ids), "a retry")
        yield* hasSources(me, late, ["followed_account"])
        assert.deepStrictEqual(ids((yield* firstPage(client, me)).body), [late.id])
        const statusOf = (method: string, address: string, json?: object) =>
          Effect.map(client.call(method, address, { token: picky.token, json }), ({ status }) => status)
        assert.strictEqual(yield* statusOf("GET", nextOf(first.headers)!), 410, "the list of another reader")
        for (const cursor of ["", "x", "1-", "pAAA", "p__________8"]) {
          assert.strictEqual(yield* statusOf("GET", `${path}?cursor=${cursor}`), 422, cursor)
        }

        const send = (method: string, name: string, json?: object) =>
          client.ok(method, `${path}/${name}`, { token: picky.token, json })
        const before = (yield* explain(picky, byBob[1])).score
        yield* send("POST", "show_less", { status_id: byBob[2].id })
        const less = yield* Effect.forEach([byBob[1], byAda[0], late], (post) => explain(picky, post))
        assert.deepStrictEqual(less.map((one) => one.show_less_factor), [0.25, 0.5, 1])
        assert.approximately(less[0].score, before / 4, 0.005)
        yield* send("PUT", "controls", { languages: ["EN-gb"] })
        for (const json of [{ strangers: 101 }, { strangers: -1 }, { strangers: 0, languages: ["english!"] }]) {
          assert.strictEqual(yield* statusOf("PUT", `${path}/controls`, json), 422)
        }
        assert.deepStrictEqual(yield* send("GET", "controls"), {
          strangers: 50,
          languages: ["en"],
          show_less: [byBob[2].id]
        })
        yield* send("PUT", "controls", { strangers: 0 })
        assert.sameMembers(ids((yield* firstPage(client, picky)).body), ids([...byAda, late]))
        yield* send("PUT", "controls", { strangers: 25 })
        assert.sameMembers(ids((yield* firstPage(client, picky)).body), ids(byBob.slice(0, 2)))
        yield* send("DELETE", "show_less")
        assert.deepStrictEqual(ids((yield* firstPage(client, picky)).body), [byBob[2].id])

        const sql = yield* SqlClient.SqlClient
        const owner = yield* Moderators.make(client)
        yield* sql`UPDATE accounts SET role = 'owner' WHERE admin`
        yield* client.ok("PATCH", "/api/x/admin/settings", { token: owner.token, json: { for_you: false } })
        yield* eventually(clients[1]!.call("GET", path, { token: me.token }), ({ status }) => status === 404)
        assert.isFalse((yield* clients[1]!.ok("GET", "/api/v2/instance")).for_you)
        yield* act("favourite", late, bob)
        yield* act("unfavourite", byBob[0], ada)
        assert.deepStrictEqual(yield* sql`SELECT kind FROM engagements ORDER BY at`, [{ kind: 1 }, { kind: -1 }])
      }), options))
})
