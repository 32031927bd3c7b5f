/** Pages to log in to the web app and to sign up. They work without scripts. */
import type { Words } from "@rookery/domain/words/Words"
import type { Answer } from "../../http/Answer.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as AuthorizePages from "../auth/AuthorizePages.ts"
import { html, type Markup, page } from "../pages/Html.ts"
import { type BrowserSession, csrfField, csrfToken } from "./BrowserSession.ts"
import * as PasswordRules from "./passwords/PasswordRules.ts"

interface Server extends Pick<FrontSettings, "demoLogins"> {
  readonly title: string
  readonly registrationsOpen: boolean
}

export const logInPath = "/log-in"
export const signUpPath = "/sign-up"

interface FormPage {
  readonly status?: number
  /** Path of the app to open afterwards. */
  readonly next: string
  readonly headers?: ReadonlyArray<string>
}

const formFields = (browser: BrowserSession, next: string): Markup =>
  html`${AuthorizePages.hidden(csrfField, csrfToken(browser))}${AuthorizePages.hidden("next", next)}`

/** The address of the log-in or sign-up page, which opens `next` afterwards. */
export const linkTo = (path: string, next: string): string =>
  next === "/" ? path : `${path}?${new URLSearchParams({ next }).toString()}`

/** The demo's start page cannot hold a form's token, so its buttons name a form of this page in their fragment. */
const sendNamedForm = "document.forms.namedItem(location.hash.slice(1))?.submit()"

const demoStarts = { member: "/", owner: "/admin/cluster" }

/** Ordinary login forms, filled in. */
const demoForms = (
  { demoLogins }: Server,
  { demo }: Words,
  browser: BrowserSession,
  next: string
): Markup | undefined => {
  if (demoLogins === undefined) return undefined
  const form = (role: keyof typeof demoLogins) =>
    html`<form method="post" action="${logInPath}" class="demo" id="${role}">${
      formFields(browser, next === "/" ? demoStarts[role] : next)
    }${Object.entries(demoLogins[role]).map(([name, value]) => AuthorizePages.hidden(name, value))}<button class="${
      role === "member" ? "first" : ""
    }">${demo[role]}</button></form>`
  return html`<p>${demo.sample}</p>${form("member")}${form("owner")}`
}

export const logIn = (
  server: Server,
  words: Words,
  browser: BrowserSession,
  options: FormPage & { readonly problem?: string; readonly name?: string; readonly ways: AuthorizePages.Ways }
): Answer =>
  page({
    server: server.title,
    language: words.language,
    title: `${words.logIn} · ${server.title}`,
    status: options.status ?? 200,
    formAction: "'self'",
    headers: [...browser.headers, ...(options.headers ?? [])],
    ...server.demoLogins && { script: sendNamedForm },
    body: html`<h1>${words.logInTo(server.title)}</h1>
${AuthorizePages.problemLine(options.problem)}${demoForms(server, words, browser, options.next)}
${
  options.ways(html`<form method="post" action="${logInPath}">${formFields(browser, options.next)}
${AuthorizePages.loginFields(words, options.name ?? "")}
<button class="${server.demoLogins === undefined ? "first" : ""}">${words.logIn}</button></form>`)
}
${
  server.registrationsOpen
    ? html`<p>${words.newHere} <a href="${linkTo(signUpPath, options.next)}">${words.signUp}</a></p>`
    : html``
}
<p><a href="/">${words.backTo(server.title)}</a></p>`
  })

/** Problems by field: `username`, `email`, `password`, `agreement`. */
export type Problems = Readonly<Record<string, string>>

interface Field {
  readonly name: string
  readonly label: string
  readonly hint?: string
  readonly value?: string
  readonly type?: string
  readonly autocomplete: string
}

export const field = (
  { autocomplete, hint, label, name, type = "text", value = "" }: Field,
  problems: Problems
): Markup => {
  const problem = problems[name]
  const about = [hint === undefined ? "" : `${name}-hint`, problem === undefined ? "" : `${name}-problem`].filter((
    id
  ) => id !== "").join(" ")
  return html`<label for="${name}">${label}</label>
<input id="${name}" name="${name}" type="${type}" dir="ltr" value="${value}" autocomplete="${autocomplete}" autocapitalize="none" spellcheck="false" required aria-describedby="${about}">
${hint === undefined ? html`` : html`<p class="hint" id="${name}-hint">${hint}</p>`}
${problem === undefined ? html`` : html`<p class="error" id="${name}-problem">${problem}</p>`}`
}

export const checkbox = (name: string, label: Markup | string, isChecked: boolean, isRequired = false): Markup =>
  html`<label class="check"><input name="${name}" type="checkbox" value="1"${isRequired ? " required" : ""}${
    isChecked ? " checked" : ""
  }> <span>${label}</span></label>`

export interface SignUpPage extends FormPage {
  /** Stand above the form, and above its checkbox. */
  readonly intro?: Markup
  readonly more?: Markup
  /** Why nobody can sign up at the moment, or another problem that belongs to no field. */
  readonly problem?: string
  readonly problems?: Problems
  readonly username?: string
  readonly email?: string
  /** Only for the browser that has just sent it. No cache keeps the page. */
  readonly password?: string
  readonly hasAgreed?: boolean
  /** Where the form is sent, if not to the page itself. */
  readonly action?: string | undefined
  /** Other ways to sign up, below the form. */
  readonly ways?: Markup | undefined
  /** The name of the provider, if it is the only way. The page then has no form. */
  readonly requiredProvider?: string | undefined
}

export const signUp = (
  server: Server,
  words: Words,
  browser: BrowserSession,
  {
    action = signUpPath,
    email = "",
    hasAgreed = false,
    headers = [],
    intro,
    more,
    next,
    password = "",
    problem,
    problems = {},
    requiredProvider,
    status = 200,
    username = "",
    ways
  }: SignUpPage
): Answer => {
  const form = html`<form method="post" action="${action}">${formFields(browser, next)}
${
  field({
    name: "username",
    label: words.username,
    hint: words.usernameHint,
    value: username,
    autocomplete: "username"
  }, problems)
}
${field({ name: "email", label: words.email, value: email, type: "email", autocomplete: "email" }, problems)}
${
  field({
    name: "password",
    label: words.password,
    hint: words.passwordHint(PasswordRules.lengthMin),
    value: password,
    type: "password",
    autocomplete: "new-password"
  }, problems)
}
${more}
${checkbox("agreement", words.agreement, hasAgreed, true)}
${
  problems["agreement"] ===
    undefined
    ? html``
    : html`<p class="error">${problems["agreement"]}</p>`
}
<button class="first">${words.create}</button></form>`
  return page({
    server: server.title,
    language: words.language,
    title: `${words.signUp} · ${server.title}`,
    status,
    formAction: "'self'",
    headers: [...browser.headers, ...headers],
    body: html`<h1>${words.join(server.title)}</h1>${intro}
${AuthorizePages.problemLine(problem)}
${requiredProvider === undefined ? form : html`<p>${words.requiredSignOn.signUp(requiredProvider)}</p>`}${ways}
<p>${words.haveAccount} <a href="${linkTo(logInPath, next)}">${words.logIn}</a></p>
<p><a href="/">${words.backTo(server.title)}</a></p>`
  })
}

export const signUpClosed = (server: Server, words: Words): Answer =>
  page({
    server: server.title,
    language: words.language,
    title: `${words.signUp} · ${server.title}`,
    status: 403,
    body: html`<h1>${words.closed(server.title)}</h1>
<p>${words.closedHint}</p><p><a href="/">${words.backTo(server.title)}</a></p>`
  })
