/** Tests an app's feeds for things. test/apps/feeds.test.ts has several cells, and the paging contract their pages. */
import { assert, it } from "@effect/vitest"
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { atOnce, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const soup = "Recipe:1/a"
const feed = (name: string, rest = "") => `/api/x/feeds/${encodeURIComponent(name)}${rest}`
const home = "/api/v1/timelines/home"

const withApps = (use) =>
  withFront(
    (client) =>
      Effect.scoped(Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const owner = yield* Staff.member(client, sql, "olga", "owner")
        const [app, other] = [yield* Apps.add(client, owner, "Recipes"), yield* Apps.add(client, owner, "Other")]
        const [ann, bob, eve] = [yield* app.person("ann"), yield* app.person("bob"), yield* other.person("eve")]
        const get = ({ token }, path) => client.ok("GET", path, { token })
        const ids = (who, path) => Effect.map(get(who, path), (all) => all.map(({ id }) => id))
        const shows = (who, path, ...posts) =>
          eventually(ids(who, path), (found) => found.join() === posts.map(({ id }) => id).join())
        const send = ({ token }, path, json = {}, method = "POST") => client.call(method, path, { token, json })
        const edit = ({ token }, { id }, json) => client.ok("PUT", `/api/v1/statuses/${id}`, { token, json })
        const tagOf = (name) => Feeds.tagOf(BigInt(app.path.split("/").at(-1)!), name)
        const cast = { ann, app, bob, client, edit, eve, get, ids, owner, send, shows, sql, tagOf }
        yield* Effect.gen(() => use(cast))
      })),
    { settings: Receivers.settings, limits: SearchAndTrends.limits }
  )

