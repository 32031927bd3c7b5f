/** The owner switches to approval, admits an applicant, invites somebody and blocks a domain. */
import { assert } from "@effect/vitest"
import type { Page } from "playwright-core"
import { seriousProblems } from "./Accessibility.ts"
import { password } from "./Seed.ts"

const press = (page: Page, name: string) => page.getByRole("main").getByRole("button", { name, exact: true }).click()

const signUp = async (page: Page, username: string, domain = "rookery.example"): Promise<void> => {
  await page.getByLabel("Username").fill(username)
  await page.getByLabel("Email address").fill(`${username}@${domain}`)
  await page.getByLabel("Password").fill(password)
  await page.getByRole("checkbox").last().check()
  await press(page, "Create account")
}

/** The server must have the rule "Be <kind>". */
export const admitPeople = async (owner: Page, visitor: Page): Promise<void> => {
  await owner.goto("/admin/sign-up")
  await owner.getByRole("radio", { name: /^By approval/ }).click()
  await owner.getByRole("radio", { name: /^By approval/, checked: true }).waitFor()
  await owner.goto("/admin/sign-up-blocks")
  await owner.getByLabel("Domain", { exact: true }).fill("spam.example")
  await press(owner, "Block")
  await owner.getByRole("button", { name: "Unblock" }).waitFor()

  await visitor.goto("/sign-up")
  await visitor.getByRole("listitem").getByText("Be <kind>").waitFor()
  await visitor.getByLabel("Why do you want to join?").fill("I like rooks")
  await signUp(visitor, "bea", "spam.example")
  await visitor.getByText("This address can’t be used here.").waitFor()
  assert.deepStrictEqual(await seriousProblems(visitor), [])
  await signUp(visitor, "bea")
  await visitor.getByRole("heading", { name: "Your account is waiting for approval" }).waitFor()
  for (const name of ["Log in", "Back to"]) await visitor.getByRole("link", { name }).waitFor()

  await owner.goto("/admin/applications")
  await owner.getByText("I like rooks").waitFor()
  await press(owner, "Approve")
  await owner.getByText("Nobody is waiting").waitFor()
  await visitor.reload()
  await visitor.getByRole("heading", { name: "Your account is ready" }).waitFor()

  await owner.goto("/settings/invitations")
  await press(owner, "Create link")
  const link = await owner.getByText("/invite/").innerText()
  assert.deepStrictEqual(await seriousProblems(owner), [])
  await press(owner, "QR code")
  await owner.getByRole("dialog").getByAltText("QR code").evaluate((picture: HTMLImageElement) => picture.decode())
  await owner.getByRole("dialog").getByText(link).waitFor()
  await visitor.goto(link)
  await signUp(visitor, "cem")
  await visitor.waitForURL("**/welcome")
  await visitor.goto(link)
  await visitor.getByRole("heading", { name: "This invitation is no longer valid" }).waitFor()
}
