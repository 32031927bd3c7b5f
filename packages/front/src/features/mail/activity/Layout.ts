/** A mail about activity as plain text and as HTML. It loads nothing, so it tells nobody that it was opened. */
import { ofFirstLetter } from "@rookery/domain/text/Direction"
import { isolated } from "@rookery/domain/words/Languages"
import type { Words } from "@rookery/domain/words/Words"
import { html, inSentence, type Markup } from "../../pages/Html.ts"
import type { Entry } from "./Entries.ts"
import type { Line, Run } from "./PostLines.ts"

export interface Content {
  readonly subject: string
  readonly heading: string
  readonly entries: ReadonlyArray<Entry>
  /** A sentence after the entries. */
  readonly more: string | undefined
  /** The id of the first post of the thread, if all entries are in one. */
  readonly thread?: bigint | undefined
  /** The main link. */
  readonly action: { readonly label: string; readonly link: string }
}

export interface Frame {
  readonly words: Words
  readonly server: string
  readonly username: string
  readonly settingsLink: string
  readonly unsubscribeLink: string
}

const directionMarks = { ltr: "\u200e", rtl: "\u200f" }

/**
 * Mail programs take the direction of plain text from the first letter of a line, so a mark precedes a misleading one.
 * Addresses get no marks, which could become a part of the link.
 */
const lineText = ({ direction, runs }: Line): string => {
  const isName = ({ link, text }: Run): boolean => link !== undefined && link !== text
  const text = runs.map((run) => direction === "rtl" && isName(run) ? isolated(run.text) : run.text).join("").trim()
  return (ofFirstLetter(text) ?? direction) === direction ? text : directionMarks[direction] + text
}

/** Members' lines are quoted, so that none can pass for one of ours. */
export const textOf = ({ action, entries, heading, more }: Content, frame: Frame): string => {
  const texts = frame.words.activityMail
  const handle = (name: string) => frame.words.language.direction === "rtl" ? isolated(`@${name}`) : `@${name}`
  const entryText = ({ group, lines, link, name, notes, title, username }: Entry) =>
    [
      title(`${name} (${handle(username)})`),
      ...group === undefined ? [] : [texts.inGroup(group)],
      ...lines.map((line) => `> ${lineText(line)}`.trimEnd()),
      ...notes.map((note) => `[${note}]`),
      link
    ].join("\n")
  const footer = [
    "-- ",
    texts.why(frame.server, `@${frame.username}`),
    `${texts.settings}: ${frame.settingsLink}`,
    `${texts.unsubscribe}: ${frame.unsubscribeLink}`
  ]
  const blocks = [heading, ...entries.map(entryText), more, `${action.label}: ${action.link}`, footer.join("\n")]
  return `${blocks.filter((block) => block !== undefined).join("\n\n")}\n`
}

/** Many mail programs drop style sheets, so each element has its light colours. The sheet only adds the dark ones. */
const darkStyle = `@media (prefers-color-scheme: dark) {
  body, .page { background: #12141d !important; color: #e8e6ef !important }
  .text { color: #e8e6ef !important } .quiet { color: #a3a0b2 !important } .link { color: #aaa3ff !important }
  .entry { border-color: #292c3b !important } .button { background: #aaa3ff !important; color: #14121f !important }
}`
const quiet = "color:#67636f;font-size:14px"
const line = "border-top:1px solid #e4dfd5"

/** As in the web app, a link has its own direction, and an address no scheme. */
const runHtml = ({ link, text }: Run): Markup =>
  link === undefined
    ? html`${text}`
    : html`<a class="link" dir="auto" href="${link}" style="color:#4a3fc0">${
      link === text ? text.slice(text.indexOf("//") + 2) : text
    }</a>`

const lineHtml = ({ direction, runs }: Line): Markup =>
  runs.length === 0 ? html`<div style="height:12px"></div>` : html`<div dir="${direction}">${runs.map(runHtml)}</div>`

const groupHtml = ({ inGroup }: Words["activityMail"], name: string): Markup =>
  html`<div class="quiet" style="${quiet}">${inSentence(inGroup, html`<b dir="auto">${name}</b>`)}</div>`

const personHtml = (name: string, username: string): Markup =>
  html`<b dir="auto">${name}</b> <span class="quiet" dir="ltr" style="${quiet}">@${username}</span>`

const entryHtml =
  (texts: Words["activityMail"]) => ({ group, lines, link, name, notes, title, username }: Entry): Markup => html`
<div class="entry" style="${line};padding:16px 0">
${group === undefined ? undefined : groupHtml(texts, group)}
<div>${inSentence(title, personHtml(name, username))}</div>
${lines.length === 0 ? undefined : html`<div style="margin-top:4px">${lines.map(lineHtml)}</div>`}
${notes.map((note) => html`<div class="quiet" style="${quiet};margin-top:4px">${note}</div>`)}
<div style="margin-top:4px"><a class="link" href="${link}" style="color:#4a3fc0;font-size:14px">${texts.open}</a></div>
</div>`

/** Some programs replace the elements `html` and `body`, so the page has the direction too. */
export const htmlOf = ({ action, entries, heading, more, subject }: Content, frame: Frame): string => {
  const { activityMail: texts, language: { code, direction } } = frame.words
  return html`<!doctype html>
<html lang="${code}" dir="${direction}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>${subject}</title><style>${{ markup: darkStyle }}</style></head>
<body style="margin:0;background:#faf8f4">
<div class="page" lang="${code}" dir="${direction}" style="background:#faf8f4;color:#22202c;padding:32px 20px;font:16px/1.5 system-ui,'Segoe UI',Roboto,Arial,sans-serif;overflow-wrap:anywhere;word-break:break-word">
<div style="max-width:560px;margin:0 auto">
<div class="link" style="color:#4a3fc0;font-weight:700"><span dir="auto">${frame.server}</span></div>
<h1 class="text" style="margin:8px 0 20px;font-size:24px;line-height:1.25">${heading}</h1>
${entries.map(entryHtml(texts))}
${more === undefined ? undefined : html`<div class="entry" style="${line};padding:16px 0">${more}</div>`}
<p style="margin:8px 0 32px"><a class="button" href="${action.link}" style="display:inline-block;padding:10px 20px;border-radius:10px;background:#4a3fc0;color:#ffffff;font-weight:600;text-decoration:none">${action.label}</a></p>
<div class="entry quiet" style="${line};padding-top:16px;${quiet}">${texts.why(frame.server, `@${frame.username}`)}<br>
<a class="quiet" href="${frame.settingsLink}" style="${quiet}">${texts.settings}</a> &middot;
<a class="quiet" href="${frame.unsubscribeLink}" style="${quiet}">${texts.unsubscribe}</a></div>
</div></div></body></html>`.markup
}