it.live(
  "a feed's posts reach its page, its stream and its followers, in their own app only",
  () =>
    withApps(function*({ ann, app, bob, client, edit, eve, get, ids, owner, send, shows, sql }) {
      const hook = yield* Receivers.hook(client, owner, ["status.created"])
      const signed = { token: yield* Apps.sign(app.signing, "bob") }
      for (const who of [signed, signed, eve]) {
        assert.deepStrictEqual((yield* send(who, feed(soup, "/follow"))).body, { name: soup, following: true })
        assert.isEmpty(yield* ids(who, home))
      }
      assert.deepStrictEqual(yield* get(bob, "/api/x/followed_feeds"), [{ name: soup, following: true }])
      assert.isTrue((yield* get(bob, feed(soup))).following)
      assert.isFalse((yield* get(bob, feed(soup.toLowerCase()))).following)
      const [ofBob, ofEve] = yield* Effect.forEach(
        [bob, eve],
        ({ token }) => Streams.socket(client.base, `/api/v1/streaming/feed?feed=${soup}`, { token })
      )
      const atHome = yield* Streams.socket(client.base, "/api/v1/streaming/user", bob)
      const resumable = yield* Streams.serverSent(client.base, "/api/x/stream", bob.token)
      atHome.send({ type: "subscribe", stream: "feed", feed: "shop" })
      atHome.send({ type: "subscribe", stream: "feed" })
      yield* eventually(Effect.sync(() => atHome.received), (all) => all.length === 1)

      const first = yield* client.post(ann, "Peas", { feeds: [soup, "shop", soup] })
      assert.deepStrictEqual([first.feeds, first.tags], [[soup, "shop"], []])
      const theirs = yield* client.post(eve, "Not peas", { feeds: soup })
      for (const path of [feed(soup, "/statuses"), feed("shop", "/statuses"), home]) yield* shows(bob, path, first)
      for (const path of [feed(soup, "/statuses"), home]) yield* shows(eve, path, theirs)
      yield* shows({ token: app.server.secret }, feed(soup, "/statuses"), first)
      const updates = (reader, count) =>
        Effect.map(
          Streams.events(reader, "update", count),
          (all) => all.map(({ payload, stream }) => `${stream!.join()} ${JSON.parse(payload).id}`)
        )
      assert.deepStrictEqual(yield* updates(ofBob, 1), [`feed,${soup} ${first.id}`])
      assert.deepStrictEqual(yield* updates(ofEve, 1), [`feed,${soup} ${theirs.id}`])
      assert.sameMembers(yield* updates(atHome, 2), [`user ${first.id}`, `feed,shop ${first.id}`])
      assert.strictEqual(JSON.parse((yield* Streams.events(resumable, "update", 1))[0]!.payload).id, first.id)
      yield* shows(bob, feed(soup, "/statuses?activity_type=run"))
      const why = yield* get(bob, `/api/x/timelines/home/explain?status_id=${first.id}`)
      assert.deepInclude(why, { shown: true, reason: "followed_feed", feed: soup, hashtag: null })
      yield* hook.settled
      assert.deepStrictEqual(hook.events().find(({ data }) => data.id === first.id).data.feeds, [soup, "shop"])

      // A reply is only in the feeds that it names.
      yield* client.post(ann, "Unrelated", { in_reply_to_id: first.id })
      const reply = yield* client.post(ann, "Salt", { in_reply_to_id: theirs.id, feeds: [soup] })
      yield* shows(bob, home, reply, first)
      yield* send(ann, `/api/v1/statuses/${reply.id}`, {}, "DELETE")
      assert.strictEqual((yield* Streams.events(ofBob, "delete", 1))[0]!.payload, reply.id)

      // An edit keeps the feeds, and so does the search index.
      assert.deepStrictEqual((yield* edit(ann, first, { status: "Green #peas" })).feeds, [soup, "shop"])
      yield* Streams.events(ofBob, "status.update", 1)
      const stored = Effect.map(sql`SELECT FROM post_tags WHERE post_id = ${BigInt(first.id)}`, (rows) => rows.length)
      assert.strictEqual(yield* stored, 3)
      yield* SearchAndTrends.index
      assert.strictEqual(yield* stored, 3)
      yield* shows(bob, feed("bread", "/statuses"))
      assert.deepStrictEqual((yield* edit(ann, first, { feeds: ["bread", 42] })).feeds, ["bread", "42"])
      assert.deepStrictEqual(yield* Streams.deletedIds(ofBob, 2), [reply.id, first.id])
      yield* shows(bob, feed("bread", "/statuses"), first)
      for (const path of [feed(soup, "/statuses"), home]) yield* shows(bob, path)
      const left = yield* eventually(
        Effect.sync(() => atHome.received.filter(({ event, payload }) => event === "delete" && payload === first.id)),
        (all) => all.length > 0
      )
      assert.deepStrictEqual(left.map(({ stream }) => stream), [["feed", "shop"]])
      assert.notProperty(yield* edit(ann, first, { feeds: null }), "feeds")
      assert.strictEqual(yield* stored, 1)

      const scheduled_at = new Date(Date.now() + 3_600_000).toISOString()
      assert.deepStrictEqual((yield* client.post(ann, "Later", { feeds: [soup], scheduled_at })).params.feeds, [soup])
      yield* sql`UPDATE scheduled_posts SET attempt_at = now()`
      const [later] = yield* eventually(get(bob, home), (all) => all.length === 1)
      const { body: group } = yield* send(ann, "/api/x/groups", { username: "cooks", visibility: "public" })
      const inGroup = yield* client.post(ann, "Together", { feeds: [soup], group_id: group.id })
      for (const path of [feed(soup, "/statuses"), home]) yield* shows(bob, path, inGroup, later)

      yield* send(bob, `/api/v1/accounts/${ann.id}/mute`)
      for (const path of [feed(soup, "/statuses"), home]) assert.isEmpty(yield* ids(bob, path))
      yield* send(bob, `/api/v1/accounts/${ann.id}/unmute`)
      for (const following of [false, true, false]) {
        assert.lengthOf(yield* ids(bob, home), following ? 0 : 2)
        assert.strictEqual(
          (yield* send(bob, feed(soup, following ? "/follow" : "/unfollow"))).body.following,
          following
        )
        assert.deepStrictEqual(yield* ids(bob, home), following ? [inGroup.id, later.id] : [])
      }

      yield* send(owner, "/api/x/admin/settings", { members_only: true }, "PATCH")
      const alone = client.call("GET", feed(soup, "/statuses"), { token: app.server.secret })
      yield* atOnce(alone, ({ status }) => status >= 400)
      yield* shows(bob, feed(soup, "/statuses"), inGroup, later)
    }),
  120_000
)

