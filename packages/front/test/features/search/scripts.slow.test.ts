/** Mentions, hashtags and search in many scripts, as clients use them. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { readFileSync } from "node:fs"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { index, limits } from "../../fixtures/SearchAndTrends.ts"

const collected = JSON.parse(
  readFileSync(new URL("../../../../domain/test/cases/languages.json", import.meta.url), "utf8")
)

const ids = (list: ReadonlyArray<{ id: string }>) => list.map((item) => item.id)
const names = (list: ReadonlyArray<{ name: string }>) => list.map((item) => item.name)

const search = (client: Client, who: Someone, type: string, q: string) =>
  Effect.map(
    client.ok("GET", `/api/v2/search?${new URLSearchParams({ q, type, limit: "40" }).toString()}`, {
      token: who.token
    }),
    (body) => body[type]
  )

describe("texts in many scripts", () => {
  it.live("are found by their words, but not by words with other letters", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const cases: ReadonlyArray<readonly [query: string, text: string, isFound: boolean, language?: string]> = [
          ...collected.searchPosts,
          ["서울", "서울에서", true],
          ["산", "부산에서", true],
          ["가", "각", false],
          ["か", "が", false],
          ["カス", "ガス", false],
          ["ｶﾞｽ", "都市ガス", true],
          ["ปู", "ปู่มา", false],
          ["ปู", "กินปูนะ", true],
          ["ไม", "ไม่", false],
          ["น้ำ", "ดื่มน้ำเย็น", true],
          ["мои", "мой дом", false],
          ["МОЙ", "мой дом", true],
          ["елка", "ёлка", true],
          ["कम", "काम", false],
          ["año", "ano", false],
          ["ano", "año", false, "es"],
          ["compañia", "Compañía", true, "es"],
          ["malmo", "Malmö", true, "es"],
          ["far", "får", false, "sv"],
          ['"ett får"', "ett får", true, "sv"],
          ["jalapeno", "jalapeño", true],
          ["café", "cafe", true],
          ["bán", "bàn", false, "vi"],
          ["bàn", "Bàn", true, "vi"],
          ['"ha noi"', "Hà Nội", true, "vi"],
          ["lodz", "Łódź", true, "pl"],
          ["👍", "ok👍🏽", true],
          ["❤", "I ❤️ it", true],
          ["🇩🇪", "🇫🇷", false],
          ["soup -🍜", "soup 🍜", false],
          ["#北京 马拉松#", "今天#北京 马拉松#开跑", true],
          ["#año", "#ano", false]
        ]
        const posts = yield* Effect.forEach(
          cases,
          ([, text, , language]) => client.post(ann, text, language === undefined ? {} : { language })
        )
        yield* index
        const found = yield* Effect.forEach(cases, ([query]) => search(client, ann, "statuses", query))
        assert.deepStrictEqual(cases.filter(([, , isFound], i) => ids(found[i]).includes(posts[i].id) !== isFound), [])
      }), { limits }))

  it.live("mention people and have hashtags without spaces, which can be read, followed and featured", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const path = encodeURIComponent("北京 马拉松")
        assert.isTrue((yield* client.ok("POST", `/api/v1/tags/${path}/follow`, { token: bob.token })).following)
        const post = yield* client.post(ann, "多谢@bob，今天#北京 马拉松#开跑")
        assert.deepStrictEqual([ids(post.mentions), names(post.tags)], [[bob.id], ["北京 马拉松"]])
        assert.include(
          post.content,
          `/tags/${path}" class="mention hashtag" rel="tag">#<span>北京 马拉松</span>#</a>开跑`
        )
        for (const at of [
          `timelines/tag/${path}`,
          `timelines/tag/${path}%23`,
          "timelines/home",
          `accounts/${ann.id}/statuses?tagged=${path}`
        ]) {
          yield* eventually(
            client.ok("GET", `/api/v1/${at}`, { token: bob.token }),
            (page) => ids(page).join() === post.id
          )
        }
        const featured = yield* client.ok("POST", "/api/v1/featured_tags", {
          token: ann.token,
          json: { name: "#北京 马拉松#" }
        })
        assert.deepStrictEqual([featured.name, featured.statuses_count], ["北京 马拉松", "1"])
        for (const q of ["北京", "#北京 马", post.tags[0].url]) {
          assert.deepStrictEqual(names(yield* search(client, bob, "hashtags", q)), ["北京 马拉松"], q)
        }
        const { note } = yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
          token: ann.token,
          json: { note: "我和＠bob爱#跑步#" }
        })
        assert.match(note, /@<span>bob<.*#<span>跑步</)
      }), { limits }))

  it.live("give an old message no new reader when it is edited", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const { id } = yield* client.post(ann, "a secret", { visibility: "direct" })
        const sql = yield* SqlClient.SqlClient
        // An earlier version found no mention in this text.
        yield* sql`UPDATE posts SET text = '别告诉@bob', version = version + 1 WHERE id = ${BigInt(id)}`
        const readAfterEdit = (status: string) =>
          Effect.andThen(
            client.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json: { status } }),
            Effect.map(client.call("GET", `/api/v1/statuses/${id}`, { token: bob.token }), (reply) => reply.status)
          )
        assert.deepStrictEqual([yield* readAfterEdit("千万别告诉@bob"), yield* readAfterEdit("告诉 @bob")], [404, 200])
      })
    ))

  it.live("find people by a part of their name, and the exact name first", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const shown = [
          "李小红",
          "小红",
          "小红Alice🌸",
          "김민수",
          "Ada Lovelace Fan",
          "Ada Lovelace",
          "Андрей Peña",
          "がく"
        ]
        const people = yield* Effect.forEach(
          shown,
          (display_name, i) =>
            Effect.tap(
              client.signUp(`user${i}`),
              ({ token }) =>
                client.ok("PATCH", "/api/v1/accounts/update_credentials", { token, json: { display_name } })
            )
        )
        const me = people[7]!
        for (const at of [0, 4]) {
          yield* client.ok("POST", `/api/v1/accounts/${people[at]!.id}/follow`, { token: me.token })
        }
        const cases: ReadonlyArray<readonly [string, ReadonlyArray<number>]> = [
          ["小红", [1, 0, 2]],
          ["李小", [0]],
          ["红小", []],
          ["alice", [2]],
          ["🌸", [2]],
          ["민수", [3]],
          ["미", []],
          ["ada  LOVELACE", [5, 4]],
          ["андрей pena", [6]],
          ["андреи", []],
          ["がく", [7]],
          ["か", []],
          ["＠user3", [3]],
          ["\u0482\u0302", []],
          ["㌀".repeat(400), []]
        ]
        for (const [q, expected] of cases) {
          assert.deepStrictEqual(ids(yield* search(client, me, "accounts", q)), expected.map((at) => people[at]!.id), q)
        }
      }), { limits }))
})

describe("completion of hashtags", () => {
  it.live("has a new hashtag at once, as it was first written in public", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const completed = (q: string) => Effect.map(search(client, ann, "hashtags", q), names)
        assert.deepStrictEqual(yield* completed("world"), [])
        yield* client.post(ann, "#WORLDCUP #WorldSecret", { visibility: "private" })
        yield* client.post(ann, "#WorldCup")
        const later = yield* client.post(ann, "#worldcup")
        assert.deepStrictEqual(yield* completed("world"), ["WorldCup"])
        yield* index
        yield* client.ok("PUT", `/api/v1/statuses/${later.id}`, {
          token: ann.token,
          json: { status: "#worldcup #WorldCafé #World" }
        })
        assert.deepStrictEqual(yield* completed("world"), ["World", "WorldCup", "WorldCafé"])
        assert.include(
          names(yield* client.ok("GET", "/api/v1/featured_tags/suggestions", { token: ann.token })),
          "WorldCup"
        )
      }), { limits: { ...limits, searchCacheMillis: 600_000 } }))
})
