/**
 * Reads the Markdown of a post (docs/community/formatting.md). micromark finds its structure, but none of micromark's
 * HTML is used: all tags are written in this folder, and all words are escaped in Reading.ts.
 */
import { parse, postprocess, preprocess } from "micromark"
import * as Emphasis from "./Emphasis.ts"
import * as Fences from "./Fences.ts"
import * as Masks from "./Masks.ts"
import { mark, type Piece, toReading, withoutBold } from "./Pieces.ts"
import * as Reading from "./Reading.ts"
import * as Tables from "./Tables.ts"

/** These would hide words or signs. Masks.ts hides the signs of HTML, pictures and entities. */
const disabled = ["codeIndented", "definition", "hardBreakEscape", "setextUnderline"]
const options = { extensions: [{ disable: { null: disabled } }] }

const rule = "———"

interface Container {
  readonly tag: "blockquote" | "ol" | "ul"
  /** The numbers that the last item of a list shows, and that its author wrote. Undefined before the first. */
  item?: { readonly shown: number; readonly written: number }
  /** Whether its author has written different numbers. */
  isNumbered?: boolean
}

interface Writer {
  readonly source: string
  readonly masked: Masks.Masked
  readonly pieces: Array<Piece>
  readonly containers: Array<Container>
  /** The open emphasis of the paragraph, and that of a link's name in it. */
  readonly scopes: Array<Emphasis.Open>
  /** What has come since the last block began. */
  last: "nothing" | "words" | "paragraph"
  isInCode: boolean
  /** The code block that is being read. */
  block: { info: string; readonly lines: Array<string> } | undefined
  /** The index of the piece that begins the link that is being read. */
  linkAt: number
  target: { readonly url: string; title?: string } | undefined
  /** The index of the first piece inside the paragraph or heading. */
  contentAt: number
}

const beginBlock = (out: Writer, html: string, gap = "\n\n", words = ""): void => {
  out.pieces.push(mark(html, (out.last === "nothing" ? "" : gap) + words))
  out.last = "nothing"
}

const endBlock = (out: Writer, html: string): void => {
  out.pieces.push(mark(html))
  if (out.last === "paragraph") out.last = "words"
}

const isInList = ({ containers }: Writer): boolean => (containers.at(-1)?.tag ?? "blockquote") !== "blockquote"

const beginParagraph = (out: Writer, html = ""): void => {
  if (isInList(out)) beginBlock(out, (out.last === "paragraph" ? "<br />" : "") + html, "\n")
  else beginBlock(out, `<p>${html}`)
  out.contentAt = out.pieces.length
  out.scopes.push([])
}

const endParagraph = (out: Writer): void => {
  const { contentAt, pieces } = out
  const [open, close] = isInList(out) ? ["", ""] : ["<p>", "</p>"]
  const [first, ...rest] = Tables.blocksOf(pieces.slice(contentAt), open, close) ?? []
  if (first !== undefined) {
    const { html, words } = pieces.splice(contentAt - 1)[0]!
    pieces.push(mark(html!.slice(open.length) + first.html!, words))
    for (const piece of rest) pieces.push(piece)
  } else if (close !== "") pieces.push(mark(close))
  out.last = "paragraph"
  out.scopes.pop()
}

const endHeading = (out: Writer): void => {
  for (const piece of withoutBold(out.pieces.splice(out.contentAt))) out.pieces.push(piece)
  out.pieces.push(mark("</strong>"))
  endParagraph(out)
}

/** Items keep the numbers that their author gave them. Only a repeated first number counts on. */
const beginItem = (out: Writer, prefix: string): void => {
  const list = out.containers.at(-1)!
  const { item, tag } = list
  const written = tag === "ol" ? Number.parseInt(prefix, 10) : 1
  list.isNumbered ||= item !== undefined && written !== item.written
  const shown = item !== undefined && !list.isNumbered ? item.shown + 1 : written
  const start = item === undefined ? `<${tag}${shown === 1 ? "" : ` start="${shown}"`}>` : "</li>"
  const value = item === undefined || shown === item.shown + 1 ? "" : ` value="${shown}"`
  beginBlock(out, `${start}<li${value}>`, "\n", tag === "ol" ? `${shown}. ` : "")
  list.item = { shown, written }
}

const endCodeBlock = (out: Writer): void => {
  const { info, lines } = out.block!
  const code = lines.join("\n").replace(/^\n+/, "").trimEnd()
  const isLanguage = code !== "" && Fences.isLanguage(info)
  beginBlock(out, isLanguage ? `<pre><code class="language-${info.toLowerCase()}">` : "<pre><code>")
  const words = isLanguage || info === "" ? code : `${info}\n${code}`.trimEnd()
  out.pieces.push({ kind: "inert", words }, mark("</code></pre>"))
  out.last = "words"
  out.block = undefined
}

/** The host is part of the link's text, so that every app shows where it leads. */
const endLink = (out: Writer): void => {
  const { title, url } = out.target!
  out.pieces[out.linkAt] = mark(Reading.linkTag(url, title))
  const host = Reading.escape(new URL(url).host)
  const words = title === undefined ? ` (${url})` : ` (${url} "${title}")`
  out.pieces.push({ ...mark(`<span class="link-host"> (${host})</span></a>`, words), url })
  out.scopes.pop()
}

