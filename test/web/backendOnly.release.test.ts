/** Tests the pages, the RSS feeds and the web app of a server that was started with `BACKEND_ONLY`. */
import { assert, it } from "@effect/vitest"
import * as FrontRoutes from "@rookery/testkit/FrontRoutes"
import { Effect } from "effect"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { runSql, useSite, visitAs } from "./Site.ts"

const site = useSite({ more: Effect.succeed({ BACKEND_ONLY: "true" }) })

it("no page or feed shows a person or a post", async () => {
  const post = site().seeded.posts[0]!
  const named = [
    "/@marta",
    "/@marta.rss",
    `/@marta/${post}`,
    "/tags/rooks.rss",
    "/explore",
    "/public",
    "/search?q=marta"
  ]
  const { api, pages } = FrontRoutes.make(await Effect.runPromise(Fronts.settingsOf({})), { files: [] })
  const routed = [...api, ...pages].filter(({ method }) => method === "GET").map(({ pattern }) =>
    pattern.replaceAll(":id", post).replaceAll(/:\w+/g, "@marta")
  )
  for (const path of [...named, ...routed]) {
    const answer = await fetch(site().url + path, { headers: { accept: "text/html" }, redirect: "manual" })
    assert.notMatch(await answer.text(), /Marta|nesting/, path)
    if (path.endsWith(".rss")) assert.strictEqual(answer.status, 404, path)
  }
})

it("the owner logs in, and sees what the setting has fixed", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'marta'`)
  const { close, page } = await visitAs(site(), "marta", "/admin/server")
  await page.getByRole("checkbox", { name: /^Members only.*BACKEND_ONLY/, checked: true, disabled: true }).waitFor()
  await page.goto("/admin/sign-up")
  await page.getByText("BACKEND_ONLY").waitFor()
  assert.strictEqual(await page.getByRole("radio", { disabled: true }).count(), 4)
  await close()
})
