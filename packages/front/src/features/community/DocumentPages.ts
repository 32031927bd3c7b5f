/** The pages of the privacy policy and the terms. They need no scripts, no log-in and no web app. */
import { paths, type Version } from "@rookery/domain/community/Documents"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route } from "../../http/Route.ts"
import { html, page, wantsPage } from "../pages/Html.ts"
import * as Documents from "./Documents.ts"

type Needs = Pick<Deps, "settings">

const kinds = ["privacy", "terms"] as const

const pageOf = (
  { settings }: Needs,
  request: Request,
  kind: (typeof kinds)[number],
  shown: Version | undefined
): Answer => {
  const { documents: words, language } = wordsFor(request)
  const format = new Intl.DateTimeFormat(language.code, { dateStyle: "long", timeZone: "UTC" })
  const dateOf = ({ day }: Version) => format.format(new Date(day))
  const versions = Documents.versionsOf(settings, kind)
  const links = versions.map((one) =>
    one === shown
      ? html`<li>${dateOf(one)}</li>`
      : html`<li><a href="${paths[kind]}/${one.day}">${dateOf(one)}</a></li>`
  )
  const content = shown === undefined
    ? html`<p>${words.missing}</p>`
    : html`<p>${words.from(dateOf(shown))}</p><article dir="auto">${{ markup: shown.html }}</article>`
  const others = versions.some((one) => one !== shown) ? html`<h2>${words.versions}</h2><ul>${links}</ul>` : undefined
  return page({
    title: `${words[kind]} · ${settings.title}`,
    server: settings.title,
    status: shown === undefined ? 404 : 200,
    language,
    wide: true,
    body: html`<h1>${words[kind]}</h1>${content}${others}<p><a href="/"><bdi>${settings.title}</bdi></a></p>`
  })
}

export const routes = (deps: Needs): ReadonlyArray<Route> =>
  kinds.flatMap((kind) =>
    [paths[kind], `${paths[kind]}/:date`].map((pattern) =>
      documented(
        route("GET", pattern, open, (request) => {
          const shown = Documents.find(deps.settings, kind, request.params[0])
          return shown === undefined && !wantsPage(request)
            ? Effect.fail(notFound())
            : Effect.succeed(pageOf(deps, request, kind, shown))
        }),
        { summary: kind === "terms" ? "The page of the terms" : "The page of the privacy policy", answer: Output.page }
      )
    )
  )
