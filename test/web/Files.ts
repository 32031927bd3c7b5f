/** Tests attached files in the web app, on the site of another test file. Afterwards it takes no files. */
import { assert, describe, it } from "@effect/vitest"
import { awkwardName, openDocument, pdf } from "@rookery/testkit/files/Documents"
import { readFile } from "node:fs/promises"
import type { Page } from "playwright-core"
import { seriousProblems } from "./Accessibility.ts"
import { openTools, useTool } from "./PageSteps.ts"
import { callAs, runSql, type Site, visit, visitAs } from "./Site.ts"

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true })

export const describeFiles = (site: () => Site) => describe("files", () => {
  it("are chosen, dropped and pasted, and download under their names, also without scripts", async () => {
    const { close, page, problems } = await visitAs(site(), "lena", "/write", { viewport: { width: 360, height: 740 } })
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), useTool(page, "Attach files")])
    await chooser.setFiles({ name: awkwardName, mimeType: "application/pdf", buffer: pdf() })
    const hand = (name: string, event: string) =>
      page.evaluate(`{
        const data = new DataTransfer()
        data.items.add(new File(["<script>document.title = 1</script>"], "${name}", { type: "text/html" }))
        document.querySelector("main textarea").dispatchEvent(${event})
      }`)
    await hand("dropped.html", 'new DragEvent("drop", { dataTransfer: data, bubbles: true })')
    await hand("pasted.md", 'new ClipboardEvent("paste", { clipboardData: data, bubbles: true })')
    for (const name of [awkwardName, "dropped.html"]) await button(page, `Remove ${name}`).waitFor()
    await button(page, "Remove pasted.md").click()
    await chooser.setFiles({ name: "index.html", mimeType: "text/html", buffer: Buffer.from("<!doctype html><html>") })
    await page.getByRole("alert").getByText("index.html. It accepts pictures, video, audio, PDF,").waitFor()
    assert.strictEqual(await page.getByRole("button", { name: "Try again" }).count(), 0)
    await button(page, "Cancel: index.html").click()
    assert.deepStrictEqual(await seriousProblems(page), [])
    const sent =
      await (await Promise.all([page.waitForResponse("**/api/v1/statuses"), button(page, "Post").click()]))[0].json()

    const plain = await visit(site(), `/@lena/${sent.id}`, { javaScriptEnabled: false })
    await page.goto(`/@lena/${sent.id}`)
    for (const one of [page, plain.page]) {
      const download = async (name: string) =>
        (await Promise.all([one.waitForEvent("download"), one.getByRole("link", { name }).click()]))[0]
      const document = await download(`Download ${awkwardName} PDF · 0.4 kB`)
      assert.match(document.suggestedFilename(), /报告\.pdf$/)
      assert.deepStrictEqual(await readFile(await document.path()), pdf())
      assert.strictEqual((await download("dropped.html TXT")).suggestedFilename(), "dropped.html.txt")
    }
    assert.deepStrictEqual(await seriousProblems(page), [])
    assert.deepStrictEqual(problems.filter((problem) => !/favicon|422/.test(problem)), [])
    assert.include(await (await fetch(`${site().url}/@lena.rss`)).text(), "报告.pdf (PDF · 0.4 kB)")
    await Promise.all([plain.close(), close()])
  })

  it("go into messages, until the owner turns them off", async () => {
    await callAs(site(), "ada", "POST", "statuses", { status: "@lena Your turn", visibility: "direct" })
    await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'lena'`)
    const { close, page } = await visitAs(site(), "lena", "/conversations")
    await page.getByRole("link", { name: "Your turn" }).click()
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Attach files").click()])
    await chooser.setFiles({ name: "marks.odt", mimeType: "application/x-unknown", buffer: openDocument("text") })
    await button(page, "Remove marks.odt").waitFor()
    await button(page, "Send").click()
    const row = page.getByRole("link", { name: "Download marks.odt" })
    const [download] = await Promise.all([page.waitForEvent("download"), row.click()])
    assert.deepStrictEqual(await readFile(await download.path()), openDocument("text"))

    await page.goto("/admin")
    for (const wanted of ["files", "formatting", "markdown", "length", "PDF"]) {
      await page.getByLabel("Find a page").fill(wanted)
      await page.locator('.admin-nav a[href="/admin/server"]').waitFor()
    }
    await page.keyboard.press("Enter")
    assert.strictEqual(await page.getByLabel("Size limit in MB").getAttribute("max"), "40")
    for (const box of ["PDF", "Office", "Text", "ZIP"]) {
      await page.getByRole("checkbox", { name: new RegExp(`^${box}`) }).uncheck()
    }
    await Promise.all([page.waitForResponse("**/api/v2/instance"), button(page, "Save: Files").click()])
    await page.goto("/write")
    await button(page, "Add pictures, video or audio").waitFor()
    await openTools(page)
    await button(page, "Post later").waitFor()
    await button(page, "Attach files").waitFor({ state: "detached" })
    await close()
  })
})
