/** The pages of a log-in that follow the password, or replace it. Only passkeys need a script. */
import type { Words } from "@rookery/domain/words/Words"
import type { Answer } from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { FrontSettings } from "../../Settings.ts"
import { problemLine } from "../auth/AuthorizePages.ts"
import { html, inSentence, type Markup, type Page, page } from "../pages/Html.ts"
import { explain } from "../pages/Refusals.ts"
import { conditionsOf } from "../signUp/SignUpPageRoutes.ts"
import { checkbox, field, type Problems } from "./AccountPages.ts"
import * as Paths from "./Paths.ts"

interface Server {
  readonly title: string
}

/** Why the last attempt failed. */
export interface Refusal {
  readonly status?: number
  readonly headers?: ReadonlyArray<string>
  readonly problem?: string
}

const titled = (server: Server, words: Words, { problem, ...refusal }: Refusal, { body, title, ...more }: Page) =>
  page({
    ...refusal,
    ...more,
    server: server.title,
    language: words.language,
    title: `${title} · ${server.title}`,
    formAction: "'self'",
    body: html`<h1>${title}</h1>${problemLine(problem)}${body}
<p><a href="/">${words.backTo(server.title)}</a></p>`
  })

/** Asks the browser for a passkey, and sends its answer. Browsers without passkeys or scripts never show the form. */
export const script = `const form = document.getElementById("passkey")
const failed = document.getElementById("passkey-failed")
const bytes = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0))
const text = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer)))
  .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")
const ask = async () => {
  const options = JSON.parse(form.dataset.options)
  const allowCredentials = options.allowCredentials.map((one) => ({ ...one, id: bytes(one.id) }))
  const publicKey = { ...options, allowCredentials, challenge: bytes(options.challenge) }
  const { id, type, response: signed } = await navigator.credentials.get({ publicKey })
  const names = ["authenticatorData", "clientDataJSON", "signature", "userHandle"].filter((name) => signed[name])
  const response = Object.fromEntries(names.map((name) => [name, text(signed[name])]))
  form.elements.credential.value = JSON.stringify({ id, rawId: id, type, response, clientExtensionResults: {} })
  form.submit()
}
if (window.PublicKeyCredential) {
  form.hidden = false
  document.getElementById("passkey-missing").hidden = true
  form.onsubmit = (event) => {
    event.preventDefault()
    failed.hidden = true
    ask().catch(() => failed.hidden = false)
  }
  // Some browsers want a click first.
  if (form.dataset.start) ask().catch(() => {})
}`

const passkeyForm = (words: Words, action: string, options: string, starts: boolean): Markup => {
  const texts = words.steps
  return html`<form id="passkey" method="post" action="${action}" data-options="${options}" data-start="${
    starts ? "1" : ""
  }" hidden>
<input type="hidden" name="credential">
<button class="first">${texts.usePasskey}</button>
<p class="error" id="passkey-failed" role="alert" hidden>${texts.noPasskey}</p></form>
<p class="hint" id="passkey-missing">${texts.passkeysUnsupported}</p>`
}

/** The field for a code of either kind. */
export const codeField = (words: Words, hasApp: boolean): Markup => {
  const { code, codeHint, recoveryCode, recoveryHint } = words.steps
  const [label, hint] = hasApp ? [code, codeHint] : [recoveryCode, recoveryHint]
  return field({ name: "otp", label, hint, autocomplete: "one-time-code" }, {})
}

interface SecondStep {
  readonly key: string
  readonly hasApp: boolean
  /** Undefined if the account has no passkey that works here. */
  readonly passkeyOptions: string | undefined
}

export const secondFactor = (server: Server, words: Words, step: SecondStep, refusal: Refusal = {}): Answer => {
  const { hasApp, key, passkeyOptions } = step
  const texts = words.steps
  const action = Paths.withQuery(Paths.proceed, { key })
  const passkey = passkeyOptions === undefined ? undefined : passkeyForm(words, action, passkeyOptions, false)
  return titled(server, words, refusal, {
    title: texts.secondStep,
    ...(passkey === undefined ? {} : { script }),
    body: html`${passkey}
<form method="post" action="${action}">${codeField(words, hasApp)}
<button class="${passkey === undefined ? "first" : ""}">${words.logIn}</button></form>
<p class="hint">${texts.lostAll(server.title)}</p>`
  })
}

export const passkey = (server: Server, words: Words, key: string, options: string, refusal: Refusal): Answer =>
  titled(server, words, refusal, {
    title: words.steps.withPasskey,
    script,
    body: passkeyForm(words, Paths.withQuery(Paths.passkey, { key }), options, refusal.problem === undefined)
  })

interface NewMember {
  readonly key: string
  readonly provider: string
  readonly isRequired: boolean
  readonly username: string
  readonly problems?: Problems
  readonly hasAgreed?: boolean
  /** Stand above the form, and below its field. */
  readonly intro?: Markup | undefined
  readonly more?: Markup
}

/** While single sign-on is required, the log-in page has the form for a password folded away. */
export const howToLink = ({ requiredSignOn: texts }: Words, provider: string): string =>
  texts.openFold(texts.notLinked(provider))

export const username = (server: FrontSettings, words: Words, member: NewMember, refusal: Refusal = {}): Answer => {
  const { hasAgreed = false, intro, isRequired, key, more, problems = {}, provider, username: value } = member
  const { isNew, linkInstead, withoutPassword } = words.steps
  const advice = isRequired ? howToLink(words, provider) : `${linkInstead(provider)} ${withoutPassword(words.forgot)}`
  const conditions = conditionsOf(server, words.joining)
  const { agreement } = conditions === undefined ? words : words.joining
  const input = { name: "username", label: words.username, hint: words.usernameHint, value, autocomplete: "username" }
  return titled(server, words, refusal, {
    title: words.join(server.title),
    body: html`${intro}<p>${isNew(provider)}</p>
<form method="post" action="${Paths.withQuery(Paths.ssoSignUp, { key })}">${field(input, problems)}${more}${conditions}
${checkbox("agreement", agreement, hasAgreed, true)}
${problemLine(problems["agreement"])}
<button class="first">${words.create}</button></form>
<p>${words.haveAccount} ${advice}</p>`
  })
}

/** It has a link and no form, since browsers do not let our forms lead to another site. */
export const linking = (server: Server, words: Words, provider: string, username: string, url: string): Answer => {
  const { link, linkMeaning } = words.requiredSignOn
  return titled(
    server,
    words,
    {},
    {
      title: link(provider),
      body: html`<p>${
        inSentence((name) => linkMeaning(provider, name), html`<bdi><strong>@${username}</strong></bdi>`)
      }</p>
<p><a class="way" href="${url}">${words.steps.withProvider(provider)}</a></p>`
    }
  )
}

/** A log-in that cannot go on. `again` is the path that begins it anew. */
export const stopped = (server: Server, words: Words, status: number, problem: string, again?: string): Answer =>
  titled(
    server,
    words,
    { status, problem },
    {
      title: words.steps.stopped,
      body: again === undefined ? html`` : html`<p><a class="way" href="${again}">${words.steps.tryAgain}</a></p>`
    }
  )

export const failed = (server: Server, words: Words, error: ApiError): Answer => {
  const { retryAfter, status } = error
  const headers = retryAfter === undefined ? [] : ["retry-after", String(retryAfter)]
  return titled(
    server,
    words,
    { status, headers, problem: explain(words, error) },
    { title: words.steps.stopped, body: html`` }
  )
}

export const expired = (server: Server, words: Words): Answer => stopped(server, words, 410, words.steps.expired)
