/** Letters that keyboards of different languages give for each other, such as the Persian and the Arabic kaf. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { index, limits } from "../../fixtures/SearchAndTrends.ts"
import * as Streams from "../../fixtures/Streams.ts"

const pairs = [
  ["\u06a9تاب", "\u0643تاب"],
  ["ا\u06ccران", "ا\u064aران"],
  ["مصطف\u0649", "مصطف\u064a"],
  ["مدرس\u0629", "مدرس\u0647"],
  ["خان\u06c0", "خان\u0647\u0654"],
  ["سال\u06f1\u06f4", "سال\u0661\u0664"],
  ["روز\u06f2\u06f5", "روز25"],
  ["\u0219tiin\u021be", "\u015ftiin\u0163e"],
  ["می\u200cروم", "ميروم"],
  ["نامه\u200cها", "نامهها"],
  ["جم\u0640\u0640يل", "جميل"],
  ["ශ්\u200dරී", "ශ්රී"],
  ["葛\u{e0100}城", "葛城"]
].flatMap(([one, other], i) => [i % 2 === 0 ? [one, other] : [other, one]])

it.live("variants of a letter match in search, hashtags and filters", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
      const ids = (list: ReadonlyArray<{ id: string }>) => list.map(({ id }) => id)
      const read = (path: string) => client.ok("GET", `/api/${path}`, bob)
      for (const [written, typed] of pairs) {
        yield* client.ok("POST", `/api/v1/tags/${typed}/follow`, bob)
        const filter = { title: typed, context: ["public"], keywords_attributes: [{ keyword: typed }] }
        yield* client.ok("POST", "/api/v2/filters", { ...bob, json: filter })
        yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { ...ann, json: { display_name: written } })
        const post = yield* client.post(ann, `#${written}`, { language: "ro" })
        yield* index
        const found = yield* read(`v2/search?q=${typed}`)
        assert.deepStrictEqual(
          [ids(found.statuses), ids(found.accounts), found.hashtags.map(({ name }) => name)],
          [[post.id], [ann.id], [written]],
          typed
        )
        assert.deepStrictEqual(ids((yield* read(`v2/search?q=%23${typed}`)).statuses), [post.id], typed)
        const [shown] = yield* read(`v1/timelines/tag/${typed}`)
        assert.deepStrictEqual([shown.id, shown.filtered.map((one) => one.filter.title)], [post.id, [typed]])
        yield* eventually(read("v1/timelines/home"), (posts) => posts[0]?.id === post.id)
      }
      const [[persian, arabic]] = pairs
      const featured = yield* client.ok("POST", "/api/v1/featured_tags", { ...ann, json: { name: arabic } })
      const followed = (yield* read("v1/followed_tags")).at(-1)
      assert.deepStrictEqual([featured.name, followed.name, followed.following], [persian, persian, true])
    }),
    { limits }
  ))

it.live("a post and a stream name a hashtag with the letters that were written", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const ann = yield* client.signUp("ann")
    const [[persian, arabic]] = pairs
    const readers = [
      yield* Streams.socket(client.base, `/api/v1/streaming?stream=hashtag&tag=${encodeURIComponent(persian)}`, ann)
    ]
    for (const tag of [persian, arabic]) {
      const reader = yield* Streams.socket(client.base, "/api/v1/streaming", ann)
      reader.send({ type: "subscribe", stream: "hashtag", tag })
      reader.send({ type: "ping" })
      yield* Streams.events(reader, "pong", 1)
      readers.push(reader)
    }
    const post = yield* client.post(ann, `#${persian} #${arabic}`)
    const updates = yield* Effect.forEach(readers, (reader) => Streams.events(reader, "update", 1))
    assert.deepStrictEqual(
      [post.tags.map(({ name }) => name), updates.map(([{ stream }]) => stream[1])],
      [[persian], [persian, persian, arabic]]
    )
    assert.include(post.tags[0].url, encodeURIComponent(persian))
    assert.include(post.content, `href="${post.tags[0].url}"`)
  })))
