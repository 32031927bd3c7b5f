/**
 * Starts the app in the browser. React DOM and the components are four fifths of its code. So they are a script of their
 * own, and this one reads what the first page shows while they are on their way.
 */
import "./styles/tokens.css"
import "./styles/base.css"
import "./styles/shell.css"
import "./styles/posts.css"
import "./styles/longPictures.css"
import "./styles/pages.css"
import "./styles/people.css"
import "./styles/write.css"
import "./styles/formatting.css"
import "./styles/timelines.css"
import "./styles/forcedColours.css"
import "./start/Polyfills.ts"
import { notifyManager } from "@tanstack/react-query"
import { currentAccount } from "./auth/Accounts.ts"
import { renewLostLogins } from "./logIn/RenewalCookies.ts"
import { keepCopies } from "./offline/Copies.ts"
import { watchNetwork } from "./offline/Network.ts"
import { handleTaps } from "./push/Taps.ts"
import { findRoute, loadPage } from "./Routes.ts"
import { readFirstPage } from "./start/FirstReads.ts"
import { sessionOf } from "./start/Session.ts"
import { preferredLanguage, translations } from "./start/Translations.ts"

const start = async (): Promise<void> => {
  handleTaps()
  watchNetwork()
  // By default it tells React of a change after a timer. Until then, a switch that was clicked would jump back.
  notifyManager.setScheduler(queueMicrotask)
  await renewLostLogins()
  const match = findRoute(location.pathname)
  const me = currentAccount()
  if (match !== undefined && me !== undefined) readFirstPage(match, me, sessionOf(me.token))
  const language = preferredLanguage()
  const [{ showApp }] = await Promise.all([
    import("./shell/App.tsx"),
    language !== "en" && translations[language](),
    // Otherwise the content would disappear until the page's code has loaded.
    match && loadPage(match.route).catch(() => undefined)
  ])
  await showApp()
  // Copies of files would hide changes from a developer.
  if (import.meta.hot === undefined) await keepCopies()
}

// `boot.ts` has checked the browser.
if (!("outdated" in document.documentElement.dataset)) void start()
