/** Two people sign up at the address of a site, land in different cells, and talk to each other in the web app. */
import { assert } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Page } from "playwright-core"
import { password } from "../web/Seed.ts"
import { postWith, type Site, soon, visit } from "../web/Site.ts"

type Place = Pick<Site, "browser" | "url">

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true })

const signUp = async (site: Place, name: string): Promise<Page> => {
  const { page } = await visit(site, "/sign-up")
  await page.getByLabel("Username").fill(name)
  await page.getByLabel("Email address").fill(`${name}@rookery.example`)
  await page.getByLabel("Password").fill(password)
  await page.getByRole("checkbox").check()
  await button(page, "Create account").click()
  await button(page, "Skip").click()
  await page.getByText("Your timeline is empty").waitFor()
  return page
}

/** Returns the id of the post. */
const send = async (page: Page, text: string): Promise<bigint> => {
  await page.getByLabel("Text of the post").fill(text)
  const [response] = await Promise.all([page.waitForResponse("**/api/v1/statuses"), button(page, "Post").click()])
  return BigInt((await response.json()).id)
}

export const meetAcrossCells = async (site: Place): Promise<void> => {
  const ines = await signUp(site, "ines")
  const theo = await signUp(site, "theo")
  await theo.goto("/@ines")
  await Promise.all([theo.waitForResponse("**/follow"), button(theo, "Follow").first().click()])

  await ines.goto("/write")
  const first = await send(ines, "A heron by the river")
  await soon(async () => {
    await theo.goto("/")
    await postWith(theo, "A heron").waitFor({ timeout: 10_000 })
  })
  await postWith(theo, "A heron").getByRole("link", { name: "Reply" }).click()
  const reply = await send(theo, "@ines I saw it too")
  const cellOf = (id: bigint) => Math.floor(Snowflake.machineOf(id) / 128)
  assert.notStrictEqual(cellOf(first), cellOf(reply))

  await soon(async () => {
    await ines.goto(`/@ines/${first}`)
    await postWith(ines, "I saw it too").waitFor({ timeout: 10_000 })
  })
  assert.deepStrictEqual(await ines.locator("main .post:visible .post-text").allInnerTexts(), [
    "A heron by the river",
    "I saw it too"
  ])
}
