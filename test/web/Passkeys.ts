/** Passkeys in Chromium's virtual authenticator. Browsers refuse them for 127.0.0.1, so open the site by `byName`. */
import type { Page } from "playwright-core"
import { password } from "./Seed.ts"

/** Returns the site as `localhost`, for `visit` and `visitAs`. */
export const byName = <Site extends { readonly url: string }>(site: Site): Site => ({
  ...site,
  url: site.url.replace("127.0.0.1", "localhost")
})

/**
 * Adds a passkey in the settings of a person who has no second factor yet. The page keeps the authenticator, which
 * answers every request by itself. Returns the recovery codes.
 */
export const addPasskey = async (page: Page, ownPassword = password): Promise<Array<string>> => {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send("WebAuthn.enable")
  await devTools.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true
    }
  })
  await page.goto("/settings/security")
  await page.getByRole("button", { name: "Add a passkey" }).click()
  const dialog = page.getByRole("dialog")
  await dialog.getByLabel("Name of the passkey").fill("My phone")
  await dialog.getByLabel("Your password").fill(ownPassword)
  await dialog.getByRole("button", { name: "Continue" }).click()
  await dialog.getByText("Keep these recovery codes").waitFor()
  // A stray click must not lose the codes.
  await page.mouse.click(2, 2)
  const codes = await dialog.getByRole("listitem").allTextContents()
  await dialog.getByRole("button", { name: "Done" }).click()
  await page.getByRole("button", { name: "Remove: My phone" }).waitFor()
  return codes
}
