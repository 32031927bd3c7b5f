/** Phone apps link to pages of Mastodon's website. These routes lead to our pages with the same purpose. */
import { paths } from "@rookery/domain/community/Documents"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Route, route } from "../../http/Route.ts"
import { goTo } from "../auth/AuthorizeRoutes.ts"
import * as Documents from "../community/Documents.ts"

const redirect = (pattern: string, purpose: string, target: () => string): Route =>
  documented(route("GET", pattern, open, () => Effect.succeed(goTo(target()))), {
    summary: `Mastodon's address of ${purpose}`,
    answer: Output.page
  })

export const routes = ({ settings }: Pick<Deps, "settings">, hasWebApp: boolean): ReadonlyArray<Route> => {
  const inWebApp = (path: string, otherwise = "/") => () => hasWebApp ? path : otherwise
  return [
    redirect("/auth/edit", "the account's settings", inWebApp("/settings/account")),
    redirect("/settings/delete", "the page that deletes an account", inWebApp("/settings/account")),
    redirect("/auth/password/new", "the page for a forgotten password", () => "/forgot-password"),
    // The login of an unconfirmed account ends at the form that sends the mail again.
    redirect("/auth/confirmation/new", "the page that resends a confirmation", inWebApp("/log-in")),
    redirect("/disputes/strikes/:id", "a sanction and its appeal", inWebApp("/settings/sanctions", statusPath)),
    // Apps use this address for both documents.
    redirect("/terms", "the terms, or else the privacy policy", () => {
      const { privacy, terms } = Documents.urlsOf(settings)
      if (terms !== null) return paths.terms
      return privacy === null ? inWebApp(paths.about)() : paths.privacy
    })
  ]
}
