/** The owner's steps on the page of webhooks. */
import { assert } from "@effect/vitest"
import type { Receiver } from "@rookery/testkit/servers/WebhookReceiver"
import type { Page } from "playwright-core"
import { seriousProblems } from "./Accessibility.ts"

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last()

/** Makes a hook, repeats a delivery that its receiver refused, and changes and removes the hook. */
export const manage = async (owner: Page, receiver: Receiver): Promise<void> => {
  const dialog = owner.getByRole("dialog")
  const takeSecret = async () => {
    receiver.secret = await dialog.getByRole("definition").innerText()
    await button(owner, "Done").click()
  }
  await button(owner, "Add webhook").click()
  await dialog.getByLabel("URL of the receiver").fill(receiver.url)
  await button(owner, "Add webhook").click()
  await dialog.getByText("at least one event").waitFor()
  await dialog.getByLabel("status.created").check()
  await dialog.getByLabel("With private content").check()
  await dialog.getByLabel("report.created").check()
  assert.deepStrictEqual(await seriousProblems(owner), [])
  await button(owner, "Add webhook").click()
  await takeSecret()

  // The answer comes after the page has shown the delivery, so the page must load it by itself.
  const isShown = owner.getByRole("row", { name: /ping.*Waiting/ }).waitFor()
  receiver.answer = (response) => isShown.then(() => response.writeHead(503, { "retry-after": "600" }).end())
  await owner.getByRole("link", { name: "Deliveries" }).click()
  await button(owner, "Send a test").click()
  await owner.getByRole("row", { name: /ping.*Waiting.*HTTP 503.*Next attempt/ }).waitFor()
  assert.deepStrictEqual(await seriousProblems(owner), [])
  const [refused] = receiver.events()
  receiver.requests.length = 0
  receiver.answer = (response) => response.end()
  await button(owner, "New secret").click()
  await dialog.getByRole("button", { name: "New secret" }).click()
  await takeSecret()
  await button(owner, "Send again").click()
  await owner.getByRole("row", { name: /ping.*Delivered.*HTTP 200/ }).waitFor()
  assert.deepStrictEqual(receiver.events(), [refused])

  await button(owner, "Edit webhook").click()
  await dialog.getByLabel("status.created").uncheck()
  await dialog.getByRole("checkbox", { name: /^On / }).uncheck()
  await button(owner, "Save").click()
  await owner.getByRole("button", { name: "Send a test", disabled: true }).waitFor()
  await owner.locator(".entry:visible").getByText("report.created", { exact: true }).waitFor()
  await button(owner, "Delete").click()
  await dialog.getByRole("button", { name: "Delete" }).click()
  await owner.getByText("No webhooks yet").filter({ visible: true }).waitFor()
}
