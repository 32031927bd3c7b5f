/** The links of a log-in page to the ways that need no password. */
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { Watched } from "../../cache/WatchedTables.ts"
import type { Deps } from "../../Deps.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import type { Request } from "../../http/Route.ts"
import type { Ways } from "../auth/AuthorizePages.ts"
import { html, type Markup } from "../pages/Html.ts"
import * as Passkeys from "./factors/Passkeys.ts"
import * as Paths from "./Paths.ts"
import * as Requirement from "./sso/Requirement.ts"

export interface Needs extends Pick<Deps, "settings"> {
  readonly ssoProvider: Watched<Provider | undefined>
}

/** `to` is the path that opens after the log-in. A required provider comes first, and the rest is folded away. */
export const links = (deps: Needs, request: Request, to: string): Ways => (form) => {
  const { requiredSignOn, steps } = wordsFor(request)
  const link = (path: string, text: string): Markup =>
    html`<p><a class="way" href="${Paths.withQuery(path, { to })}">${text}</a></p>`
  const provider = deps.ssoProvider.current()
  const sso = provider && link(Paths.sso, steps.withProvider(provider.name))
  const passkey = Passkeys.areOffered(deps.settings, request) ? link(Paths.passkey, steps.withPasskey) : undefined
  const required = Requirement.providerOf(deps)
  if (required === undefined) return html`${form}${sso}${passkey}`
  return html`${sso}<details${request.method === "POST" ? html` open` : undefined}>
<summary>${requiredSignOn.notLinked(required.name)}</summary>
<p class="hint">${requiredSignOn.onceMore}</p>${form}${passkey}</details>`
}

/** The link of the sign-up page to single sign-on. It takes the invitation along. */
export const toSignUp = (
  { ssoProvider }: Needs,
  request: Request,
  to: string,
  inviteCode: string
): Markup | undefined => {
  const provider = ssoProvider.current()
  const text = provider && wordsFor(request).steps.withProvider(provider.name)
  return provider && html`<p><a class="way" href="${Paths.ssoStart(to, inviteCode)}">${text}</a></p>`
}
