/** The links of a log-in page to the ways that need no password. */
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { Watched } from "../../cache/WatchedTables.ts"
import type { Deps } from "../../Deps.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import type { Request } from "../../http/Route.ts"
import { html, type Markup } from "../pages/Html.ts"
import * as Passkeys from "./factors/Passkeys.ts"
import * as Paths from "./Paths.ts"

export interface Needs extends Pick<Deps, "settings"> {
  readonly ssoProvider?: Watched<Provider | undefined>
}

/** `to` is the path that opens after the log-in. */
export const links = ({ settings, ssoProvider }: Needs, request: Request, to: string): Markup => {
  const texts = wordsFor(request).steps
  const provider = ssoProvider?.current()
  const link = (path: string, text: string): Markup =>
    html`<p><a class="way" href="${Paths.withQuery(path, { to })}">${text}</a></p>`
  return html`${provider && link(Paths.sso, texts.withProvider(provider.name))}${
    Passkeys.areOffered(settings, request) ? link(Paths.passkey, texts.withPasskey) : undefined
  }`
}

/** The link of the sign-up page to single sign-on. It takes the invitation along. */
export const toSignUp = (
  { ssoProvider }: Needs,
  request: Request,
  to: string,
  inviteCode: string
): Markup | undefined => {
  const provider = ssoProvider?.current()
  const text = provider && wordsFor(request).steps.withProvider(provider.name)
  return provider && html`<p><a class="way" href="${Paths.ssoStart(to, inviteCode)}">${text}</a></p>`
}
