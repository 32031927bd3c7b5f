/** The part of the status page with which suspended and frozen people download their data and delete their account. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import type { Words } from "@rookery/domain/words/Words"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Watched } from "../../../cache/WatchedTables.ts"
import type { Deps } from "../../../Deps.ts"
import type { ApiError } from "../../../http/Errors.ts"
import type { Request } from "../../../http/Route.ts"
import * as OwnRemoval from "../../accounts/OwnRemoval.ts"
import { forgotPath } from "../../auth/AuthorizePages.ts"
import { problemOf } from "../../auth/AuthorizeRoutes.ts"
import type { BrowserSession } from "../../logIn/BrowserSession.ts"
import * as Confirmation from "../../logIn/passwords/Confirmation.ts"
import * as Paths from "../../logIn/Paths.ts"
import * as Steps from "../../logIn/Steps.ts"
import { html, type Markup } from "../../pages/Html.ts"

export type Needs = Confirmation.Needs & OwnRemoval.Needs & Pick<Deps, "settings"> & {
  readonly ssoProvider: Watched<Provider | undefined>
}

/** The fields and the button that delete the account, or the link to what must come first. */
const proofPart = (deps: Needs, words: Words, browser: BrowserSession, username: string) =>
  Effect.gen(function*() {
    const texts = words.leaving
    const button = html`<button name="step" value="delete">${texts.confirm}</button>`
    const found = yield* deps.accounts.credentials(username)
    if (found === undefined || !(yield* Confirmation.isByProvider(deps, found))) {
      return html`<label for="password">${words.password}</label>
<input id="password" name="password" type="password" autocomplete="current-password" dir="ltr" required>${button}`
    }
    if (yield* Steps.findForToken(deps.oauth, "confirmed", Steps.holderOf(browser))) return button
    const provider = deps.ssoProvider.current()
    const methods = yield* deps.oauth.methods(found.id)
    return provider !== undefined && methods.some(({ kind, name }) => kind === "sso" && name === provider.issuer)
      ? html`<p>${texts.unconfirmed}</p><p><a class="way" href="${
        Paths.withQuery(Paths.ssoConfirm, { to: statusPath })
      }">${texts.confirmWith(provider.name)}</a></p>`
      : html`<p>${texts.needsPassword} <a href="${forgotPath}">${words.forgot}</a></p>`
  })

/** `form` makes a form of the page. */
export const part = (
  deps: Needs,
  words: Words,
  browser: BrowserSession,
  username: string,
  form: (fields: Markup) => Markup
): Effect.Effect<Markup, StoreError> =>
  Effect.map(proofPart(deps, words, browser, username), (proof) => {
    const texts = words.leaving
    return html`<section><h2>${texts.data}</h2>${
      form(html`<button name="step" value="download">${texts.download}</button>`)
    }</section>
<section><h2>${texts.remove}</h2><p>${texts.meaning}</p>${form(proof)}</section>`
  })

export const remove = (
  deps: Needs,
  request: Request,
  browser: BrowserSession,
  account: AccountId,
  password: string
): Effect.Effect<void, ApiError | StoreError> =>
  Effect.flatMap(
    Confirmation.confirmAs(
      deps,
      request,
      account,
      { hash: Steps.holderOf(browser), device: browser.device },
      password,
      "deletion"
    ),
    (found) => OwnRemoval.remove(deps, found)
  )

/** Explains why `remove` has failed. */
export const problemOfRemoval = (words: Words, error: ApiError): string => {
  if (error === Confirmation.unconfirmed) return words.leaving.unconfirmed
  return error.status === 422 ? words.leaving.wrongPassword : problemOf(words, error)
}
