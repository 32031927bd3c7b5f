/**
 * Runs before the first paint: applies what `Appearance.ts` has stored, and hides the page for visitors if somebody is
 * logged in. Outdated browsers must be able to run it, so it has no syntax after ES2015.
 */
import { markerPrefix } from "@rookery/domain/accounts/LoginMarkers"
import { accountsKey, motionKey, textSizeKey, themeKey } from "./StorageKeys.ts"

const page = document.documentElement
for (const [name, key] of [["theme", themeKey], ["size", textSizeKey], ["motion", motionKey]] as const) {
  const choice = localStorage.getItem(key)
  if (choice !== null) page.dataset[name] = choice
}

/** One of the newest features that the app needs, for each of Safari 16.4, Chrome 111 and Firefox 125. */
const isSupported = "CompressionStream" in window && CSS.supports("color", "color-mix(in oklab, red, red)") &&
  "Segmenter" in Intl

if (!isSupported) {
  page.dataset["outdated"] = ""
  document.head.appendChild(document.createElement("script")).src = "/outdated.js"
} else if (String(localStorage.getItem(accountsKey)).includes('"current"') || document.cookie.includes(markerPrefix)) {
  page.dataset["member"] = location.pathname
}
