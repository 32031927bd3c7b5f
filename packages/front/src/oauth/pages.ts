/** Pages on which a person decides whether a program may use their account. */
import type { Answer } from "../http/Answer.ts"
import { html, type Markup, page } from "../http/Html.ts"
import { type AuthorizeRequest, fieldsOf, type Return } from "./AuthorizeRequest.ts"
import { type BrowserSession, csrfToken, csrfField } from "./BrowserSession.ts"
import type * as RedirectUri from "./RedirectUri.ts"
import { en, type Words } from "./words/en.ts"

/** What the pages show about the server. */
interface Server {
  readonly title: string
}

export const path = "/oauth/authorize"

/** The page for people who forgot their password. */
export const forgotPath = "/forgot-password"

export const hidden = (name: string, value: string): Markup => html`<input type="hidden" name="${name}" value="${value}">`

/** Returns the whole request as hidden fields. The server stores nothing between two steps. */
const hiddenFieldsOf = (request: AuthorizeRequest, browser: BrowserSession): ReadonlyArray<Markup> =>
  [...fieldsOf(request), [csrfField, csrfToken(browser)] as const].map(([name, value]) => hidden(name, value))

/** Returns the program's name without invisible characters, and without those that reorder text or cover other lines. */
const nameOf = ({ app }: AuthorizeRequest): string =>
  app.name
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu, "")
    .replaceAll(/(\p{M}{3})\p{M}+/gu, "$1")
    .trim() || "An app without a name"

const programOf = (request: AuthorizeRequest): Markup => html`<bdi class="name">${nameOf(request)}</bdi>`

const addressed = (text: string): Markup => html`<strong class="address">${text}</strong>`

/** Shows the end of a host name in bold, since only that tells who owns it: two labels, or three as in `client.co.uk`. */
const hostOf = (host: string): Markup => {
  const labels = host.split(".")
  const isNumber = !/[a-z]/.test(labels.at(-1)!)
  const count = isNumber ? labels.length : (labels.at(-2) ?? "").length <= 3 ? 3 : 2
  const before = labels.slice(0, -count).map((label) => `${label}.`).join("")
  return html`<span class="address">${before}</span>${addressed(labels.slice(-count).join("."))}`
}

const placeOf = (target: RedirectUri.Target): Markup => {
  if (target.kind === "website") return html`the website ${hostOf(target.host)}`
  if (target.kind === "app") return html`the app on this device that opens ${addressed(`${target.scheme}:`)} links`
  return target.kind === "computer" ? html`a program on ${addressed("this computer")}` : html`${addressed("you")}, as a code to copy`
}

const cautions: Readonly<Record<RedirectUri.Target["kind"], string>> = {
  website: "Apps choose their own names. Continue only if you know this address and trust it.",
  app: "Apps choose their own names. Continue only if you have just started this in an app that you trust.",
  computer: "Apps choose their own names. Continue only if you have just started this in a program that you trust.",
  person: "Anybody who has the code can use your account. Continue only to type it into an app that you trust. Do not send it to anybody."
}

/** Shows who will get access. A program cannot fake this, unlike its name and website. */
const recipientOf = ({ target }: AuthorizeRequest): Markup =>
  html`<div class="note"><p>Access goes to ${placeOf(target)}.</p><p class="small">${cautions[target.kind]}</p></div>`

/** Shows why the last attempt failed. */
export const problemLine = (problem: string | undefined): Markup =>
  problem === undefined ? html`` : html`<p class="error" role="alert">${problem}</p>`

/** The fields of a form that asks for a name and a password. */
export const loginFields = (words: Words, name: string): Markup =>
  html`<label for="name">${words.name}</label>
<input id="name" name="username" value="${name}" autocomplete="username" autocapitalize="none" spellcheck="false" dir="ltr" required>
<label for="password">${words.password}</label>
<input id="password" name="password" type="password" autocomplete="current-password" dir="ltr" required>
<p class="hint"><a href="${forgotPath}">${words.forgot}</a></p>`

interface LoginPage {
  readonly status?: number
  readonly problem?: string
  readonly name?: string
  readonly headers?: ReadonlyArray<string>
}

