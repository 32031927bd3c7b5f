/**
 * Tests lists of accounts over HTTP: their settings and members, their timelines, and what exclusive lists do to the
 * home timeline.
 */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { eventually, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { type Item, notThere, people, speak } from "./ListSteps.ts"

describe("lists", () => {
  it.live("have settings and members, which only their owner sees and changes", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* people(client, "ann", "bob", "eve") as Effect.Effect<[Someone, Someone, Someone]>
        const { add, change, drop, ids, make, refusal } = speak(client, ann)
        const [tea, news] = [yield* make("  Tea "), yield* make("News", { replies_policy: "none", exclusive: "true" })]
        assert.deepStrictEqual(yield* client.ok("GET", `/api/v1/lists/${tea}`, { token: ann.token }), {
          id: tea,
          title: "Tea",
          replies_policy: "list",
          exclusive: false
        })
        assert.deepStrictEqual(yield* ids("/api/v1/lists"), [tea, news])
        assert.deepStrictEqual(yield* change(news, { title: "Papers", exclusive: false }), {
          id: news,
          title: "Papers",
          replies_policy: "none",
          exclusive: false
        })

        assert.deepStrictEqual(yield* add(tea, bob, eve), {})
        yield* add(news, eve)
        const members = `/api/v1/lists/${tea}/accounts`
        assert.deepStrictEqual(yield* ids(members), [eve.id, bob.id])
        const paged = yield* client.call("GET", `${members}?limit=1`, { token: ann.token })
        assert.deepStrictEqual([paged.body.length, problems("Account", paged.body[0])], [1, []])
        const next = /<https:\/\/rookery\.example([^>]+)>; rel="next"/.exec(paged.headers.get("link") ?? "")![1]!
        assert.deepStrictEqual(yield* ids(next), [bob.id])
        assert.deepStrictEqual(yield* ids(`${members}?limit=0`), [eve.id, bob.id])
        assert.deepStrictEqual(yield* ids(`/api/v1/accounts/${eve.id}/lists`), [tea, news])

        assert.deepStrictEqual(yield* refusal("POST", members, { account_ids: [ann.id, bob.id] }), [
          422,
          "Validation failed: Account has already been taken"
        ])
        assert.deepStrictEqual(yield* refusal("POST", members, { account_ids: [ann.id, "7"] }), notThere)
        assert.deepStrictEqual(yield* ids(members), [eve.id, bob.id], "a refused request changes nothing")
        yield* drop(tea, eve, ann)
        assert.deepStrictEqual(yield* ids(members), [bob.id])

        const stranger = speak(client, bob)
        assert.deepStrictEqual(yield* stranger.ids("/api/v1/lists"), [])
        assert.deepStrictEqual(yield* stranger.ids(`/api/v1/accounts/${bob.id}/lists`), [])
        for (
          const [method, path] of [
            ["GET", ""],
            ["PUT", ""],
            ["DELETE", ""],
            ["GET", "/accounts"],
            ["POST", "/accounts"],
            ["DELETE", "/accounts"]
          ] as const
        ) {
          assert.deepStrictEqual(
            yield* stranger.refusal(method, `/api/v1/lists/${tea}${path}`, { title: "mine", account_ids: [bob.id] }),
            notThere,
            `${method} ${path}`
          )
        }
        assert.deepStrictEqual(yield* stranger.refusal("GET", `/api/v1/timelines/list/${tea}`), notThere)

        assert.deepStrictEqual(yield* client.ok("DELETE", `/api/v1/lists/${tea}`, { token: ann.token }), {})
        assert.deepStrictEqual(yield* refusal("GET", members), notThere)
        assert.deepStrictEqual(yield* ids("/api/v1/lists"), [news])
      })
    ))

  it.live("refuse invalid titles and policies, and more lists than the limit", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann] = yield* people(client, "ann") as Effect.Effect<[Someone]>
        const { ids, make, refusal } = speak(client, ann)
        const first = yield* make("t".repeat(256))
        for (const [method, path] of [["POST", "/api/v1/lists"], ["PUT", `/api/v1/lists/${first}`]] as const) {
          assert.deepStrictEqual(yield* refusal(method, path, { title: " " }), [
            422,
            "Validation failed: Title can't be blank"
          ])
          assert.deepStrictEqual(yield* refusal(method, path, { title: "t".repeat(257) }), [
            422,
            "Validation failed: Title is too long (maximum is 256 characters)"
          ])
          assert.strictEqual((yield* refusal(method, path, { title: "Tea", replies_policy: "all" }))[0], 422)
        }
        assert.deepStrictEqual(yield* refusal("POST", "/api/v1/lists"), [
          422,
          "Validation failed: Title can't be blank"
        ])
        const tooMany = Array.from({ length: 501 }, (_, i) => String(i + 1))
        assert.strictEqual(
          (yield* refusal("POST", `/api/v1/lists/${first}/accounts`, { account_ids: tooMany }))[0],
          422
        )
        const calls = yield* Effect.forEach(
          Array.from({ length: 55 }),
          (_, i) => client.call("POST", "/api/v1/lists", { token: ann.token, json: { title: `${i}` } }),
          { concurrency: 8 }
        )
        assert.lengthOf(calls.filter(({ status }) => status === 200), 49)
        assert.deepStrictEqual(calls.find(({ status }) => status !== 200)?.body, {
          error: "Validation failed: You have reached the maximum number of lists (50)"
        })
        assert.lengthOf(yield* ids("/api/v1/lists"), 50)
      })
    ))

  it.live("show the posts of their members, followed or not, with the replies that the policy names", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve, zoe] = yield* people(client, "ann", "bob", "eve", "zoe") as Effect.Effect<
          [Someone, Someone, Someone, Someone]
        >
        const { add, change, drop, follow, make, timeline } = speak(client, ann)
        const list = yield* make("Tea")
        yield* add(list, bob, eve)
        yield* follow(eve)
        const post = (by: Someone, more: object = {}) =>
          Effect.map(client.post(by, "hello", more), ({ id }): string => id)
        const mine = yield* post(ann)
        const strange = yield* post(zoe)
        const first = yield* post(bob)
        const closed = yield* post(eve, { visibility: "private" })
        yield* post(bob, { visibility: "private" })
        yield* post(eve, { visibility: "direct" })
        const toMember = yield* post(bob, { in_reply_to_id: first })
        const toOwner = yield* post(bob, { in_reply_to_id: mine })
        const toEve = yield* post(bob, { in_reply_to_id: yield* post(eve) })
        const toZoe = yield* post(bob, { in_reply_to_id: strange })
        const all = yield* timeline(list)
        assert.notInclude(all, toZoe)
        assert.deepStrictEqual([all[0], ...all.slice(2)], [toEve, toOwner, toMember, closed, first])

        const shown = (policy: string) => Effect.andThen(change(list, { replies_policy: policy }), timeline(list))
        assert.notInclude(yield* shown("none"), toEve)
        assert.include(yield* timeline(list), toOwner)
        assert.include(yield* shown("followed"), toEve)
        assert.notInclude(yield* timeline(list), toZoe)
        yield* follow(zoe)
        assert.include(yield* timeline(list), toZoe)

        assert.deepStrictEqual(yield* timeline(list, `?limit=2&max_id=${toMember}`), [closed, first])
        assert.deepStrictEqual(yield* timeline(list, `?limit=2&min_id=${first}`), [toMember, closed])
        yield* drop(list, eve)
        assert.notInclude(yield* timeline(list), closed)
      })
    ))

  it.live("follow the rules of home timelines about reposts, blocks and mutes", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve, zoe] = yield* people(client, "ann", "bob", "eve", "zoe") as Effect.Effect<
          [Someone, Someone, Someone, Someone]
        >
        const { add, make, timeline } = speak(client, ann)
        const relate = (other: Item, name: string) =>
          client.ok("POST", `/api/v1/accounts/${other.id}/${name}`, { token: ann.token })
        const list = yield* make("Tea")
        yield* add(list, bob, eve)
        const stream = yield* Streams.socket(client.base, `/api/v1/streaming?stream=list&list=${list}`, {
          token: ann.token
        })
        const original = yield* client.post(zoe, "look")
        const [repost] = yield* Effect.forEach(
          [bob, eve],
          (by) => client.ok("POST", `/api/v1/statuses/${original.id}/reblog`, { token: by.token })
        )
        const mention = yield* client.post(bob, "@zoe hello")
        const byEve = yield* client.post(eve, "hello")
        assert.deepStrictEqual(yield* timeline(list), [byEve.id, mention.id, repost.id])
        yield* relate(eve, "mute")
        assert.deepStrictEqual(yield* timeline(list), [mention.id, repost.id])
        yield* relate(eve, "unmute")
        yield* relate(zoe, "block")
        assert.deepStrictEqual(yield* timeline(list), [byEve.id])
        yield* relate(zoe, "unblock")
        assert.deepStrictEqual(yield* timeline(list), [byEve.id, mention.id, repost.id])

        const updates = yield* Streams.events(stream, "update", 3)
        assert.sameMembers(updates.map(({ payload }): string => JSON.parse(payload).id), [
          repost.id,
          mention.id,
          byEve.id
        ])
        yield* client.ok("DELETE", `/api/v1/statuses/${original.id}`, { token: zoe.token })
        yield* eventually(
          Effect.sync(() => stream.received),
          (messages) => messages.some(({ event, payload }) => event === "delete" && payload === repost.id)
        )
        assert.deepStrictEqual(yield* timeline(list), [byEve.id, mention.id])
      }).pipe(Effect.scoped)
    ))

  it.live("show a followers-only repost only to followers, even if the original mentions the list's owner", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, zoe] = yield* people(client, "ann", "bob", "zoe") as Effect.Effect<[Someone, Someone, Someone]>
        const { add, follow, make, timeline } = speak(client, ann)
        const list = yield* make("Tea")
        yield* add(list, bob)
        const original = yield* client.post(zoe, "@ann look")
        const json = { visibility: "private" }
        const repost = yield* client.ok("POST", `/api/v1/statuses/${original.id}/reblog`, { token: bob.token, json })
        const mention = yield* client.post(bob, "@ann hello", json)
        assert.deepStrictEqual(yield* timeline(list), [mention.id])
        yield* follow(bob)
        assert.deepStrictEqual(yield* timeline(list), [mention.id, repost.id])
      })
    ))

  it.live("leave the home timeline if they are exclusive", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* people(client, "ann", "bob", "eve") as Effect.Effect<[Someone, Someone, Someone]>
        const { add, change, drop, follow, home, make, timeline } = speak(client, ann)
        for (const other of [bob, eve]) yield* follow(other)
        const [byBob, byEve, mine] = yield* Effect.forEach(
          [bob, eve, ann],
          (by) => Effect.map(client.post(by, "hello"), ({ id }): string => id)
        )
        const everything = [mine, byEve, byBob]
        yield* eventually(home, (ids) => ids.length === 3)
        const list = yield* make("Apart", { exclusive: true })
        yield* add(list, bob, ann)
        assert.deepStrictEqual(yield* home, [mine, byEve])
        const again = yield* client.post(bob, "again")
        assert.deepStrictEqual(yield* timeline(list), [again.id, mine, byBob])
        assert.deepStrictEqual(yield* home, [mine, byEve])
        // A followed hashtag does not bring them back.
        yield* client.ok("POST", "/api/v1/tags/tea/follow", { token: ann.token })
        const tagged = yield* client.post(bob, "more #tea")
        const byEveToo = yield* client.post(eve, "#tea for me too")
        yield* eventually(home, ([first]) => first === byEveToo.id)
        assert.deepStrictEqual(yield* home, [byEveToo.id, mine, byEve])
        for (const [by, { id }] of [[bob, tagged], [eve, byEveToo]] as const) {
          yield* client.ok("DELETE", `/api/v1/statuses/${id}`, { token: by.token })
        }
        yield* change(list, { exclusive: false })
        assert.deepStrictEqual(yield* home, [again.id, ...everything])
        yield* change(list, { exclusive: true })
        assert.deepStrictEqual(yield* home, [mine, byEve])
        // The end of another relation must not bring the posts back.
        for (const name of ["mute", "unmute"]) {
          yield* client.ok("POST", `/api/v1/accounts/${bob.id}/${name}`, { token: ann.token })
        }
        assert.deepStrictEqual(yield* home, [mine, byEve])
        yield* drop(list, bob)
        assert.deepStrictEqual(yield* home, [again.id, ...everything])
        yield* add(list, bob)
        yield* client.ok("DELETE", `/api/v1/lists/${list}`, { token: ann.token })
        assert.deepStrictEqual(yield* home, [again.id, ...everything])
      })
    ))

  it.live("are the same on every front, right after a change at another one", () =>
    withFronts(2, ([client, other]) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* people(client!, "ann", "bob", "eve") as Effect.Effect<
          [Someone, Someone, Someone]
        >
        const [here, there] = [speak(client!, ann), speak(other!, ann)]
        const list = yield* here.make("Tea")
        yield* here.add(list, bob)
        const first = yield* client!.post(bob, "hello")
        const inBoth = (ids: ReadonlyArray<string>) =>
          Effect.forEach(
            [here, there],
            ({ timeline }) => eventually(timeline(list), (found) => found.join() === ids.join())
          )
        yield* inBoth([first.id])
        const second = yield* other!.post(bob, "hello again")
        const byEve = yield* client!.post(eve, "and I")
        yield* inBoth([second.id, first.id])
        yield* there.add(list, eve)
        yield* inBoth([byEve.id, second.id, first.id])
        yield* here.drop(list, bob)
        yield* inBoth([byEve.id])
      })))
})