it.live(
  "a feed is never a hashtag",
  () =>
    withApps(function*({ ann, bob, client, edit, eve, get, ids, owner, send, sql, tagOf }) {
      const tag = tagOf("soup")
      const typed = encodeURIComponent(tag)
      const stream = yield* Streams.socket(client.base, `/api/v1/streaming/hashtag?tag=${typed}`, eve)
      stream.send({ type: "subscribe", stream: "hashtag", tag: "fish" })
      stream.send({})
      yield* eventually(Effect.sync(() => stream.received), (all) => all.length === 1)
      yield* send(bob, feed("soup", "/follow"))
      yield* client.post(eve, `#${tag} #${tag}# #soup`)
      const posts = yield* Effect.forEach([ann, bob], (who) => client.post(who, "#fish", { feeds: ["soup"] }))
      assert.deepStrictEqual(yield* ids(bob, feed("soup", "/statuses")), posts.map(({ id }) => id).toReversed())
      for (const event of yield* Streams.events(stream, "update", 2)) {
        assert.deepStrictEqual(event.stream, ["hashtag", "fish"])
      }

      yield* SearchAndTrends.index
      yield* SearchAndTrends.computeTrends
      const names = (who, path) => Effect.map(get(who, path), (all) => (all.hashtags ?? all).map(({ name }) => name))
      assert.deepStrictEqual(yield* names(ann, "/api/v1/trends/tags"), ["fish"])
      assert.deepStrictEqual(yield* names(owner, "/api/v1/admin/trends/tags"), ["fish"])
      assert.deepStrictEqual(yield* names(ann, "/api/v1/featured_tags/suggestions"), ["fish"])
      assert.notInclude(yield* names(ann, "/api/v2/search?type=hashtags&q=F"), tag)
      assert.isEmpty(yield* sql`SELECT FROM tags WHERE tag = ${tag}`)
      for (
        const path of [
          "/api/v1/followed_tags",
          `/api/v1/timelines/tag/none?any[]=${typed}`,
          `/api/v1/accounts/${ann.id}/statuses?tagged=${typed}`
        ]
      ) assert.isEmpty(yield* get(bob, path), path)
      assert.strictEqual((yield* send(eve, `/api/v1/tags/${typed}/follow`)).status, 404)
      assert.notInclude(JSON.stringify(yield* get(bob, "/api/x/timelines/for-you")), "followed_hashtag")

      // Other datacenters refuse a post with more than 50 tags.
      const status = Array.from({ length: 50 }, (_, n) => `#t${n}`).join(" ")
      const crowded = yield* client.post(ann, status, { feeds: ["soup"] })
      for (const step of [Effect.void, edit(ann, crowded, { status: `#a ${status}` }), SearchAndTrends.index]) {
        yield* step
        const rows = yield* sql`SELECT tag FROM post_tags WHERE post_id = ${BigInt(crowded.id)}`
        assert.deepStrictEqual([rows.length, rows.some((row) => row.tag === tag)], [50, true])
      }
    }),
  120_000
)

it.live(
  "refuses other callers, other audiences, bad names, and feeds beside an earlier release",
  () =>
    withApps(function*({ ann, bob, client, edit, owner, send, sql }) {
      const refuses = (reply, status, error) =>
        Effect.map(reply, (got) => {
          assert.strictEqual(got.status, status, got.text)
          assert.match(got.body.error, error)
        })
      const post = (who, more) => send(who, "/api/v1/statuses", { status: "Soup", feeds: ["soup"], ...more })
      for (
        const reply of [
          post(owner, {}),
          send(owner, feed("soup", "/follow")),
          client.call("GET", feed("soup", "/statuses")),
          client.call("GET", "/api/v1/streaming/feed?feed=soup", owner)
        ]
      ) yield* refuses(reply, 403, /belong to apps/)
      const { body: group } = yield* send(ann, "/api/x/groups", { username: "secret", visibility: "private" })
      for (const more of [...["unlisted", "private", "direct"].map((visibility) => ({ visibility })), {
        group_id: group.id
      }]) {
        yield* refuses(post(ann, more), 422, /Only a public post/)
      }
      for (const name of ["two words", "é", ".."]) yield* refuses(post(ann, { feeds: [name] }), 422, /name of a feed/)
      yield* refuses(post(ann, { feeds: Array.from({ length: 21 }, (_, n) => `f${n}`) }), 422, /feeds.*20/)
      yield* refuses(send(ann, feed("x".repeat(129), "/follow")), 422, /name of a feed/)
      assert.isEmpty(yield* sql`SELECT FROM posts`)
      const quiet = yield* client.post(ann, "Quiet", { visibility: "unlisted", feeds: [] })
      yield* refuses(send(ann, `/api/v1/statuses/${quiet.id}`, { feeds: ["soup"] }, "PUT"), 422, /Only a public post/)

      yield* sql`INSERT INTO followed_tags (account, tag)
      SELECT ${BigInt(bob.id)}, 'tag' || generate_series(1, ${Limits.followedTagsMax}::int)`
      yield* refuses(send(bob, feed("soup", "/follow")), 422, /feeds and hashtags \(200\)/)

      const { body: before } = yield* post(ann, {})
      // After a rollback, a runner of an earlier release deletes the rows of feeds in an edit. The next edit mends that.
      yield* sql`DELETE FROM post_tags`
      yield* edit(ann, before, { status: "More soup" })
      assert.lengthOf(yield* sql`SELECT FROM post_tags`, 1)
    }),
  120_000
)
