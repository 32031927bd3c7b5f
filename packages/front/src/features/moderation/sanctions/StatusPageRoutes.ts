/**
 * The page on which people read their sanctions, appeal, or leave. It needs only the browser's log-in, which a suspended or
 * frozen person can use for nothing else, and works without scripts and without the web app.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { kinds, statusPath, textMax } from "@rookery/domain/moderation/Sanctions"
import type { Words } from "@rookery/domain/words/Words"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { Sanction } from "@rookery/store/moderation/sanctions/SanctionStore"
import { Effect } from "effect"
import { wordsFor } from "../../../http/input/AcceptLanguage.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { core, documented, open, type Request, type Route, route } from "../../../http/Route.ts"
import { hidden, problemLine } from "../../auth/AuthorizePages.ts"
import { goTo } from "../../auth/AuthorizeRoutes.ts"
import { logInPath } from "../../logIn/AccountPages.ts"
import * as BrowserSession from "../../logIn/BrowserSession.ts"
import { html, type Markup, page } from "../../pages/Html.ts"
import { explain } from "../../pages/Refusals.ts"
import { anyAccount } from "../../RouteSteps.ts"
import * as DownloadRoutes from "../../transfer/DownloadRoutes.ts"
import * as AppealRoutes from "./AppealRoutes.ts"
import * as Leaving from "./Leaving.ts"
import * as SanctionPosts from "./SanctionPosts.ts"
import * as SanctionTexts from "./SanctionTexts.ts"

const readForm = Input.texts("text", "sanction", "step", "password")

type Needs = AppealRoutes.Needs & Leaving.Needs & { readonly rateLimits: RateLimits["Service"] }

type Browser = BrowserSession.BrowserSession

const newest = { before: undefined, after: undefined, limit: 100 }

const paragraphs = (text: string): ReadonlyArray<Markup> =>
  text.split("\n").filter((line) => line.trim() !== "").map((line) => html`<p dir="auto">${line}</p>`)

const form = (browser: Browser, fields: Markup): Markup =>
  html`<form method="post" action="${statusPath}">${
    hidden(BrowserSession.csrfField, BrowserSession.csrfToken(browser))
  }${fields}</form>`

const appealPart = (
  { sanctions: texts }: Words,
  browser: Browser,
  { appeal, id, isActive }: Sanction,
  typed: string
): Markup => {
  if (appeal !== null) return html`<p><strong>${texts.appeals[appeal.state]}</strong></p>${paragraphs(appeal.text)}`
  if (!isActive) return html``
  const name = String(id)
  return form(
    browser,
    html`${hidden("sanction", name)}<label for="text-${name}">${texts.appealLabel}</label>
<textarea id="text-${name}" name="text" dir="auto" maxlength="${textMax}" required>${typed}</textarea>
<button class="first">${texts.appeal}</button>`
  )
}

const postPart = (words: Words, { created_at, deleted, media_count, text }: SanctionPosts.Excerpt): Markup => {
  const texts = words.sanctions
  const facts = [
    texts.postOf(SanctionTexts.timeOf(Date.parse(created_at), words)),
    deleted ? texts.postDeleted : media_count > 0 ? texts.attachments(String(media_count)) : []
  ]
  return html`<div class="note">${paragraphs(text)}<p class="small">${facts.flat().join(" · ")}</p></div>`
}

const section = (
  words: Words,
  sanction: Sanction,
  posts: ReadonlyArray<SanctionPosts.Excerpt>,
  appeal: Markup
): Markup => {
  const texts = words.sanctions
  const { effect, title } = texts.kinds[sanction.kind]
  const { createdAt, isActive, rules, text } = sanction
  return html`<section><h2>${title}</h2>
<p class="hint">${
  SanctionTexts.joined([SanctionTexts.timeOf(createdAt, words), SanctionTexts.termOf(sanction, words)], " · ")
}</p>
${isActive ? html`<p>${effect}</p>` : html``}${text === "" ? html`` : html`<div class="note">${paragraphs(text)}</div>`}
${
  rules.length === 0
    ? html``
    : html`<p>${texts.rules}</p><ul>${rules.map((rule) => html`<li dir="auto">${rule}</li>`)}</ul>`
}
${posts.map((post) => postPart(words, post))}${appeal}</section>`
}

const frame = (deps: Needs, request: Request, status: number, body: (words: Words) => Markup) => {
  const words = wordsFor(request)
  const { backTo, language, sanctions: texts } = words
  const server = deps.settings.title
  return page({
    server,
    language,
    status,
    title: `${texts.title} · ${server}`,
    formAction: "'self'",
    body: html`<h1>${texts.title}</h1>${body(words)}<p><a href="/">${backTo(server)}</a></p>`
  })
}

interface Problem {
  readonly status: number
  readonly text: string
}

/** After a problem, the form keeps what the person has typed. */
const show = (deps: Needs, request: Request, browser: Browser, account: AccountId, problem?: Problem) =>
  Effect.gen(function*() {
    const { username } = yield* anyAccount(deps, account)
    // Deleted posts come last, since many of them would hide the suspension that the person wants to appeal.
    const sanctions = [
      ...yield* deps.sanctions.ofAccount(account, newest, kinds),
      ...yield* deps.sanctions.ofAccount(account, newest, ["delete_statuses"])
    ]
    const postsOf = yield* SanctionPosts.load(deps, sanctions, account)
    const leaving = browser.account === undefined
      ? yield* Leaving.part(deps, wordsFor(request), browser, username, (fields) => form(browser, fields))
      : undefined
    const typed = ({ id }: Sanction) =>
      problem !== undefined && readForm(request.fields).sanction === String(id) ? readForm(request.fields).text : ""
    return frame(
      deps,
      request,
      problem?.status ?? 200,
      (words) => html`<p><bdi class="name">@${username}</bdi></p>${problemLine(problem?.text)}
${
  sanctions.length === 0
    ? html`<p>${words.sanctions.none}</p>`
    : sanctions.map((one) => section(words, one, postsOf(one), appealPart(words, browser, one, typed(one))))
}
${leaving}${form(browser, html`<button name="step" value="log_out">${words.accountStatus.logOut}</button>`)}`
    )
  })

