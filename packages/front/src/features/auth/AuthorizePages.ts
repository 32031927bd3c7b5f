/** Pages on which a person decides whether a program may use their account. */
import { english, type Words } from "@rookery/domain/words/Words"
import type { Answer } from "../../http/Answer.ts"
import { type BrowserSession, csrfField, csrfToken } from "../logIn/BrowserSession.ts"
import { html, inSentence, type Markup, type Page, page } from "../pages/Html.ts"
import { type AuthorizeRequest, fieldsOf, type Return } from "./AuthorizeRequest.ts"
import type * as RedirectUri from "./RedirectUri.ts"

/** What the pages show about the server. */
interface Server {
  readonly title: string
}

export const path = "/oauth/authorize"

/** The page for people who forgot their password. */
export const forgotPath = "/forgot-password"

export const hidden = (name: string, value: string): Markup =>
  html`<input type="hidden" name="${name}" value="${value}">`

/** Returns the whole request as hidden fields. The server stores nothing between two steps. */
const hiddenFieldsOf = (request: AuthorizeRequest, browser: BrowserSession): ReadonlyArray<Markup> =>
  [...fieldsOf(request), [csrfField, csrfToken(browser)] as const].map(([name, value]) => hidden(name, value))

/**
 * Returns the program's name without invisible characters, and without those that reorder text or cover other lines.
 */
const nameOf = ({ app }: AuthorizeRequest, words: Words): string =>
  app.name
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu, "")
    .replaceAll(/(\p{M}{3})\p{M}+/gu, "$1")
    .trim() || words.consent.unnamed

const programOf = (request: AuthorizeRequest, words: Words): Markup =>
  html`<bdi class="name">${nameOf(request, words)}</bdi>`

const addressed = (text: string): Markup => html`<strong class="address">${text}</strong>`

/**
 * Shows the end of a host name in bold, since only that tells who owns it: two labels, or three as in `client.co.uk`.
 */
const hostOf = (host: string): Markup => {
  const labels = host.split(".")
  const isNumber = !/[a-z]/.test(labels.at(-1)!)
  const count = isNumber ? labels.length : (labels.at(-2) ?? "").length <= 3 ? 3 : 2
  const before = labels.slice(0, -count).map((label) => `${label}.`).join("")
  return html`<span class="address">${before}</span>${addressed(labels.slice(-count).join("."))}`
}

const placeOf = (target: RedirectUri.Target, { consent: texts }: Words): Markup => {
  if (target.kind === "website") return inSentence(texts.website, hostOf(target.host))
  if (target.kind === "app") return inSentence(texts.app, addressed(`${target.scheme}:`))
  return target.kind === "computer"
    ? inSentence(texts.program, addressed(texts.thisComputer))
    : inSentence(texts.person, addressed(texts.you))
}

/** Shows who will get access. A program cannot fake this, unlike its name and website. */
const recipientOf = (
  { target }: AuthorizeRequest,
  words: Words
): Markup => html`<div class="note"><p>${inSentence(words.consent.goesTo, placeOf(target, words))}</p>
<p class="small">${words.consent.cautions[target.kind]}</p></div>`

const pageOf = (server: Server, words: Words, { title, ...rest }: Page): Answer =>
  page({ ...rest, server: server.title, language: words.language, title: `${title} · ${server.title}` })

/** Shows why the last attempt failed. */
export const problemLine = (problem: string | undefined): Markup =>
  problem === undefined ? html`` : html`<p class="error" role="alert">${problem}</p>`

/** The fields of a form that asks for a name and a password. */
export const loginFields = (words: Words, name: string): Markup => html`<label for="name">${words.name}</label>
<input id="name" name="username" value="${name}" autocomplete="username" autocapitalize="none" spellcheck="false" dir="ltr" required>
<label for="password">${words.password}</label>
<input id="password" name="password" type="password" autocomplete="current-password" dir="ltr" required>
<p class="hint"><a href="${forgotPath}">${words.forgot}</a></p>`

/** Puts the form for a password among the other ways to log in. */
export type Ways = (form: Markup) => Markup

interface LoginPage {
  readonly ways: Ways
  readonly status?: number
  readonly problem?: string
  readonly name?: string
  readonly headers?: ReadonlyArray<string>
}

