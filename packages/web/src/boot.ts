/**
 * Runs before the first paint: applies what `Appearance.ts` has stored, and hides the page for visitors if somebody is
 * logged in.
 */
import { accountsKey, motionKey, textSizeKey, themeKey } from "./StorageKeys.ts"

const page = document.documentElement
for (const [name, key] of [["theme", themeKey], ["size", textSizeKey], ["motion", motionKey]] as const) {
  const choice = localStorage.getItem(key)
  if (choice !== null) page.dataset[name] = choice
}
if (localStorage.getItem(accountsKey)?.includes('"current"') === true) page.dataset["member"] = location.pathname