const kindOfText = ({ scopes }: Writer): Piece["kind"] => scopes.length > 1 ? "inert" : "text"

const addText = (out: Writer, start: number, end: number): void => {
  const { masked, pieces, scopes, source } = out
  const kind = kindOfText(out)
  let at = start
  for (const { 0: signs, index } of masked.forEmphasis.slice(start, end).matchAll(/\*+|_+|~+/g)) {
    if (at < start + index) pieces.push({ kind, words: source.slice(at, start + index) })
    at = start + index + signs.length
    Emphasis.add(pieces, scopes.at(-1)!, kind, source, start + index, at)
  }
  if (at < end) pieces.push({ kind, words: source.slice(at, end) })
}

const breakLine = (out: Writer): void => {
  if (out.block !== undefined) out.block.lines.push("")
  else if (out.isInCode) out.pieces.push({ kind: "inert", words: " " })
  else if (out.scopes.length > 0) out.pieces.push(mark("<br />", "\n"))
}

const markCode = (isInCode: boolean) => (out: Writer): void => {
  out.isInCode = isInCode
  out.pieces.push(mark(isInCode ? "<code>" : "</code>"))
}

const endList = (out: Writer): void => endBlock(out, `</li></${out.containers.pop()!.tag}>`)

type Handlers = Readonly<Record<string, (out: Writer, start: number, end: number) => unknown>>

/** By the type of micromark's token. */
const onEnter: Handlers = {
  paragraph: (out) => beginParagraph(out),
  atxHeading: (out) => beginParagraph(out, "<strong>"),
  thematicBreak: (out) => (beginParagraph(out, rule), out.pieces.push(mark("", rule)), endParagraph(out)),
  blockQuote: (out) => (beginBlock(out, "<blockquote>"), out.containers.push({ tag: "blockquote" })),
  listOrdered: (out) => out.containers.push({ tag: "ol" }),
  listUnordered: (out) => out.containers.push({ tag: "ul" }),
  listItemPrefix: (out, start, end) => beginItem(out, out.source.slice(start, end)),
  codeFenced: (out) => out.block = { info: "", lines: [] },
  codeFencedFenceInfo: (out, start, end) => out.block!.info = out.source.slice(start, end).trim(),
  codeFencedFenceMeta: (out, start, end) => out.block!.info += ` ${out.source.slice(start, end)}`,
  codeFlowValue: ({ block, source }, start, end) => block!.lines.push(block!.lines.pop() + source.slice(start, end)),
  codeText: markCode(true),
  codeTextData: (out, start, end) => out.pieces.push({ kind: "inert", words: out.source.slice(start, end) }),
  link: (out) => (out.linkAt = out.pieces.push(mark("")) - 1, out.scopes.push([])),
  resourceDestinationString: (out, start, end) => out.target = { url: out.source.slice(start, end) },
  resourceTitleString: (out, start, end) => out.target!.title = out.source.slice(start, end),
  characterEscapeValue: (out, start) =>
    out.pieces.push({ kind: kindOfText(out) === "text" ? "escaped" : "inert", words: out.source[start]! }),
  data: addText,
  lineEnding: breakLine
}

const onExit: Handlers = {
  paragraph: endParagraph,
  atxHeading: endHeading,
  link: endLink,
  blockQuote: (out) => (out.containers.pop(), endBlock(out, "</blockquote>")),
  listOrdered: endList,
  listUnordered: endList,
  codeFenced: endCodeBlock,
  codeText: markCode(false)
}

/** Their handlers take their whole text, so the tokens inside them are skipped. */
const whole: ReadonlySet<string> = new Set([
  "codeFencedFenceInfo",
  "codeFencedFenceMeta",
  "resourceDestinationString",
  "resourceTitleString"
])

const piecesOf = (source: string, masked: Masks.Masked): ReadonlyArray<Piece> => {
  const empty = { pieces: [], containers: [], scopes: [], block: undefined, target: undefined }
  const out: Writer = { source, masked, ...empty, last: "nothing", isInCode: false, linkAt: 0, contentAt: 0 }
  const events = postprocess(parse(options).document().write(preprocess()(masked.forParser, undefined, true)))
  let skipped: object | undefined
  for (const [step, token] of events) {
    if (skipped === undefined) {
      const handle = (step === "enter" ? onEnter : onExit)[token.type]
      handle?.(out, token.start.offset, token.end.offset)
      if (whole.has(token.type)) skipped = token
    } else if (token === skipped) skipped = undefined
  }
  return out.pieces
}

const sourceOf = (text: string): string => Fences.separated(text.replaceAll(/\r\n?/g, "\n").trim())

/** Completes the sentence "Text …", if the text is beyond the limits of formatting. */
export const problemOf = (text: string): string | undefined => {
  const masked = Masks.of(sourceOf(text))
  return typeof masked === "string" ? masked : undefined
}

/** A text beyond the limits, which an earlier version may have stored, is plain. So is one that has only marks. */
export const read = (text: string): Reading.Reading => {
  const source = sourceOf(text)
  const masked = Masks.of(source)
  if (typeof masked === "string") return Reading.ofPlain(text)
  const reading = toReading(piecesOf(source, masked))
  return reading.words.trim() === "" ? Reading.ofPlain(text) : { ...reading, unclear: masked.unclear }
}
