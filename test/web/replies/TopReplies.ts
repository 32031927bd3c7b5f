/** A fan opens a thread of several pages on a phone, and a visitor without scripts. */
import { assert } from "@effect/vitest"
import * as ManyReplies from "@rookery/testkit/ManyReplies"
import { Effect } from "effect"
import { follow, isAccessible, press } from "../PageSteps.ts"
import { makeCall } from "../Seed.ts"
import { callAs, runSql, type Site, soon, until, visit, visitAs } from "../Site.ts"
import { beginsWith, phone } from "./ListsThreads.ts"

const writing = (site: Site) => {
  const write = async (name: string, status: string, to?: string) =>
    (await callAs(site, name, "POST", "statuses", { status, in_reply_to_id: to }))["id"]!
  const by = site.seeded.people.get("lena")!.id
  const many = (to: string, count: number) =>
    runSql(site, (sql) =>
      Effect.andThen(
        ManyReplies.insert({ by, to, count }),
        sql`INSERT INTO post_counts (post_id, replies) VALUES (${BigInt(to)}, ${count}::int)`
      ))
  return { by, many, write }
}

export const readsTopReplies = async (site: Site): Promise<ReadonlyArray<string>> => {
  const { by, many, write } = writing(site)
  await callAs(site, "sam", "POST", `accounts/${by}/unfollow`)
  const root = await write("ada", "Ask me")
  await many(root, 100)
  const [liked, asked] = [await write("lena", "A joke", root), await write("lena", "Why rooks?", root)]
  await many(asked, 12)
  await write("ada", "Why not", asked)
  for (const name of ["kenji", "marta", "noor", "omar"]) await callAs(site, name, "POST", `statuses/${liked}/favourite`)
  const topWith = (fold: string) => ["Why rooks?", "Why not", fold, "A joke", "Reply 1"]
  const top = topWith("Show 12+ more replies")

  const plain = await visit(site, `/@ada/${root}`, { javaScriptEnabled: false })
  await beginsWith(plain.page, "Ask me", ...top)
  await follow(plain.page, "Oldest first")
  await beginsWith(plain.page, "Ask me", "Reply 1")
  await follow(plain.page, "Top replies")
  await follow(plain.page, "Show 12+ more replies")
  await beginsWith(plain.page, "Ask me", "Why rooks?")
  await plain.close()

  const { close, page, problems } = await visitAs(site, "sam", `/@ada/${root}`, phone)
  await beginsWith(page, "Ask me", ...top)
  await isAccessible(page)
  await press(page, "Show 12+ more replies")
  await beginsWith(page, "Ask me", "Why rooks?", "Why not", "Reply 1", "Reply 2")
  await until(page, "document.activeElement.matches('article')")
  await follow(page, "Oldest first")
  await beginsWith(page, "Ask me", "Reply 1")
  await page.reload()
  await page.locator("[aria-current]", { hasText: "Oldest first" }).waitFor()
  await beginsWith(page, "Ask me", "Reply 1")
  const box = page.getByRole("textbox", { name: "Write your reply" })
  await box.click()
  await box.fill("Mine")
  await box.press("Control+Enter")
  await beginsWith(page, "Ask me", "Mine", "Reply 1")

  // The last page brings the rest of a leading branch, which stays folded.
  await follow(page, "Top replies")
  await page.reload()
  await beginsWith(page, "Ask me", "Mine", ...top)
  await page.locator(".replies .post").last().scrollIntoViewIfNeeded()
  await soon(async () => assert.strictEqual(await page.locator(".replies .post").count(), 104))
  await beginsWith(page, "Ask me", "Mine", ...topWith("Show 12 more replies"))
  await close()

  // A page that visitors share ends with a deletion (I3).
  const html = async () => (await fetch(`${site.url}/@ada/${root}`)).text()
  await soon(async () => assert.isTrue(await html() === await html(), "each rendering has its own timestamps"))
  await callAs(site, "lena", "DELETE", `statuses/${liked}`)
  assert.isFalse((await html()).includes("A joke"))
  return problems
}

export const foldsAnswersToDeleted = async (site: Site): Promise<ReadonlyArray<string>> => {
  const { many, write } = writing(site)
  const root = await write("noor", "Tell me")
  const gone = await write("omar", "Outrageous", root)
  await many(gone, 20)
  await write("noor", "Calm down", gone)
  await write("sam", "Not so", gone)
  await write("kenji", "Something else", root)
  await callAs(site, "omar", "DELETE", `statuses/${gone}`)

  const { close, page, problems } = await visitAs(site, "sam", `/@noor/${root}`, phone)
  await beginsWith(page, "Tell me", "Reply 1", "Calm down", "Not so", "Show 19 more replies", "Something else")
  await isAccessible(page)
  await press(page, "Show 19 more replies")
  await beginsWith(page, "Tell me", "Reply 1", "Calm down", "Not so", "Reply 2", "Reply 3")
  await until(page, "document.activeElement.matches('article')")
  await close()
  return problems
}

export const unfoldsWithheld = async (site: Site): Promise<ReadonlyArray<string>> => {
  const { many, write } = writing(site)
  const root = await write("noor", "Amuse me")
  await many(root, 100)
  const [pun, riddle] = [await write("kenji", "A pun", root), await write("kenji", "A riddle", root)]
  const rude = await write("omar", "Rude", pun)
  await write("marta", "Muted", riddle)
  for (const id of [pun, riddle]) {
    await write("noor", "Ha", id)
    await soon(async () => assert.equal((await callAs(site, "sam", "GET", `statuses/${id}`))["replies_count"], 2))
  }
  await makeCall(site.url)("PUT", `/api/x/statuses/${rude}/hidden`, site.seeded.people.get("noor")!.token)
  const marta = site.seeded.people.get("marta")!.id
  await callAs(site, "sam", "POST", `accounts/${marta}/mute`)

  const { close, page, problems } = await visitAs(site, "sam", `/@noor/${root}`, phone)
  const folds = page.locator(".more-replies")
  await soon(async () => assert.strictEqual(await folds.count(), 2))
  await folds.last().click()
  await page.getByText("The other replies aren’t visible to you.").waitFor()
  await press(page, "Show more replies")
  await folds.getByText("Show hidden replies").click()
  await beginsWith(page, "Amuse me", "A pun", "Ha", "Rude", "A riddle", "Ha", "Reply 1")
  await close()
  await callAs(site, "sam", "POST", `accounts/${marta}/unmute`)
  return problems
}