export const login = (
  server: Server,
  request: AuthorizeRequest,
  browser: BrowserSession,
  options: LoginPage,
  words = english
): Answer =>
  pageOf(server, words, {
    title: words.logIn,
    status: options.status ?? 200,
    formAction: "'self'",
    headers: [...browser.headers, ...(options.headers ?? [])],
    body: html`<h1>${words.logInTo(server.title)}</h1>
<p>${inSentence(words.consent.asks, programOf(request, words))}</p>
${recipientOf(request, words)}
${problemLine(options.problem)}
${
  options.ways(html`<form method="post" action="${path}">${hiddenFieldsOf(request, browser)}
${loginFields(words, options.name ?? "")}
<button class="first" name="step" value="log_in">${words.logIn}</button></form>`)
}`
  })

/** Broad scopes have a description. The names of narrow scopes explain themselves. */
const meaningOf = (scope: string, { consent: texts }: Words): string => {
  const described: Readonly<Record<string, string>> = texts.scopes
  const about = scope.slice(scope.lastIndexOf(":") + 1).replaceAll("_", " ")
  const narrow = scope.includes("write:") ? texts.change(about) : texts.see(about)
  return described[scope] ?? (scope.startsWith("admin:") ? texts.moderation(narrow) : narrow)
}

/**
 * Returns where the form may lead. Browsers also check all redirects after the form. So we allow the program's scheme
 * and not only its host, which may redirect again.
 */
const formActionOf = ({ redirectUri, target }: AuthorizeRequest): string =>
  target.kind === "person" ? "'self'" : `'self' ${new URL(redirectUri).protocol}`

export const consent = (
  server: Server,
  request: AuthorizeRequest,
  browser: BrowserSession,
  username: string,
  words = english
): Answer =>
  pageOf(server, words, {
    title: words.consent.question(nameOf(request, words)),
    formAction: formActionOf(request),
    headers: browser.headers,
    body: html`<h1>${inSentence(words.consent.question, programOf(request, words))}</h1>
<form method="post" action="${path}">${hiddenFieldsOf(request, browser)}
<p>${inSentence(words.consent.loggedInAs, html`<bdi><strong>@${username}</strong></bdi>`)}
<button class="plain" name="step" value="log_out">${words.consent.otherAccount}</button></p></form>
${recipientOf(request, words)}
<p>${words.consent.able}</p>
<ul>${request.scopes.map((scope) => html`<li>${meaningOf(scope, words)} <code>${scope}</code></li>`)}</ul>
<form method="post" action="${path}">${hiddenFieldsOf(request, browser)}
<button class="first" name="step" value="allow">${words.consent.allow}</button>
<button name="step" value="deny">${words.consent.deny}</button></form>`
  })

export const code = (server: Server, request: AuthorizeRequest, given: string, words = english): Answer =>
  pageOf(server, words, {
    title: words.consent.code,
    body: html`<h1>${inSentence(words.consent.copyCode, programOf(request, words))}</h1>
<code class="code" id="code">${given}</code>
<p>${words.consent.codeHint}</p>`
  })

export const denied = (server: Server, request: AuthorizeRequest, words = english): Answer =>
  pageOf(server, words, {
    title: words.consent.denied,
    body: html`<h1>${words.consent.denied}</h1>
<p>${inSentence(words.consent.deniedHint, programOf(request, words))}</p>`
  })

/** The page for a form that is too old, or that came from another site. */
export const stale = (
  server: Server,
  request: AuthorizeRequest,
  headers: ReadonlyArray<string>,
  words = english
): Answer =>
  pageOf(server, words, {
    title: words.consent.stale,
    status: 403,
    headers,
    body: html`<h1>${words.consent.stale}</h1>
<p><a href="${addressOf(request)}">${words.consent.startAgain}</a></p><p>${words.consent.staleHint}</p>`
  })

/** The page for an invalid request. `back` is a link to the program that made it, if that has an address. */
export const refused = (server: Server, description: string, back?: Return, words = english): Answer =>
  pageOf(server, words, {
    title: words.consent.refused,
    status: 400,
    body: html`<h1>${words.consent.refused}</h1><p class="error" role="alert">${description}</p>
<p>${words.consent.refusedHint}</p>
${
  back &&
  html`<p><a href="${back.location}">${words.consent.goBack}</a> ${
    inSentence(words.consent.goBackTo, placeOf(back.target, words))
  }</p>`
}`
  })

/** Returns the page's URL for the same request. */
export const addressOf = (request: AuthorizeRequest): string =>
  `${path}?${new URLSearchParams(Object.fromEntries(fieldsOf(request))).toString()}`
