/** One-click unsubscribe (RFC 8058). Virus scanners open the links of mails, so only a POST changes something. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as MailChoices from "@rookery/domain/mail/MailChoices"
import { wordsIn } from "@rookery/domain/words/Words"
import type { ActivityMailStore } from "@rookery/store/mail/ActivityMailStore"
import { Effect } from "effect"
import { wordsFor } from "../../../http/input/AcceptLanguage.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { documented, open, type Request, type Route, route } from "../../../http/Route.ts"
import { optionsOf } from "../../../Settings.ts"
import { html, type Markup, page } from "../../pages/Html.ts"
import * as UnsubscribeLink from "./UnsubscribeLink.ts"

interface Needs extends UnsubscribeLink.Needs {
  readonly activityMails: ActivityMailStore["Service"]
}

const read = Input.tokens("account", "list", "key")

/** Undefined unless we made the link, and its account still exists. */
const linkOf = Effect.fnUntraced(function*(needs: Needs, request: Request) {
  const { account, key, ...given } = read(request.fields)
  const id = Snowflake.parse(account)
  const list = MailChoices.lists.find((one) => one === given.list)
  if (!id || list === undefined || !(yield* UnsubscribeLink.isValid(needs, id, list, key))) return undefined
  const member = yield* needs.activityMails.recipient(AccountId.make(id), optionsOf(needs.settings))
  return member && { member, list }
})

const answer = (needs: Needs, request: Request) =>
  Effect.gen(function*() {
    const link = yield* linkOf(needs, request)
    const { activityMail: texts, language } = link === undefined ? wordsFor(request) : wordsIn(link.member.language)
    const shown = (title: string, body: Markup, status = 200) => ({
      ...page({
        title,
        body: html`<h1>${title}</h1>${body}<p><a href="${UnsubscribeLink.settingsPath}">${texts.settings}</a></p>`,
        server: needs.settings.title,
        formAction: "'self'",
        language,
        status
      }),
      cache: "no-store"
    })
    if (link === undefined) return shown(texts.badLink, html`<p>${texts.badLinkHint}</p>`, 404)
    const { list, member } = link
    const name = `@${member.username}`
    if (request.method !== "POST") {
      const form = html`<form method="post"><button>${texts.unsubscribe}</button></form>`
      return shown(texts.unsubscribe, html`<p>${texts.confirm[list](name)}</p>${form}`)
    }
    yield* needs.activityMails.choose(member.id, MailChoices.without[list])
    return shown(texts.unsubscribed, html`<p>${texts.ended[list](name)}</p>`)
  })

export const routes = (needs: Needs): ReadonlyArray<Route> =>
  (["GET", "POST"] as const).map((method) =>
    documented(route(method, UnsubscribeLink.path, open, (request) => answer(needs, request)), {
      summary: method === "GET"
        ? "The page of a mail's link to unsubscribe"
        : "Unsubscribe from mails with one click (RFC 8058)",
      input: read,
      answer: Output.page
    })
  )
