/** Tests reactions where they meet other features. One front writes, and another reads. */
import { assert, it } from "@effect/vitest"
import { kindsMax } from "@rookery/domain/reactions/Reactions"
import { wordsIn } from "@rookery/domain/words/Words"
import { removeAccount } from "@rookery/store/accounts/AccountRemoval"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { PostStore } from "@rookery/store/posts/PostStore"
import * as CountCheck from "@rookery/testkit/CountCheck"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Headline from "../../../src/features/notifications/Headline.ts"
import { drain } from "../../fixtures/Background.ts"
import { atOnce, eventually, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as Streams from "../../fixtures/Streams.ts"

/** Such as `🎉2! 👍1`, where the mark stands for `me`. */
const shown = ({ reactions }) => reactions?.map(({ count, me, name }) => `${name}${count}${me ? "!" : ""}`).join(" ")

const stage = Effect.fnUntraced(function*([first, second]) {
  const [ann, bob, cyd] = yield* Effect.forEach(["ann", "bob", "cyd"], (name) => first.signUp(name))
  const { id } = yield* first.post(ann, "Hello @bob", { custom: { me: false, name: "rook" } })
  const get = ({ token }, path: string) => second.ok("GET", `/api/${path}`, { token })
  const act = ({ token }, path: string) => first.ok("POST", `/api/v1/${path}`, { token })
  const react = ({ token }, emoji, post = id) =>
    first.call("PUT", `/api/x/statuses/${post}/reaction`, { token, json: { emoji } })
  const reactedBy = (who, emoji) =>
    Effect.map(get(who, `x/statuses/${id}/reacted_by?emoji=${emoji}`), (all) => all.map(({ acct }) => acct))
  const sees = (who, expected) => eventually(get(who, `v1/statuses/${id}`), (status) => shown(status) === expected)
  return { ann, bob, cyd, id, get, act, react, reactedBy, sees, sql: yield* SqlClient.SqlClient }
})

it.live("a reaction is a like with an emoji", () =>
  withFronts(2, (fronts) =>
    Effect.gen(function*() {
      const { act, ann, bob, cyd, get, id, react, reactedBy, sees, sql } = yield* stage(fronts)
      const [first] = fronts
      yield* act(bob, `accounts/${ann.id}/follow`)
      const quote = yield* first.post(ann, "Again", { quoted_status_id: id })
      const repost = yield* act(cyd, `statuses/${id}/reblog`)
      assert.notProperty(yield* act(cyd, `statuses/${id}/favourite`), "reactions")

      for (const wrong of ["", "a", "🎉🎉", "1", ":unknown:", "<b>", null, 7, "🎉".repeat(200)]) {
        assert.include([400, 422], (yield* react(bob, wrong)).status, String(wrong))
      }
      const { body } = yield* react(bob, "❤")
      assert.deepInclude(body, {
        favourited: true,
        favourites_count: 2,
        reactions: [{ name: "❤️", count: 1, me: true }]
      })
      assert.strictEqual(shown((yield* react(cyd, "❤️", repost.id)).body), "❤️2!", "a repost stands for its post")
      assert.strictEqual(shown((yield* react(bob, "🎉")).body), "❤️1 🎉1!")
      assert.strictEqual(shown(yield* act(bob, `statuses/${id}/favourite`)), "❤️1 🎉1!")
      assert.strictEqual(shown(yield* act(ann, `statuses/${id}/favourite`)), "❤️1 🎉1")

      const home = yield* eventually(get(bob, "v1/timelines/home"), ({ length }) => length === 2)
      assert.deepStrictEqual([home[1], home[0].quote.quoted_status, quote].map(shown), [
        "❤️1 🎉1!",
        "❤️1 🎉1!",
        undefined
      ])
      assert.deepStrictEqual(home[1].mentions.map(({ acct }) => acct), ["bob"])
      assert.strictEqual(shown((yield* get(cyd, `v1/statuses/${repost.id}`)).reblog), "❤️1! 🎉1")
      yield* sees({}, "❤️1 🎉1")
      const edited = yield* first.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json: { status: "Hi" } })
      assert.strictEqual(shown(edited), "❤️1 🎉1")

      const notified = yield* get(ann, "v1/notifications?types[]=favourite")
      assert.deepStrictEqual(notified.map(({ account, emoji }) => account.acct + emoji), ["bob🎉", "cyd❤️"])
      assert.strictEqual(Headline.textOf(wordsIn("en"), notified[0]), "bob reacted to your post with 🎉")
      const { notification_groups: [group] } = yield* get(ann, "v2/notifications?types[]=favourite")
      assert.deepInclude(group, { emoji: "🎉", notifications_count: 2 })

      assert.deepStrictEqual([yield* reactedBy(cyd, "🎉"), yield* reactedBy(cyd, "❤")], [["bob"], ["cyd"]])
      yield* act(cyd, `accounts/${bob.id}/block`)
      yield* atOnce(reactedBy(cyd, "🎉"), ({ length }) => length === 0)
      yield* act(ann, `accounts/${bob.id}/block`)
      assert.strictEqual((yield* react(bob, "👍")).status, 404)
      const undone = yield* first.ok("DELETE", `/api/x/statuses/${id}/reaction`, { token: bob.token })
      assert.deepStrictEqual([undone.favourited, undone.favourites_count, undone.reactions], [false, 2, undefined])
      assert.notProperty(yield* act(cyd, `statuses/${id}/unfavourite`), "reactions")
      assert.notProperty(yield* act(cyd, `statuses/${id}/favourite`), "reactions")

      // Release 0.5 stored a sequence as it was sent.
      const [flag, bare] = ["🏳\ufe0f\u200d🌈", "🏳\u200d🌈"]
      yield* sql`UPDATE likes SET emoji = ${bare} WHERE account = ${BigInt(ann.id)}`
      assert.strictEqual(shown((yield* react(cyd, flag)).body), `${flag}2!`)
      assert.strictEqual(shown((yield* react(cyd, bare)).body), `${flag}2!`)
      assert.sameMembers(yield* reactedBy(cyd, flag), ["ann", "cyd"])
    })))

