/** The pages of the privacy policy and the terms. They need no scripts, no log-in and no web app. */
import { paths, type Version } from "@rookery/domain/community/Documents"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import { open, type Request, type Route, route } from "../../http/Route.ts"
import { wordsFor } from "../auth/words/Words.ts"
import { html, page, wantsPage } from "../pages/Html.ts"
import * as Documents from "./Documents.ts"

type Needs = Pick<Deps, "settings">

const kinds = ["privacy", "terms"] as const

const en = {
  privacy: "Privacy policy",
  terms: "Terms of service",
  from: (date: string) => `Effective from ${date}`,
  versions: "All versions",
  missing: "This server has not published such a document."
}

const languages: Readonly<Record<string, typeof en>> = {
  en,
  de: {
    privacy: "Datenschutzerklärung",
    terms: "Nutzungsbedingungen",
    from: (date) => `Gültig ab ${date}`,
    versions: "Alle Fassungen",
    missing: "Dieser Server hat kein solches Dokument veröffentlicht."
  },
  es: {
    privacy: "Política de privacidad",
    terms: "Condiciones del servicio",
    from: (date) => `En vigor desde el ${date}`,
    versions: "Todas las versiones",
    missing: "Este servidor no ha publicado ese documento."
  },
  ar: {
    privacy: "سياسة الخصوصية",
    terms: "شروط الخدمة",
    from: (date) => `سارية اعتبارًا من ${date}`,
    versions: "كل الإصدارات",
    missing: "لم ينشر هذا الخادم مستندًا كهذا."
  },
  ja: {
    privacy: "プライバシーポリシー",
    terms: "利用規約",
    from: (date) => `${date}から適用`,
    versions: "すべての版",
    missing: "このサーバーはその文書を公開していません。"
  },
  zh: {
    privacy: "隐私政策",
    terms: "服务条款",
    from: (date) => `自${date}起生效`,
    versions: "所有版本",
    missing: "这个服务器没有发布这样的文档。"
  }
}

const pageOf = (
  { settings }: Needs,
  request: Request,
  kind: (typeof kinds)[number],
  shown: Version | undefined
): Answer => {
  const { language } = wordsFor(request)
  const words = languages[language.code.split("-")[0]!] ?? en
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
      route("GET", pattern, open, (request) => {
        const shown = Documents.find(deps.settings, kind, request.params[0])
        return shown === undefined && !wantsPage(request)
          ? Effect.fail(notFound())
          : Effect.succeed(pageOf(deps, request, kind, shown))
      })
    )
  )
