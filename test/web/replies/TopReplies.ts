/** A fan opens a thread of several pages on a phone, and a visitor without scripts. */
import { assert } from "@effect/vitest"
import * as ManyReplies from "@rookery/testkit/internal/ManyReplies"
import { Effect } from "effect"
import { follow, isAccessible, press } from "../PageSteps.ts"
import { callAs, runSql, type Site, soon, until, visit, visitAs } from "../Site.ts"
import { beginsWith, phone } from "./ListsThreads.ts"

export const readsTopReplies = async (site: Site): Promise<ReadonlyArray<string>> => {
  const write = async (name: string, status: string, to?: string) =>
    (await callAs(site, name, "POST", "statuses", { status, in_reply_to_id: to }))["id"]!
  const by = site.seeded.people.get("lena")!.id
  const many = (to: string, count: number) =>
    runSql(site, (sql) =>
      Effect.andThen(
        ManyReplies.insert({ by, to, count }),
        sql`INSERT INTO post_counts (post_id, replies) VALUES (${BigInt(to)}, ${count}::int)`
      ))
  await callAs(site, "sam", "POST", `accounts/${by}/unfollow`)
  const root = await write("ada", "Ask me")
  await many(root, 100)
  const [liked, asked] = [await write("lena", "A joke", root), await write("lena", "Why rooks?", root)]
  await many(asked, 12)
  await write("ada", "Why not", asked)
  for (const name of ["kenji", "marta", "noor", "omar"]) await callAs(site, name, "POST", `statuses/${liked}/favourite`)
  const top = ["Why rooks?", "Why not", "Show 12 more replies", "A joke", "Reply 1"]

  const plain = await visit(site, `/@ada/${root}`, { javaScriptEnabled: false })
  await beginsWith(plain.page, "Ask me", ...top)
  await follow(plain.page, "Oldest first")
  await beginsWith(plain.page, "Ask me", "Reply 1")
  await follow(plain.page, "Top replies")
  await follow(plain.page, "Show 12 more replies")
  await beginsWith(plain.page, "Ask me", "Why rooks?")
  await plain.close()

  const { close, page, problems } = await visitAs(site, "sam", `/@ada/${root}`, phone)
  await beginsWith(page, "Ask me", ...top)
  await isAccessible(page)
  await press(page, "Show 12 more replies")
  await beginsWith(page, "Ask me", "Why rooks?", "Why not", "Reply 1", "Reply 2")
  await until(page, "document.activeElement.matches('article')")
  await follow(page, "Oldest first")
  await beginsWith(page, "Ask me", "Reply 1")
  const box = page.getByRole("textbox", { name: "Write your reply" })
  await box.click()
  await box.fill("Mine")
  await box.press("Control+Enter")
  await beginsWith(page, "Ask me", "Mine", "Reply 1")

  // The last page brings the rest of a leading branch, which stays folded.
  await page.reload()
  await beginsWith(page, "Ask me", "Mine", ...top)
  await page.locator(".replies .post").last().scrollIntoViewIfNeeded()
  await soon(async () => assert.strictEqual(await page.locator(".replies .post").count(), 104))
  await beginsWith(page, "Ask me", "Mine", ...top)
  await close()

  // A page that visitors share ends with a deletion (I3).
  const html = async () => (await fetch(`${site.url}/@ada/${root}`)).text()
  await soon(async () => assert.isTrue(await html() === await html(), "each rendering has its own timestamps"))
  await callAs(site, "lena", "DELETE", `statuses/${liked}`)
  assert.isFalse((await html()).includes("A joke"))
  return problems
}
