/** Pages for people who forgot their password. They work without scripts. */
import type { Words } from "@rookery/domain/words/Words"
import type { Answer } from "../../../http/Answer.ts"
import type { FrontSettings } from "../../../Settings.ts"
import * as AuthorizePages from "../../auth/AuthorizePages.ts"
import { contactOf } from "../../instance/InstanceJson.ts"
import { html, type Markup, page } from "../../pages/Html.ts"
import { type BrowserSession, csrfField, csrfToken } from "../BrowserSession.ts"
import * as Requirement from "../sso/Requirement.ts"
import * as OtherWaysIn from "./OtherWaysIn.ts"
import * as PasswordRules from "./PasswordRules.ts"
import * as ResetLink from "./ResetLink.ts"

interface Problem {
  readonly status?: number
  readonly problem?: string
  readonly headers?: ReadonlyArray<string>
}

const titled = (
  settings: FrontSettings,
  words: Words,
  title: string,
  body: Markup,
  { headers = [], status = 200 }: Problem = {}
): Answer =>
  page({
    server: settings.title,
    language: words.language,
    title: `${title} · ${settings.title}`,
    status,
    formAction: "'self'",
    headers,
    body: html`<h1>${title}</h1>${body}`
  })

type Server = Requirement.Needs & { readonly settings: FrontSettings }

/** Everybody sees it, so it does not tell whose account is linked. */
const linkedGetNoMail = (server: Server, { requiredSignOn, steps }: Words): Markup | undefined => {
  const provider = Requirement.providerOf(server)
  return provider &&
    html`<p class="note">${requiredSignOn.noNewPassword(provider.name)} ${
      steps.askStaff(contactOf(server.settings))
    }</p>`
}

/** Asks for a name. Without a mail server, it says who can help. */
export const forgot = (
  server: Server,
  words: Words,
  browser: BrowserSession,
  options: Problem = {}
): Answer => {
  const { settings } = server
  const contact = contactOf(settings)
  if (settings.mail === undefined) {
    return titled(
      settings,
      words,
      words.forgot,
      html`<p>${words.askOperators(settings.title)}</p>
<p><a class="address" href="mailto:${contact}">${contact}</a></p>`
    )
  }
  return titled(
    settings,
    words,
    words.forgot,
    html`${linkedGetNoMail(server, words)}<p>${words.forgotHint}</p>
${AuthorizePages.problemLine(options.problem)}
<form method="post" action="${AuthorizePages.forgotPath}">${AuthorizePages.hidden(csrfField, csrfToken(browser))}
<label for="name">${words.name}</label>
<input id="name" name="username" autocomplete="username" autocapitalize="none" spellcheck="false" maxlength="320" dir="ltr" required>
<button class="first">${words.sendLink}</button></form>`,
    { ...options, headers: [...browser.headers, ...(options.headers ?? [])] }
  )
}

/** The answer for every name, so that it does not tell which accounts exist. */
export const sent = (server: Server, words: Words): Answer =>
  titled(
    server.settings,
    words,
    words.sent,
    html`<p>${words.sentHint}</p>${linkedGetNoMail(server, words)}
<p>${words.nothingThere} <a href="${AuthorizePages.forgotPath}">${words.tryAnother}</a></p>`
  )

interface ResetPage extends Problem {
  readonly username: string
  /** The secret of the link. */
  readonly key: string
  readonly ways: OtherWaysIn.Ways
  /** The ways to end. Default: all. */
  readonly chosen?: ReadonlyArray<bigint>
}

export const reset = (
  settings: FrontSettings,
  words: Words,
  { key, username, ways, chosen = ways.methods.map(({ id }) => id), ...options }: ResetPage
): Answer =>
  titled(
    settings,
    words,
    words.reset,
    html`<p>${words.resetHint(`@${username}`)}</p>
${AuthorizePages.problemLine(options.problem)}
<form method="post" action="${ResetLink.path}">${AuthorizePages.hidden("key", key)}
<input name="username" value="${username}" autocomplete="username" readonly hidden>
<label for="password">${words.newPassword}</label>
<input id="password" name="password" type="password" autocomplete="new-password" aria-describedby="password-hint" dir="ltr" required>
<p class="hint" id="password-hint">${words.passwordHint(PasswordRules.lengthMin)}</p>
${OtherWaysIn.choice(words, ways, chosen)}
<button class="first">${words.save}</button></form>`,
    options
  )

export const expired = (settings: FrontSettings, words: Words): Answer =>
  titled(
    settings,
    words,
    words.expired,
    html`<p>${words.expiredHint}</p>
<p><a href="${AuthorizePages.forgotPath}">${words.askAgain}</a></p>`,
    { status: 410 }
  )

/** `logInPath` is undefined if this server has no web app. */
export const done = (
  settings: FrontSettings,
  words: Words,
  logInPath: string | undefined,
  ways: OtherWaysIn.Ways
): Answer =>
  titled(
    settings,
    words,
    words.saved,
    html`<p>${logInPath === undefined ? words.savedHint : html`<a href="${logInPath}">${words.logIn}</a>`}</p>
${OtherWaysIn.remaining(words, ways)}`
  )
