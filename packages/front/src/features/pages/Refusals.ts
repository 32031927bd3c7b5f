/** Says in the reader's language why a page or a form was refused, and how long to wait. */
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import type { Words } from "@rookery/domain/words/Words"
import type { IncomingMessage } from "node:http"
import { Unreachable } from "../../datacenters/Unreachable.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, linkRequired, noAccess, ssoRequired, staffOnly } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Output from "../../http/Output.ts"
import type { Route } from "../../http/Route.ts"
import type { FrontSettings } from "../../Settings.ts"
import { problemLine } from "../auth/AuthorizePages.ts"
import { acceptsPage, html, page } from "./Html.ts"

/** Rounds up, since whoever comes back early is refused again. */
const timeOf = ({ language }: Words, seconds: number): string => {
  const format = new Intl.RelativeTimeFormat(language.code)
  if (seconds < 60) return format.format(seconds, "second")
  return seconds <= 7_200
    ? format.format(Math.ceil(seconds / 60), "minute")
    : format.format(Math.ceil(seconds / 3_600), "hour")
}

/** Adds the time to wait, if the error has one. */
export const withWait = (words: Words, problem: string, { retryAfter }: ApiError): string =>
  retryAfter === undefined ? problem : `${problem} ${words.refusals.retry(timeOf(words, retryAfter))}`

/** For any error that the page has no better words for. */
export const explain = (words: Words, error: ApiError): string => {
  const texts = words.refusals
  if (error instanceof Unreachable) return words.unreachable[error.outcome]
  if (error === noAccess) return texts.noAccess
  if (error === staffOnly) return texts.staffOnly
  if (error === ssoRequired) return words.requiredSignOn.refused
  if (error === linkRequired) return words.requiredSignOn.linkFirst
  if (error.status === 429) return withWait(words, texts.tooMany, error)
  if (error.status === 503) return withWait(words, texts.busy, error)
  if (error.status === 413) return texts.tooLarge
  return [400, 408, 415].includes(error.status) ? texts.damaged : words.failed(error.error)
}

/** The pages of the web app have no description. Some programs accept HTML from the API too, but must get JSON. */
const isPage = ({ doc, rateClass }: Route): boolean =>
  doc === undefined ? rateClass === "read" : Array.isArray(doc.answer) && doc.answer.includes(Output.page[0])

/** A limit that the operator has set also counts people whom the staff has invited. */
export const invitationsPass = ({ rateLimits = RequestLimits.defaults }: Pick<FrontSettings, "rateLimits">): boolean =>
  RequestLimits.isDefault(rateLimits, "sign-up") && RequestLimits.isDefault(rateLimits, "log-in")

/** Returns the page that a browser gets for an error that no route has explained, such as that of a rate limit. */
export const pageFor =
  (server: Pick<FrontSettings, "rateLimits" | "title">) =>
  ({ headers, method, url }: IncomingMessage, error: ApiError, route?: Route): Answer | undefined => {
    const isForPeople = error instanceof Unreachable || (route !== undefined && isPage(route))
    if (!isForPeople || !acceptsPage(headers.accept) || error.status < 400) return undefined
    const words = wordsFor({ headers })
    const { close, retryAfter, status } = error
    const hint = method === "POST" && retryAfter !== undefined ? html`<p>${words.refusals.reload}</p>` : undefined
    const isSignUpLimit = status === 429 && route?.rateClass === "sign-up" && url !== route.rateException?.url
    const advice = isSignUpLimit && invitationsPass(server)
      ? html`<p>${words.refusals.invitationPasses}</p>`
      : undefined
    return page({
      server: server.title,
      language: words.language,
      title: `${words.steps.stopped} · ${server.title}`,
      status,
      headers: [
        ...retryAfter === undefined ? [] : ["retry-after", String(retryAfter)],
        ...close === true ? ["connection", "close"] : [],
        ...error.headers ?? []
      ],
      body: html`<h1>${words.steps.stopped}</h1>${problemLine(explain(words, error))}${hint}${advice}
<p><a href="/">${words.backTo(server.title)}</a></p>`
    })
  }
