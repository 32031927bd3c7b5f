/** Tests the pages that everybody may see, without scripts: as browsers, search engines and chat programs read them. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import * as program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { callAs, postWith, runSql, soon, until, useSite, visit, visitAs, withWorker } from "./Site.ts"

const site = useSite()

const browserLike = { accept: "text/html" }

const get = async (path: string, headers: Record<string, string> = browserLike) => {
  const answer = await fetch(site().url + path, { headers, redirect: "manual" })
  return { status: answer.status, headers: answer.headers, text: await answer.text() }
}

/** What a chat program shows of a link: the Open Graph fields of its page. */
const previewOf = (html: string): Record<string, string> =>
  Object.fromEntries(
    [...html.matchAll(/<meta (?:property|name)="([^"]+)" content="([^"]*)">/g)].map((
      [, name, content]
    ) => [name!, content!])
  )

const postPath = (index: number, name: string): string => `/@${name}/${site().seeded.posts[index]}`

describe("pages without scripts", () => {
  it("show a post with its thread, and the way to the app", async () => {
    const { page, problems, close } = await visit(site(), postPath(0, "marta"), { javaScriptEnabled: false })
    await page.getByText("Does anybody know what is nesting").waitFor()
    await page.getByText("A rookery usually stays for decades").waitFor()
    await page.getByRole("link", { name: "Marta @marta" }).first().click()
    await page.waitForURL("**/@marta")
    assert.strictEqual(await page.getByRole("heading", { level: 1, name: "Marta" }).first().isVisible(), true)
    assert.deepStrictEqual(problems.filter((problem) => !problem.endsWith(" csp")), [])
    await close()
  })

  it("let people sign up, say what is wrong with a field, and log in", async () => {
    const { page, close } = await visit(site(), "/sign-up", { javaScriptEnabled: false })
    await page.getByLabel("Username").fill("ada")
    await page.getByLabel("Email address").fill("new@rookery.example")
    await page.getByLabel("Password").fill("a quiet evening")
    await page.getByRole("checkbox").check()
    await page.getByRole("button", { name: "Create account" }).click()
    await page.getByText("This has already been taken.").waitFor()
    await page.getByLabel("Username").fill("newcomer")
    await page.getByRole("button", { name: "Create account" }).click()
    await page.waitForURL("**/signed-in?**")
    assert.strictEqual(await page.getByRole("link", { name: "Explore" }).count(), 1)
    await close()
  })
})

it("shows a link's preview as text, with and without scripts, and in feeds", async () => {
  const url = "https://news.example/rooks"
  const { id } = await callAs(site(), "marta", "POST", "statuses", { status: `Worth reading: ${url}` })
  const none = { siteName: "", authorName: "", creator: "", language: "", publishedAt: "" }
  const card = {
    ...none,
    url,
    link: url,
    title: "Rooks <b>return</b>",
    description: "They nest in the old elms again."
  }
  // This server fetches nothing, so the test stores the card. The like makes caches drop the post.
  await runSql(
    site(),
    (sql) => sql`UPDATE posts SET parts = ${JSON.stringify({ card })}::text::jsonb WHERE id = ${BigInt(id)}`
  )
  await callAs(site(), "kenji", "POST", `statuses/${id}/favourite`)
  await soon(async () => assert.include((await get("/@marta.rss")).text, "old elms"))
  for (const javaScriptEnabled of [false, true]) {
    const { close, page } = await visit(site(), `/explore/link?url=${url}`, { javaScriptEnabled })
    assert.strictEqual(await page.getByRole("link", { name: `news.example ${card.title}` }).getAttribute("href"), url)
    if (javaScriptEnabled) assert.deepStrictEqual(await seriousProblems(page), [])
    await close()
  }
})

describe("a link to a post", () => {
  it("shows author, text and picture in chat programs", async () => {
    const { headers, status, text } = await get(postPath(7, "kenji"))
    const preview = previewOf(text)
    assert.strictEqual(status, 200)
    assert.match(preview["og:title"]!, /^森 健二 \(@kenji\): 朝の鴨川/)
    assert.match(preview["og:description"]!, /^朝の鴨川。霧の中で/)
    assert.strictEqual(preview["og:type"], "article")
    assert.strictEqual(preview["og:url"], site().url + postPath(7, "kenji"))
    assert.strictEqual(preview["og:image:alt"], "A river in the morning mist, with hills behind it")
    assert.strictEqual(preview["twitter:card"], "summary_large_image")
    assert.strictEqual((await fetch(preview["og:image"]!)).status, 200)
    assert.match(headers.get("cache-control")!, /^public, max-age=60/)
  })

  it("keeps the text behind a content warning to itself", async () => {
    const preview = previewOf((await get(postPath(12, "marta"))).text)
    assert.strictEqual(preview["og:description"], "The end of the film from last night")
    assert.notInclude(JSON.stringify(preview), "lighthouse")
  })

  it("leads to its one address from a mistyped name", async () => {
    const { headers, status } = await get(postPath(0, "MARTA"))
    assert.deepStrictEqual([status, headers.get("location")], [301, postPath(0, "marta")])
  })

  it("has the forms for one's account in the browser's language", async () => {
    for (const path of ["/log-in", "/sign-up", "/forgot-password", "/reset-password"]) {
      const { text } = await get(path, { ...browserLike, "accept-language": "fr, ar-EG;q=0.8, en;q=0.5" })
      assert.include(text, '<html lang="ar" dir="rtl">', path)
      assert.notMatch(text.split("<body>")[1]!.replaceAll(/<[^<>]*>/g, "\n"), /[a-z] [a-z]/i, path)
    }
  })

  it("offers people a login for a missing post, and tells programs that there is nothing", async () => {
    const page = await get("/@marta/1")
    assert.strictEqual(page.status, 404)
    assert.include(page.text, "Log in to see this page")
    assert.include(page.text, 'href="/log-in?next=%2F%40marta%2F1"')
    assert.include((await get("/no/such/page")).text, "This page doesn’t exist")
    const program = await get("/@marta/1", { accept: "application/json" })
    assert.deepStrictEqual([program.status, program.text], [404, '{"error":"Not found"}'])
    assert.strictEqual((await get("/api/v1/nothing", { accept: "*/*" })).text, '{"error":"Not found"}')
  })
})