const act =
  (makeLink: ReturnType<typeof DownloadRoutes.makeLinks>) =>
  (deps: Needs, request: Request, browser: Browser, account: AccountId) => {
    const words = wordsFor(request)
    const again = (status: number, text: string) => show(deps, request, browser, account, { status, text })
    if (!BrowserSession.hasCsrfToken(browser, request)) return again(403, words.outdated)
    if (readForm(request.fields).step === "log_out") {
      return Effect.as(BrowserSession.logOut(deps, browser), goTo("/"))
    }
    if (readForm(request.fields).step === "download") {
      return makeLink(account).pipe(
        Effect.map(({ path }) => goTo(path)),
        Effect.catchTag(
          "ApiError",
          (error) => again(error.status, error.status === 429 ? words.leaving.tooManyLinks : explain(words, error))
        )
      )
    }
    if (readForm(request.fields).step === "delete") {
      return Leaving.remove(deps, request, browser, account, readForm(request.fields).password).pipe(
        Effect.map(() => frame(deps, request, 200, ({ leaving }) => html`<p>${leaving.done}</p>`)),
        Effect.catchTag("ApiError", (error) => again(error.status, Leaving.problemOfRemoval(words, error)))
      )
    }
    const text = readForm(request.fields).text.replaceAll("\r\n", "\n")
    return AppealRoutes.appeal(deps, account, readForm(request.fields).sanction, text).pipe(
      Effect.as(goTo(statusPath)),
      Effect.catchTag("ApiError", (error) => again(error.status, explain(words, error)))
    )
  }

export const routes = (deps: Needs, hasWebApp: boolean): ReadonlyArray<Route> =>
  ([["GET", show], ["POST", act(DownloadRoutes.makeLinks(deps))]] as const).map(([method, answer]) =>
    documented(
      core(route(method, statusPath, open, (request) =>
        Effect.gen(function*() {
          const browser = yield* BrowserSession.read(deps, request)
          const account = browser.account ?? (yield* BrowserSession.lockedOut(deps, browser))
          if (account !== undefined) return yield* answer(deps, request, browser, account)
          return hasWebApp
            ? goTo(`${logInPath}?${new URLSearchParams({ next: statusPath }).toString()}`)
            : frame(deps, request, 200, (words) => html`<p>${words.accountStatus.logInFirst}</p>`)
        }))),
      {
        summary: "The page on which people read their sanctions, appeal, or leave",
        input: method === "GET" ? [] : [readForm, BrowserSession.readToken],
        answer: Output.page
      }
    )
  )
