/** Makes pages for browsers. They run no scripts and load nothing from other servers. */
import { createHash } from "node:crypto"
import * as Text from "../render/Text.ts"
import type { Answer } from "./Answer.ts"
import type { Request } from "./Route.ts"

/** Safe HTML. `html` escapes every value that is not `Markup`. */
export interface Markup {
  readonly markup: string
}

type Part = string | number | undefined | Markup | ReadonlyArray<Markup>

const partOf = (part: Part): string => {
  if (part === undefined) return ""
  if (typeof part === "object") return "markup" in part ? part.markup : part.map((one) => one.markup).join("")
  return Text.escape(String(part))
}

export const html = (strings: TemplateStringsArray, ...parts: ReadonlyArray<Part>): Markup => ({
  markup: strings.reduce((text, piece, i) => text + partOf(parts[i - 1]) + piece)
})

/** The colours are those of the web app (`packages/web/src/styles/tokens.css`). */
const style = `
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; --paper: light-dark(#faf8f4, #12141d); --ink: light-dark(#22202c, #e8e6ef);
  --quiet: light-dark(#67636f, #a3a0b2); --line: light-dark(#ddd8ce, #2e3142); --soft: light-dark(#f1ede5, #1b1e2a);
  --accent: light-dark(#4a3fc0, #aaa3ff); --on-accent: light-dark(#ffffff, #14121f); --danger: light-dark(#b3261e, #ff9d94); }
body { margin: 0; padding: 2.5rem 1rem; background: var(--paper); color: var(--ink); }
main { max-width: 26rem; margin: 0 auto; }
main.wide { max-width: 52rem; }
h1 { font-size: 1.5rem; line-height: 1.25; margin: 0 0 1rem; }
h2 { font-size: 1.1rem; margin-top: 2rem; }
a { color: var(--accent); text-underline-offset: .15em; }
label { display: block; margin-top: 1rem; font-weight: 600; }
label.check { display: flex; gap: .6rem; align-items: baseline; font-weight: 400; }
input, button { font: inherit; color: inherit; background: var(--soft); padding: .6rem .9rem; border: 1px solid var(--line); border-radius: 8px; box-sizing: border-box; min-height: 44px; }
input { width: 100%; margin-top: .3rem; }
input[type=checkbox] { width: auto; min-height: 0; margin: 0; accent-color: var(--accent); }
button { margin-block: 1.4rem 0; margin-inline: 0 .6rem; cursor: pointer; }
button.first { background: var(--accent); border-color: var(--accent); color: var(--on-accent); font-weight: 600; }
button.plain { background: none; border: 0; padding: 0; margin: 0; min-height: 0; text-decoration: underline; color: inherit; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
.name { font-weight: 700; overflow-wrap: anywhere; }
.hint { margin: .3rem 0 0; font-size: .875rem; color: var(--quiet); }
.note { border: 1px solid var(--line); background: var(--soft); border-radius: 8px; padding: .8rem 1rem; margin: 1rem 0; }
.note p { margin: 0; }
.note .small { font-size: .875rem; margin-top: .4rem; color: var(--quiet); }
.address { font-family: ui-monospace, monospace; overflow-wrap: anywhere; }
.error { color: var(--danger); margin: .3rem 0 0; }
.error[role=alert] { border-inline-start: 3px solid; padding: .3rem .8rem; margin: 1rem 0; }
ul { padding-inline-start: 1.2rem; }
code { overflow-wrap: anywhere; font-size: .875em; color: var(--quiet); }
.code { display: block; font-size: 1.1rem; padding: .8rem; border: 1px dashed var(--line); border-radius: 8px; user-select: all; color: inherit; }
dt { font-weight: 600; margin-top: .6rem; }
dd { margin-inline-start: 1rem; }`

const styleHash = createHash("sha256").update(style).digest("base64")

/** Whether the request comes from a browser. API clients do not name `text/html` in `Accept`. */
export const wantsPage = (request: Request): boolean => (request.headers.accept ?? "").includes("text/html")

export interface Page {
  readonly title: string
  readonly body: Markup
  readonly status?: number
  /** Where the page's forms may lead: `form-action` of the Content-Security-Policy. Nowhere unless set. */
  readonly formAction?: string
  /** `lang` and `dir` of the page. English unless set. */
  readonly language?: { readonly code: string; readonly direction: string }
  readonly wide?: boolean
  /** More headers: name, value, name, value. */
  readonly headers?: ReadonlyArray<string>
}

const english = { code: "en", direction: "ltr" }

/** Returns a whole page. Its headers forbid scripts, frames and foreign content, and hide its address from other sites. */
export const page = ({ body, formAction = "'none'", headers = [], language = english, status = 200, title, wide = false }: Page): Answer => ({
  status,
  type: "text/html; charset=utf-8",
  body: `<!doctype html><html lang="${language.code}" dir="${language.direction}"><head><meta charset="utf-8"><title>${Text.escape(title)}</title>` +
    `<meta name="viewport" content="width=device-width, initial-scale=1"><style>${style}</style></head>` +
    `<body><main${wide ? " class=\"wide\"" : ""}>${body.markup}</main></body></html>`,
  headers: [
    "content-security-policy",
    `default-src 'none'; style-src 'sha256-${styleHash}'; form-action ${formAction}; base-uri 'none'; frame-ancestors 'none'`,
    "x-frame-options",
    "DENY",
    "referrer-policy",
    "same-origin",
    ...headers
  ]
})