it.live("the emoji of a suspended, blocked or banned person is withheld for as long as that lasts", () =>
  withFronts(2, (fronts) =>
    Effect.gen(function*() {
      const { act, ann, bob, cyd, get, id, react, reactedBy, sql } = yield* stage(fronts)
      const { token } = yield* Moderators.make(fronts[0])
      const group = yield* Groups.make(fronts[0], cyd, "club")
      yield* group.add(ann, bob)
      const posts = [id, (yield* fronts[0].post(cyd, "@club Hello")).id]
      for (const post of posts) yield* react(bob, "🖕", post)
      const staff = (action) => fronts[0].ok("POST", `/api/x/admin/accounts/${bob.id}/${action}`, { token })
      const settle = Effect.andThen(drain(sql, "reaction_reviews"), drain(sql, "outbox"))
      const leaves = Effect.fnUntraced(function*(change, ...expected) {
        yield* Effect.andThen(change, settle)
        for (const [i, post] of posts.entries()) {
          const status = yield* eventually(get(cyd, `v1/statuses/${post}`), (one) => (shown(one) ?? "") === expected[i])
          assert.strictEqual(status.favourites_count, 1)
        }
        assert.lengthOf(yield* reactedBy(cyd, "🖕"), expected[0] === "" ? 0 : 1)
      })
      yield* leaves(act(ann, `accounts/${bob.id}/block`), "", "🖕1")
      yield* leaves(staff("suspend"), "", "")
      yield* leaves(staff("unsuspend"), "", "🖕1")
      yield* leaves(group.ok(cyd, "POST", "/bans", { account_id: bob.id }), "", "")
      yield* leaves(act(ann, `accounts/${bob.id}/unblock`), "🖕1", "")
      yield* leaves(group.ok(cyd, "DELETE", `/bans/${bob.id}`), "🖕1", "🖕1")

      // After an upgrade: more reactions than one step takes, and a suspension that nothing has queued.
      yield* leaves(staff("suspend"), "", "")
      yield* sql`INSERT INTO likes (account, post_id, emoji) SELECT ${BigInt(bob.id)}, generate_series(1, 450), '🎉'`
      yield* leaves(sql`INSERT INTO reaction_reviews DEFAULT VALUES`, "", "")
      assert.isEmpty(yield* sql`SELECT FROM post_counts WHERE reactions IS NOT NULL`)
    })))

