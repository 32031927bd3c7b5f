/** Links as sites really answer them: with detours, sessions, refreshes and oEmbed. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { RequestListener } from "node:http"
import * as PageVisit from "../../../src/features/links/PageVisit.ts"
import * as GuardedClient from "../../../src/outgoing/GuardedClient.ts"
import { drain } from "../../fixtures/Background.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { outgoing, startSite } from "../../fixtures/LoopbackSite.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"

const refresh = (content: string) => `<meta http-equiv="Refresh" content="${content}">`
const oEmbed = (path: string) => `<link rel=alternate type="application/json+oembed" href="${path}">`

const redirects: Readonly<Record<string, readonly [number, string]>> = {
  "/short": [302, "/story"],
  "/moved": [301, "/watch?v=abc"],
  "/from": [302, "/story?redirectedFrom=/from"],
  "/query-session": [302, "/story?x=1f"],
  "/named-session": [301, "/story?PHPSESSID=1f"],
  "/path-session": [301, "/story;jsessionid=1F"],
  "/segment-session": [302, "/0123456789abcdef01/story"],
  "/to-consent": [302, "/v2/collectConsent?sessionId=1f"],
  "/to-wall": [302, "/wall?continue=%2Fto-wall"],
  "/to-form": [302, "/form"],
  "/to-essay": [301, "/essays/consent"],
  "/mixed": [302, "/loop/4"]
}

const pages: Readonly<Record<string, string>> = {
  "/story": "<title>Story</title><meta name=description content='About herons'>",
  "/form": "<title>Members</title><input type=password>",
  "/essays/consent": "<title>On consent</title><meta property=og:type content=article>",
  "/wall-in-place": "<title>Before you continue to Tube</title>",
  "/login": "<title>Log in | Site</title>",
  "/refresh": `<title>Redirecting</title>${refresh("0; URL='/story'")}`,
  "/refresh-bare": refresh("1,story"),
  "/refresh-shortener": `<noscript>${refresh("0;url=/story")}</noscript><title>https://site.test/story</title>`,
  "/refresh-complaint": `<title>App</title><noscript>${refresh("0;url=/no-scripts")}</noscript>`,
  "/refresh-later": `<title>News</title>${refresh("300; url=/story")}`,
  "/refresh-self": `<title>Ticker</title>${refresh("5; url=/refresh-self")}`,
  "/refresh-login": refresh("0; url=/users/sign_in"),
  "/refresh-file": refresh("0; url=ftp://site.test/story"),
  "/video": `<title> - Tube</title>${oEmbed("/oembed.json")}`,
  "/video-xml": oEmbed("/oembed.xml"),
  "/video-broken": `<title>Tube</title>${oEmbed("/story")}`,
  "/video-forbidden": `<title>Tube</title>${oEmbed("ftp://site.test/oembed.json")}`,
  "/video-graph": `<meta property=og:title content=Graph>${oEmbed("/oembed.json")}`,
  "/oembed.json": JSON.stringify({ title: "A clip", author_name: 7, html: "<iframe>" }),
  "/oembed.xml": "<?xml version='1.0'?><oembed><title>A &amp; B</title></oembed>"
}

const serve: RequestListener = ({ url = "" }, response) => {
  const path = url.split(/[?;]/)[0]!
  const [status, location] = redirects[path] ?? [path === "/missing" ? 404 : path === "/down" ? 503 : 200]
  const step = Number(path.split("/loop/")[1])
  response.writeHead(status, {
    "content-type": "text/html",
    ...location && { location },
    ...path === "/refresh-header" && { refresh: "0; url=/story" },
    ...path === "/headers" && { "content-security-policy": "a".repeat(64 * 1024) },
    ...path === "/more-headers" && { "content-security-policy": "a".repeat(70 * 1024) }
  }).end(step > 0 ? refresh(`0; url=/loop/${step - 1}`) : pages[path] ?? "<title>Some page</title>")
}

it.live("reads the page at the end of a link, and counts it under an address without a session", () =>
  Effect.gen(function*() {
    const site = yield* startSite(serve)
    const expected = {
      "/short": "Story at /story",
      "/moved": "Some page at /watch?v=abc",
      "/from": "Story at /from",
      "/query-session": "Story at /query-session",
      "/named-session": "Story at /named-session",
      "/path-session": "Story at /path-session",
      "/segment-session": "Some page at /segment-session",
      "/to-consent": "none",
      "/to-wall": "none",
      "/to-form": "none",
      "/wall-in-place": "none",
      "/to-essay": "On consent at /essays/consent",
      "/login": "Log in | Site at /login",
      "/refresh": "Story at /story",
      "/refresh-bare": "Story at /story",
      "/refresh-header": "Story at /story",
      "/refresh-shortener": "Story at /story",
      "/refresh-complaint": "App at /refresh-complaint",
      "/refresh-later": "News at /refresh-later",
      "/refresh-self": "Ticker at /refresh-self",
      "/refresh-login": "none",
      "/refresh-file": "forbidden",
      "/loop/5": "Some page at /loop/0",
      "/loop/6": "tooManyRedirects",
      "/mixed": "Some page at /loop/0",
      "/video": "A clip at /video",
      "/video-xml": "A & B at /video-xml",
      "/video-broken": "Tube at /video-broken",
      "/video-forbidden": "Tube at /video-forbidden",
      "/video-graph": "Graph at /video-graph",
      "/headers": "Some page at /headers",
      "/more-headers": "unreachable"
    }
    const resultOf = (path: string) =>
      PageVisit.visit(
        { client: GuardedClient.make(outgoing, PageVisit.limits), headers: {}, ownHost: "rookery.example" },
        site.url(path)
      ).pipe(Effect.match({
        onFailure: ({ reason }) => [path, reason],
        onSuccess: (page) => [
          path,
          typeof page === "string" ? page : `${page.tags.title} at ${page.url.replace(site.url(""), "")}`
        ]
      }))
    assert.deepStrictEqual(Object.fromEntries(yield* Effect.forEach(Object.keys(expected), resultOf)), expected)
  }))

const options = { settings: { linkPreviews: true, outgoing }, limits: SearchAndTrends.limits }

const read = (client: Client, { id }: { readonly id: string }, { token }: Someone) =>
  client.ok("GET", `/api/v1/statuses/${id}`, { token })

it.live("leads where the person linked, tries later links, and applies the reader's filters", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const [site, sql] = [yield* startSite(serve), yield* SqlClient.SqlClient]
      const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
      const withCard = (post: { readonly id: string }, title = "Story") =>
        eventually(read(client, post, cat), ({ card }) => card?.title === title)
      const links = ["/missing", "/to-consent", "/down", "/story#two"].map((path) => site.url(path))
      const later = yield* client.post(ann, `https://rookery.example/@nobody ${links.join(" ")}`)
      const short = yield* client.post(bob, site.url("/short#one"))
      const session = yield* client.post(bob, site.url("/named-session"))
      assert.strictEqual((yield* withCard(later)).card.url, site.url("/story#two"))
      assert.strictEqual((yield* withCard(short)).card.url, site.url("/short#one"))
      assert.notInclude(JSON.stringify(yield* withCard(session)), "PHPSESSID")
      yield* SearchAndTrends.computeTrends
      const trends = yield* client.ok("GET", "/api/v1/trends/links")
      assert.deepStrictEqual(trends.map(({ history, url }) => [url, history[0].accounts]), [[site.url("/story"), "2"]])

      const edit = (status: string) =>
        client.ok("PUT", `/api/v1/statuses/${later.id}`, { token: ann.token, json: { status } })
      assert.strictEqual((yield* edit(site.url("/story#three"))).card.url, site.url("/story#three"))
      yield* edit(`${site.url("/video")} ${site.url("/story")}`)
      yield* withCard(later, "A clip")
      yield* drain(sql, "link_jobs")

      const filter = (title: string, filter_action: string, keyword: string, context = ["public"]) =>
        client.ok("POST", "/api/v2/filters", {
          token: cat.token,
          json: { title, filter_action, context, keywords_attributes: [{ keyword }] }
        })
      const trendsOfCat = client.ok("GET", "/api/v1/trends/links", { token: cat.token })
      const elsewhere = yield* filter("Elsewhere", "hide", "herons", ["home"])
      assert.lengthOf(yield* trendsOfCat, 1)
      yield* client.ok("DELETE", `/api/v2/filters/${elsewhere.id}`, { token: cat.token })
      yield* filter("Birds", "hide", "herons")
      assert.lengthOf(yield* trendsOfCat, 0)
      yield* filter("Clips", "warn", "clip")
      const own = yield* client.post(bob, (yield* client.post(ann, "my best clip")).url)
      const titlesOf = ({ filtered }) => filtered.map(({ filter }) => filter.title)
      const shown = yield* client.ok("GET", "/api/v1/timelines/public", { token: cat.token })
      assert.deepStrictEqual(shown.filter(({ card }) => card).map((post) => [post.id, titlesOf(post)]), [
        [own.id, ["Clips"]],
        [later.id, ["Clips"]]
      ])
      assert.lengthOf(shown, 3)
      assert.deepStrictEqual(titlesOf(yield* read(client, short, cat)), ["Birds"])
      yield* filter("Best", "hide", "best", ["notifications"])
      assert.isNotNull((yield* read(client, own, cat)).card)
      yield* filter("Best", "hide", "best", ["home", "public", "thread", "account"])
      assert.isNull((yield* read(client, own, cat)).card)
    }), options))
