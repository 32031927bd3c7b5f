/** Makes pages for browsers. They load nothing from other servers. Only passkeys and the API's reference need a script. */
import { createHash } from "node:crypto"
import type { Answer } from "../../http/Answer.ts"
import type { Request } from "../../http/Route.ts"
import { stylePath } from "../community/Theme.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import { logo, style } from "./PageStyle.ts"

/** Safe HTML. `html` escapes every value that is not `Markup`. */
export interface Markup {
  readonly markup: string
}

type Part = string | number | undefined | Markup | ReadonlyArray<Markup>

const partOf = (part: Part): string => {
  if (part === undefined) return ""
  if (typeof part === "object") return "markup" in part ? part.markup : part.map((one) => one.markup).join("")
  return TextHtml.escape(String(part))
}

export const html = (strings: TemplateStringsArray, ...parts: ReadonlyArray<Part>): Markup => ({
  markup: strings.reduce((text, piece, i) => text + partOf(parts[i - 1]) + piece)
})

/** Puts markup into a translated sentence, at the place where its language wants it. */
export const inSentence = (sentence: (part: string) => string, part: Markup): Markup => ({
  markup: sentence("\0").split("\0").map(TextHtml.escape).join(part.markup)
})

const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`

const styleHash = hashOf(style)

/** Whether a request comes from a browser. API clients do not name `text/html` in `Accept`. */
export const acceptsPage = (accept: string | undefined): boolean => accept?.includes("text/html") === true

export const wantsPage = (request: Request): boolean => acceptsPage(request.headers.accept)

export interface Page {
  readonly title: string
  readonly body: Markup
  /** The name of the server. It stands beside the logo. */
  readonly server?: string
  readonly status?: number
  /** Where the page's forms may lead: `form-action` of the Content-Security-Policy. Nowhere unless set. */
  readonly formAction?: string
  /** `lang` and `dir` of the page. English unless set. */
  readonly language?: { readonly code: string; readonly direction: string }
  readonly wide?: boolean
  /** A constant. No other script can run. */
  readonly script?: string
  /** Whether the script may send requests to this server. */
  readonly mayFetch?: boolean
  /** Rules besides those of all pages. */
  readonly moreStyle?: string
  /** More headers: name, value, name, value. */
  readonly headers?: ReadonlyArray<string>
}

const english = { code: "en", direction: "ltr" }

/**
 * Returns a whole page. Its headers forbid other scripts, frames and foreign content, and hide its address from other
 * sites.
 */
export const page = (
  {
    body,
    formAction = "'none'",
    headers = [],
    language = english,
    mayFetch = false,
    moreStyle,
    script,
    server = "",
    status = 200,
    title,
    wide = false
  }: Page
): Answer => ({
  status,
  type: "text/html; charset=utf-8",
  body:
    `<!doctype html><html lang="${language.code}" dir="${language.direction}"><head><meta charset="utf-8"><title>${
      TextHtml.escape(title)
    }</title>` +
    `<meta name="viewport" content="width=device-width, initial-scale=1"><style>${style}</style>` +
    `${
      moreStyle === undefined ? "" : `<style>${moreStyle}</style>`
    }<link rel="stylesheet" href="${stylePath}"></head>` +
    `<body><header>${logo}<bdi>${TextHtml.escape(server)}</bdi></header>` +
    `<main${wide ? ' class="wide"' : ""}>${body.markup}</main>` +
    `${script === undefined ? "" : `<script type="module">${script}</script>`}</body></html>`,
  headers: [
    "content-security-policy",
    `default-src 'none'; style-src ${styleHash}${moreStyle === undefined ? "" : ` ${hashOf(moreStyle)}`} 'self'; ` +
    `img-src 'self'; font-src 'self'; form-action ${formAction}; ` +
    (script === undefined ? "" : `script-src ${hashOf(script)}; `) +
    (mayFetch ? "connect-src 'self'; " : "") +
    "base-uri 'none'; frame-ancestors 'none'",
    "x-frame-options",
    "DENY",
    "referrer-policy",
    "same-origin",
    ...headers
  ]
})