it.live("a post has a limited number of kinds, and deleted custom emoji are none", () =>
  withFronts(2, (fronts) =>
    Effect.gen(function*() {
      const { ann, bob, cyd, get, id, react, sees, sql } = yield* stage(fronts)
      const { token } = yield* Moderators.make(fronts[0])
      const image = [{ name: "image", bytes: yield* Pictures.bytesOf(Pictures.drawn(60, 40, 4).png()) }]
      const add = (shortcode) => Pictures.send(fronts[0], "POST", "/api/x/admin/emoji", token, image, { shortcode })
      const { body: { static_url, url } } = yield* add("rook")
      yield* add("__proto__")
      assert.deepStrictEqual((yield* react(bob, ":rook:")).body.reactions, [{
        name: "rook",
        count: 1,
        me: true,
        url,
        static_url
      }])
      yield* react(cyd, "__proto__")
      yield* sees(bob, "__proto__1 rook1!")
      assert.deepInclude((yield* get(ann, "v1/notifications"))[1], { emoji: "rook", emoji_url: static_url })

      const faces = Array.from({ length: 2 * kindsMax }, (_, i) => String.fromCodePoint(0x1f600 + i))
      const crowd = faces.map((emoji, i) => ({ postId: BigInt(id), account: BigInt(i + 1), liked: true, emoji }))
      const { states } = yield* (yield* PostStore).commitLikes(crowd)
      assert.lengthOf(states.filter(({ liked }) => liked), kindsMax - 2)
      for (const who of [ann, cyd]) assert.match((yield* react(who, "🎉")).body.error, /at most 20 different/)
      assert.deepStrictEqual(yield* sql`SELECT likes FROM post_counts`, [{ likes: kindsMax }])
      assert.strictEqual((yield* react(ann, faces[0])).status, 200)

      yield* fronts[0].ok("DELETE", "/api/x/admin/emoji/rook", { token })
      const status = yield* eventually(get(bob, `v1/statuses/${id}`), ({ reactions }) => reactions.length < kindsMax)
      assert.deepInclude(status, {
        favourited: true,
        favourites_count: kindsMax + 1,
        custom: { me: false, name: "rook" }
      })
      assert.notInclude(shown(status), "!")
      assert.isFalse((yield* get(ann, "v1/notifications")).some(({ emoji }) => emoji === "rook"))
      assert.strictEqual((yield* react(ann, "rook")).status, 422)
      assert.strictEqual((yield* react(ann, "🎉")).status, 200)
      assert.deepStrictEqual(yield* CountCheck.differences, [])
    })))

it.live("streams follow the posts that a client names, and counts follow every writer", () =>
  withFronts(2, (fronts) =>
    Effect.gen(function*() {
      const { ann, bob, cyd, id, react, sql } = yield* stage(fronts)
      const message = yield* fronts[0].post(ann, "@bob for you", { visibility: "direct" })
      yield* react(bob, "🎉")
      yield* react(bob, "🤫", message.id)
      const stream = yield* Streams.socket(fronts[1].base, "/api/v1/streaming", { token: cyd.token })
      const watch = (posts: string) => stream.send({ type: "subscribe", stream: "reactions", posts })
      const payloads = Effect.sync(() => stream.received.map(({ payload }) => JSON.parse(payload)))
      const arrives = (expected) => eventually(payloads, (all) => all.length > 0 && shown(all.at(-1)) === expected)
      // More than a connection has streams, since each takes the place of the one before.
      for (let other = 1; other <= 33; other++) watch(`${other}`)
      watch(`${message.id},${id}`)
      assert.deepStrictEqual(yield* arrives("🎉1"), [{
        status_id: id,
        favourites_count: 1,
        reactions: [{ name: "🎉", count: 1 }]
      }])
      yield* react(cyd, "🎉")
      yield* react(ann, "👍")
      yield* arrives("🎉2 👍1")
      yield* removeAccount(sql, BigInt(bob.id))
      assert.isTrue((yield* arrives("🎉1 👍1")).every(({ status_id }) => status_id === id))
      const refusal = yield* Effect.flip(
        Streams.serverSent(fronts[1].base, "/api/v1/streaming/reactions?posts=a", cyd.token)
      )
      assert.match(refusal.message, /^400 .*at most 100 ids/)

      // This is how a process of an earlier release takes a like back.
      yield* sql`WITH gone AS (DELETE FROM likes WHERE account = ${BigInt(cyd.id)} RETURNING post_id)
        UPDATE post_counts SET likes = likes - 1 WHERE post_id IN (TABLE gone)`
      assert.deepStrictEqual(yield* CountCheck.differences, [])
      yield* sql`UPDATE post_counts SET reactions = '{"👻": 3}'`
      const steps = yield* Stream.runCollect(checkCounters({ repair: true }))
      assert.lengthOf(steps.flatMap(({ wrong }) => wrong), 2)
      assert.deepStrictEqual(yield* CountCheck.differences, [])
    })))