export const login = (server: Server, request: AuthorizeRequest, browser: BrowserSession, options: LoginPage = {}): Answer =>
  page({
    title: `Log in · ${server.title}`,
    status: options.status ?? 200,
    formAction: "'self'",
    headers: [...browser.headers, ...(options.headers ?? [])],
    body: html`<h1>Log in to ${server.title}</h1>
<p>${programOf(request)} asks to use your account.</p>
${recipientOf(request)}
${problemLine(options.problem)}
<form method="post" action="${path}">${hiddenFieldsOf(request, browser)}
${loginFields(en, options.name ?? "")}
<button class="first" name="step" value="log_in">Log in</button></form>`
  })

/** Descriptions of the broad scopes. The names of narrow scopes explain themselves. */
const meanings: Readonly<Record<string, string>> = {
  "profile": "See your name and picture",
  "read": "See everything that you can see",
  "write": "Write, change and delete in your name",
  "follow": "Change whom you follow, block and mute",
  "push": "Receive your notifications",
  "admin:read": "See what moderators see",
  "admin:write": "Do what moderators may do"
}

const meaningOf = (scope: string): string => {
  const known = meanings[scope]
  if (known !== undefined) return known
  const about = scope.slice(scope.lastIndexOf(":") + 1).replaceAll("_", " ")
  return `${scope.startsWith("admin:") ? "Moderation: " : ""}${scope.includes("write:") ? "Change" : "See"} your ${about}`
}

/**
 * Returns where the form may lead. Browsers also check all redirects after the form. So we allow the program's scheme and not only its
 * host, which may redirect again.
 */
const formActionOf = ({ redirectUri, target }: AuthorizeRequest): string =>
  target.kind === "person" ? "'self'" : `'self' ${new URL(redirectUri).protocol}`

export const consent = (server: Server, request: AuthorizeRequest, browser: BrowserSession, username: string): Answer =>
  page({
    title: `Authorize ${nameOf(request)} · ${server.title}`,
    formAction: formActionOf(request),
    headers: browser.headers,
    body: html`<h1>Let ${programOf(request)} use your account?</h1>
<form method="post" action="${path}">${hiddenFieldsOf(request, browser)}
<p>You are logged in as <strong>@${username}</strong>. <button class="plain" name="step" value="log_out">Use another account</button></p></form>
${recipientOf(request)}
<p>It will be able to:</p>
<ul>${request.scopes.map((scope) => html`<li>${meaningOf(scope)} <code>${scope}</code></li>`)}</ul>
<form method="post" action="${path}">${hiddenFieldsOf(request, browser)}
<button class="first" name="step" value="allow">Authorize</button><button name="step" value="deny">Deny</button></form>`
  })

export const code = (server: Server, request: AuthorizeRequest, given: string): Answer =>
  page({
    title: `Authorization code · ${server.title}`,
    body: html`<h1>Copy this code into ${programOf(request)}</h1>
<code class="code" id="code">${given}</code>
<p>It works once, and only for a few minutes. Do not give it to anybody else.</p>`
  })

export const denied = (server: Server, request: AuthorizeRequest): Answer =>
  page({
    title: `Denied · ${server.title}`,
    body: html`<h1>Denied</h1><p>${programOf(request)} was not given access to your account. You can close this page.</p>`
  })

/** The page for a form that is too old, or that came from another site. */
export const stale = (server: Server, request: AuthorizeRequest, headers: ReadonlyArray<string>): Answer =>
  page({
    title: `Try again · ${server.title}`,
    status: 403,
    headers,
    body: html`<h1>This page is out of date</h1>
<p><a href="${addressOf(request)}">Start again</a>. If that leads back here, cookies may be switched off in this browser.</p>`
  })

/** The page for an invalid request. `back` is a link to the program that made it, if that has an address. */
export const refused = (server: Server, description: string, back?: Return): Answer =>
  page({
    title: `Error · ${server.title}`,
    status: 400,
    body: html`<h1>This request cannot be answered</h1><p class="error" role="alert">${description}</p>
<p>The app that sent you here made a mistake; it may help to start again there.</p>
${back && html`<p><a href="${back.location}">Go back</a> to ${placeOf(back.target)}.</p>`}`
  })

/** Returns the page's URL for the same request. */
export const addressOf = (request: AuthorizeRequest): string =>
  `${path}?${new URLSearchParams(Object.fromEntries(fieldsOf(request))).toString()}`
