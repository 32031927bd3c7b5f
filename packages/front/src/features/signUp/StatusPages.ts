/** Pages for people who wait, and for the links in their mails. They work without scripts. */
import type { Words } from "@rookery/domain/words/Words"
import type { AddressState } from "@rookery/store/signUp/SignUpStore"
import type { Answer } from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { FrontSettings } from "../../Settings.ts"
import { hidden, problemLine } from "../auth/AuthorizePages.ts"
import { headersOf } from "../auth/AuthorizeRoutes.ts"
import * as AccountPages from "../logIn/AccountPages.ts"
import { html, inSentence, type Markup, type Page, page } from "../pages/Html.ts"
import { problemsOf } from "./FieldProblems.ts"
import * as StatusLink from "./StatusLink.ts"

export interface View {
  readonly settings: FrontSettings
  readonly words: Words
  readonly hasWebApp: boolean
}

export const notice = (
  { settings, words }: Pick<View, "settings" | "words">,
  title: string,
  body: Markup,
  more: Pick<Page, "headers" | "script" | "status"> = {}
): Answer =>
  page({
    ...more,
    server: settings.title,
    language: words.language,
    title: `${title} · ${settings.title}`,
    formAction: "'self'",
    body: html`<h1>${title}</h1>${body}`
  })

const address = (email: string | null): Markup => html`<strong class="address">${email ?? ""}</strong>`

const logInLink = ({ hasWebApp, words }: View, next = "/"): Markup =>
  hasWebApp
    ? html`<p><a class="way" href="${AccountPages.linkTo(AccountPages.logInPath, next)}">${words.logIn}</a></p>`
    : html``

const backLink = ({ hasWebApp, settings, words }: View): Markup =>
  hasWebApp ? html`<p><a href="/">${words.backTo(settings.title)}</a></p>` : html``

/** For an open account. `next` is its first page in the app. */
export const ready = (view: View, next: string, isLoggedIn: boolean): Answer => {
  const texts = view.words.joining
  const link = isLoggedIn && view.hasWebApp
    ? html`<p><a class="way" href="${next}">${texts.proceed}</a></p>`
    : logInLink(view, next)
  return notice(view, texts.ready, link)
}

export const awaitsApproval = (view: View): Answer => {
  const texts = view.words.joining
  const hint = view.settings.mail === undefined ? texts.pendingHint : texts.pendingMailHint
  return notice(view, texts.pending, html`<p>${hint}</p>${logInLink(view)}${backLink(view)}`)
}

export const changed = (view: View, { email }: AddressState): Answer => {
  const texts = view.words.joining
  return notice(
    view,
    texts.changed,
    html`<p>${address(email)}</p>${backLink(view)}`
  )
}

/** `email` is what the form shows, and `error` why it was refused. */
export const unconfirmed = (view: View, state: AddressState, key: string, email: string, error?: ApiError): Answer => {
  const { words } = view
  const texts = words.joining
  const field = { name: "email", label: words.email, value: email, type: "email", autocomplete: "email" }
  return notice(
    view,
    words.sent,
    html`<p>${inSentence(texts.sentTo, address(state.unconfirmed))}</p><p>${words.nothingThere}</p>
${problemLine(error?.status === 429 ? words.tooManyMails : undefined)}
<form method="post" action="${StatusLink.path}">${hidden("key", key)}
${AccountPages.field(field, error === undefined ? {} : problemsOf(words, error))}
<button>${texts.sendAgain}</button></form>${backLink(view)}`,
    error && { status: error.status, headers: headersOf(error) }
  )
}

/** With `isAtOnce`, a script sends the form. */
export const question = (
  view: View,
  { unconfirmed: email, username }: AddressState,
  key: string,
  isAtOnce: boolean
): Answer => {
  const texts = view.words.joining
  return notice(
    view,
    texts.confirm,
    html`<p><bdi><strong>@${username}</strong></bdi><br>${address(email)}</p>
<form method="post" action="${StatusLink.confirmPath}">${hidden("key", key)}
<button class="first">${texts.confirmButton}</button></form>`,
    isAtOnce ? { script: "document.forms[0].submit()" } : {}
  )
}

export const expired = (view: View): Answer =>
  notice(view, view.words.expired, html`<p>${view.words.joining.expiredHint}</p>${logInLink(view)}`, {
    status: 410
  })

export const taken = (view: View): Answer => notice(view, view.words.joining.taken, backLink(view), { status: 409 })
