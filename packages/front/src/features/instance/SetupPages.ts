/** The pages of a set-up link. They work without scripts. */
import { type InstanceSettings, lengthMax, type Name } from "@rookery/domain/instance/InstanceSettings"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { Words } from "@rookery/domain/words/Words"
import type { Answer } from "../../http/Answer.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as AuthorizePages from "../auth/AuthorizePages.ts"
import { field, type Problems } from "../logIn/AccountPages.ts"
import * as PasswordRules from "../logIn/passwords/PasswordRules.ts"
import { codeField } from "../logIn/StepPages.ts"
import { html, type Markup, page } from "../pages/Html.ts"
import { fieldNames } from "./SettingsInput.ts"
import { path } from "./SetupLink.ts"

/** Who may read the server. */
export const readers = ["members", "everybody"] as const

export interface Form {
  /** The secret of the link. */
  readonly key: string
  /** Whether an existing account becomes the owner. */
  readonly hasAccount: boolean
  readonly username: string
  readonly email: string
  /** Of a new account. Only for the browser that has just sent it. */
  readonly password: string
  /** Who may join, and what can be chosen. */
  readonly mode: SignUp.Mode
  readonly modes: ReadonlyArray<SignUp.Mode>
  readonly readers: (typeof readers)[number]
}

/** Why the form is shown again. */
export interface Refusal {
  readonly status?: number
  readonly headers?: ReadonlyArray<string>
  /** A problem that belongs to no field. */
  readonly problem?: string
  readonly problems?: Problems
  /** Whether the account has a second factor. */
  readonly needsCode?: boolean
}

const titled = (
  settings: FrontSettings,
  words: Words,
  title: string,
  body: Markup,
  refusal: Refusal = {},
  script?: string
): Answer =>
  page({
    ...script !== undefined && { script },
    server: settings.title,
    language: words.language,
    title: `${title} · ${settings.title}`,
    status: refusal.status ?? 200,
    formAction: "'self'",
    headers: refusal.headers ?? [],
    body: html`<h1>${title}</h1>${body}`
  })

const settingField = (settings: FrontSettings, words: Words, name: Name, value: string, problems: Problems): Markup => {
  const texts = words.setup
  const id = fieldNames[name]
  const variable = settings.fixedBy?.[name]
  const problem = problems[id]
  const kind = name === "contactEmail" ? html`type="email" dir="ltr"` : html`dir="auto"`
  return html`<label for="${id}">${texts.labels[name]}</label>
<input id="${id}" name="${id}" ${kind} value="${value}" maxlength="${lengthMax[name]}" autocomplete="off"
  ${variable === undefined ? "required" : "disabled"} aria-describedby="${id}-hint${problem && ` ${id}-problem`}">
<p class="hint" id="${id}-hint">${variable === undefined ? texts.hints[name] : texts.fixed(variable)}</p>
${problem && html`<p class="error" id="${id}-problem">${problem}</p>`}`
}

const accountFields = (
  words: Words,
  { email, hasAccount, key, password, username }: Form,
  problems: Problems
): Markup => {
  const texts = words.setup
  const address = `${path}?${new URLSearchParams({ key }).toString()}`
  if (hasAccount) {
    return html`<p><a href="${address}">${texts.createAccount}</a></p>
${AuthorizePages.hidden("account", "existing")}${AuthorizePages.loginFields(words, username)}`
  }
  const passwordHint = words.passwordHint(PasswordRules.lengthMin)
  const fields = [
    { name: "username", label: words.username, hint: words.usernameHint, value: username, autocomplete: "username" },
    { name: "email", label: words.email, value: email, type: "email", autocomplete: "email" },
    {
      name: "password",
      label: words.password,
      hint: passwordHint,
      value: password,
      type: "password",
      autocomplete: "new-password"
    }
  ]
  return html`<p><a href="${address}&amp;account=existing">${texts.useAccount}</a></p>
${fields.map((one) => field(one, problems))}`
}

const radio = (name: string, value: string, state: string, label: string, hint: string): Markup =>
  html`<label class="check"><input type="radio" name="${name}" value="${value}"${state}> <span>${label}<span class="hint">${hint}</span></span></label>`

const modeField = ({ signUpModes: texts }: Words, { mode, modes }: Form): Markup => {
  const choices = SignUp.modes.map((one) =>
    radio(
      "sign_up",
      one,
      one === mode ? " checked" : modes.includes(one) ? "" : " disabled",
      texts.names[one],
      texts.hints[one]
    )
  )
  const note = modes.length < SignUp.modes.length ? html`<p class="hint">${texts.limited}</p>` : undefined
  return html`<fieldset><legend>${texts.question}</legend>${choices}${note}</fieldset>`
}

const readersField = ({ readers: texts }: Words, form: Form): Markup =>
  html`<fieldset><legend>${texts.question}</legend>${
    readers.map((one) =>
      radio("readers", one, one === form.readers ? " checked" : "", texts.names[one], texts.hints[one])
    )
  }</fieldset>`

/** Suggests members only as soon as the owner restricts who may join, unless they have answered who may read. */
const suggestReaders = `let isAnswered = false
document.forms[0].onclick = ({ target: { form, name, value } }) => {
  isAnswered ||= name === "readers"
  if (name === "sign_up" && value !== "open" && !isAnswered) form.elements.readers.value = "members"
}`

/** `typed` has the settings of the last attempt. */
export const form = (
  settings: FrontSettings,
  words: Words,
  values: Form,
  typed: Partial<InstanceSettings> = {},
  refusal: Refusal = {}
): Answer => {
  const texts = words.setup
  const { problems = {} } = refusal
  const setting = (name: Name) => settingField(settings, words, name, typed[name] ?? settings[name], problems)
  return titled(
    settings,
    words,
    texts.title,
    html`<p>${texts.intro}</p>
${AuthorizePages.problemLine(refusal.problem)}
<form method="post" action="${path}">${AuthorizePages.hidden("key", values.key)}
<h2>${texts.account}</h2>
${accountFields(words, values, problems)}${refusal.needsCode === true ? codeField(words, true) : undefined}
<h2>${texts.server}</h2>
${setting("title")}${setting("description")}${setting("contactEmail")}
${settings.isBackendOnly === true ? undefined : [modeField(words, values), readersField(words, values)]}
<button class="first">${texts.finish}</button></form>`,
    refusal,
    suggestReaders
  )
}

/** The same page for every wrong key, so that it does not tell whether the server has an owner. */
export const expired = (settings: FrontSettings, words: Words): Answer =>
  titled(
    settings,
    words,
    words.expired,
    html`<p>${words.setup.expiredHint}</p>
<p><a href="/">${words.backTo(settings.title)}</a></p>`,
    { status: 410 }
  )

/** For a server without the web app. */
export const done = (settings: FrontSettings, words: Words): Answer =>
  titled(
    settings,
    words,
    words.setup.done,
    html`<p>${words.setup.doneHint}</p>
<code class="code">${settings.publicUrl}</code>`
  )
