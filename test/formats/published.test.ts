/** Checks feeds, pages and link previews of a running server with real parsers. */
import { assert, describe, inject, it } from "@effect/vitest"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { startOne } from "../cluster/One.ts"
import { upload } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { makeCall, password } from "../web/Seed.ts"
import { type Element, findAll, readHtml, readXml, textOf } from "./Parsers.ts"

const awkward = 'a\vb \u0001\u009B\uFFFF </title></script><!-- <b>"x" &amp; ]]>'
const title = 'Tom & <Jerry> "鸦", x@y.z'

const get = (url: string, path: string) =>
  Effect.promise(async () => {
    const answer = await fetch(url + path, { headers: { accept: "text/html" } })
    assert.strictEqual(answer.status, 200, path)
    return answer.text()
  })

const signUp = Effect.fnUntraced(function*(url: string, username: string) {
  const call = (token?: string) => (method: string, path: string, body: object) =>
    Effect.promise(() => makeCall(url)(method, path, token, body))
  const app = yield* call()("POST", "/api/v1/apps", {
    client_name: "test",
    redirect_uris: "urn:ietf:wg:oauth:2.0:oob",
    scopes: "read write"
  })
  const ofApp = yield* call()("POST", "/oauth/token", { ...app, grant_type: "client_credentials", scope: "read write" })
  const form = { username, email: `${username}@rookery.example`, password, agreement: true }
  const token = (yield* call(ofApp["access_token"])("POST", "/api/v1/accounts", form))["access_token"]!
  return {
    token,
    call: call(token),
    post: (status: string, more = {}) => call(token)("POST", "/api/v1/statuses", { status, ...more })
  }
})

const previewOf = (page: Element): Record<string, string> =>
  Object.fromEntries(
    findAll(page, "meta").map(({ attributes }) => [attributes["property"] ?? attributes["name"], attributes["content"]])
  )

describe("a server", () => {
  it.live(
    "writes feeds and pages that parse, describe each kind of post, and keep hidden things hidden",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
        const { url } = yield* startOne(yield* Program.folder, {
          RATE_LIMITS: "off",
          INSTANCE_TITLE: title,
          DATABASE_URL: databaseUrl
        })
        const ann = yield* signUp(url, "ann")
        yield* ann.call("PATCH", "/api/v1/accounts/update_credentials", {
          display_name: "\u202E</title>\v<b>",
          note: awkward
        })
        const picture = (description: string) =>
          upload(url, ann.token).pipe(
            Effect.flatMap(({ id }) => ann.call("PUT", `/api/v1/media/${id}`, { description })),
            Effect.map(({ id }) => ({ media_ids: [id] }))
          )
        const first = yield* ann.post(`${awkward} #birds`)
        yield* ann.call("PUT", `/api/v1/statuses/${first.id}`, { language: "en" })
        const posts = [
          [first, 'a b </title></script><!-- <b>"x" &amp; ]]> #birds'],
          [yield* ann.post("", yield* picture("A rook")), "Picture: A rook"],
          [yield* ann.post("", { ...yield* picture("secret"), sensitive: true }), "Sensitive picture"],
          [
            yield* ann.post("secret #secret", {
              ...yield* picture("secret"),
              sensitive: false,
              spoiler_text: "I <3 films >"
            }),
            "I <3 films >"
          ],
          [yield* ann.post("Tea?", { poll: { options: ["<yes>", "no"], expires_in: 600 } }), "Tea?"],
          [yield* ann.post(`x${longestEmoji.repeat(50)}`, { in_reply_to_id: first.id }), `x${longestEmoji.repeat(50)}`]
        ] as const

        const feed = yield* get(url, "/@ann.rss")
        assert.notInclude(feed, "secret")
        const items = findAll(readXml(feed), "item").toReversed()
        assert.deepStrictEqual(items.map((item) => textOf(item, "title")), posts.map(([, headline]) => headline))
        const bodies = items.map((item) => readHtml(textOf(item, "description")!))
        assert.deepStrictEqual(bodies.map((body) => findAll(body, "img").length), [0, 1, 0, 0, 0, 0])
        assert.deepStrictEqual(findAll(bodies[4]!, "li").map(({ text }) => text), ["<yes>", "no"])
        assert.deepInclude(findAll(bodies[5]!, "a")[0], { text: "In reply to @ann", attributes: { href: first.url } })
        assert.deepStrictEqual(items.map((item) => textOf(item, "atom:updated") !== undefined), [
          true,
          false,
          false,
          false,
          false,
          false
        ])
        assert.lengthOf(findAll(readXml(yield* get(url, "/tags/birds.rss")), "item"), 1)

        for (const [i, [post, headline]] of posts.entries()) {
          const page = readHtml(yield* get(url, `/@ann/${post.id}`))
          const preview = previewOf(page)
          assert.strictEqual(preview["og:description"], post.poll ? "Tea? · Poll: <yes> / no" : headline)
          assert.strictEqual(preview["og:title"], `</title> <b> (@ann): ${headline}`)
          assert.strictEqual(
            preview["og:image"],
            i === 1 ? post.media_attachments[0].preview_url : post.account.avatar_static
          )
          assert.strictEqual(preview["og:site_name"], title)
          assert.notInclude(JSON.stringify(preview), "secret")
          const state = JSON.parse(findAll(page, "script").find(({ attributes }) => attributes["id"] === "state")!.text)
          assert.include(JSON.stringify(state), JSON.stringify(post.content))
        }
        for (const path of [
          "/",
          "/@ann",
          "/tags/birds",
          "/about",
          "/log-in",
          "/sign-up",
          `/search?q=${encodeURIComponent(awkward)}`
        ]) {
          assert.isEmpty(findAll(readHtml(yield* get(url, path)), "b").filter(({ text }) => text.includes('"x"')), path)
        }
        const [link] = findAll(readXml(yield* get(url, "/.well-known/host-meta")), "Link")
        assert.strictEqual(link!.attributes["template"], `${url}/.well-known/webfinger?resource={uri}`)
      })),
    120_000
  )
})