describe("a profile and a hashtag", () => {
  it("show name and picture in chat programs", async () => {
    const preview = previewOf((await get("/@ada")).text)
    assert.strictEqual(preview["og:title"], "Ada Birk (@ada)")
    assert.match(preview["og:description"]!, /^Watches birds before breakfast/)
    assert.match(preview["og:image"]!, /-avatar\./)
    assert.strictEqual(preview["og:type"], "profile")
  })

  it("have RSS feeds, which the pages name", async () => {
    for (const [path, words] of [["/@ada", "eleven years"], ["/tags/birds", "朝の鴨川"]] as const) {
      const { text } = await get(path)
      assert.include(text, `<link rel="alternate" href="${path}.rss" type="application/rss+xml"`)
      const feed = await get(`${path}.rss`)
      assert.strictEqual(feed.headers.get("content-type"), "application/rss+xml; charset=utf-8")
      assert.include(feed.text, words)
    }
  })

  it("lose a narrowed post in their pages and feeds, which edge caches keep for minutes at most", async () => {
    const { id } = await callAs(site(), "sam", "POST", "statuses", { status: "A hasty word on #signals" })
    const paths = [`/@sam/${id}`, "/@sam", "/@sam.rss", "/tags/signals", "/tags/signals.rss"]
    for (const path of paths) {
      const { headers, text } = await get(path)
      assert.include(text, "A hasty word", path)
      const seconds = headers.get("cache-control")!.match(/\d+/g)!.reduce((sum, one) => sum + Number(one), 0)
      assert.isAtMost(seconds, 600, path)
    }
    await callAs(site(), "sam", "PUT", `../x/statuses/${id}/audience`, { visibility: "private" })
    for (const path of paths) assert.notInclude((await get(path)).text, "A hasty word", path)
  })
})

describe("files of the app", () => {
  it("come compressed, under names that caches keep for ever, and only from this server", async () => {
    const { headers, text } = await get("/")
    const [, script] = /<script type="module" src="([^"]+)">/.exec(text)!
    const file = await get(script!, { "accept-encoding": "br" })
    assert.match(file.headers.get("cache-control")!, /max-age=31536000, immutable/)
    assert.strictEqual(file.headers.get("content-encoding"), "br")
    assert.match(headers.get("content-security-policy")!, /default-src 'none'; script-src 'self'; style-src 'self'/)
    assert.deepStrictEqual(
      [...text.matchAll(/(?:src|href)="(https?:[^"]+)"/g)].filter(([, url]) => !url!.startsWith(site().url)),
      []
    )
  })
})

describe("after `rookery degrade`", () => {
  const degrade = async (argument: string, level = argument): Promise<void> => {
    const { code, output } = await Effect.runPromise(
      program.run("rookery", ["degrade", argument], { DATABASE_URL: site().databaseUrl })
    )
    assert.strictEqual(code, 0, output)
    await soon(async () => assert.strictEqual(JSON.parse((await get("/api/x/status")).text).level, level))
  }

  it("pages leave out what is refused, and people can still log in and read home", async () => {
    const isFound = async () => (await get("/search?q=marta")).text.includes("@marta")
    assert.isTrue(await isFound())
    await degrade("reduced")
    assert.deepStrictEqual([await isFound(), (await get("/@marta")).status], [false, 200])
    await degrade("core")
    assert.strictEqual((await get("/@marta")).status, 503)
    const { close, page } = await visitAs(site(), "sam", "/", withWorker)
    await postWith(page, "").first().waitFor()
    await until(page, "navigator.serviceWorker.controller !== null")
    await page.goto("/write")
    await page.getByRole("button", { name: "Post", exact: true }).first().waitFor()
    assert.strictEqual((await page.goto("/forgot-password"))?.status(), 503)
    await close()
    await degrade("auto", "normal")
  })
})
