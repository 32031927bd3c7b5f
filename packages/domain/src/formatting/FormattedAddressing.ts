/**
 * Which group a text addresses, in any format (groups/Addressing.ts). `**@class** secret` goes to that group. A name
 * that comes first only in some reading of the marks is unclear: in code, a quotation, a list or a link, cut by a mark,
 * or after a mark that is never closed. In a plain text, so is a name in any markup.
 */
import * as Addressing from "../groups/Addressing.ts"
import * as PostText from "./PostText.ts"

export interface Written extends Addressing.Written, PostText.Source {
  /** Whether its author meant it as Markdown, although the server takes it as plain text. */
  readonly isFormatIgnored?: boolean
}

/** The tags of HTML and of forums, the box of a task, a space as an entity, and a fence with its language. */
const tags =
  /<\/?[a-z][^<>]{0,300}>|\[\/?(?:[bisux✓✔]|code|color|quote|size|spoiler)(?:=[^[\]]{0,30})?\]|&nbsp;|(?:```|~~~)[ \t]{0,40}[\w+#.-]{1,22}[ \t]{0,40}\r?\n/gi

/** A dot or a number alone is no mark: `.@class` is the usual way to speak of somebody in public. */
const plainStart = /^(?:[\s\p{Cf}_<>#+|=•◦▪●・–—☐☑☒-]|[0-9]{1,9}[.)])+/u
const formattedStart = /^[\s\p{Cf}_<>#+|=•◦▪●・–—☐☑☒.)0-9-]+/u

/** The text without anything that looks like a mark before and around its first name. */
const bare = (text: string, start: RegExp, gap: string): string => {
  const unmarked = text.replaceAll("\\_", "_").replaceAll(tags, gap).replaceAll(/[*＊~`\\[\]]/g, gap)
  const rest = unmarked.replace(start, "")
  const isUnderlined = unmarked.slice(0, unmarked.length - rest.length).includes("_")
  return isUnderlined ? rest.replaceAll(/(?<!_)_+(?!\w)/g, "") : rest
}

export const namesOf = (written: Written, host: string): Addressing.Names => {
  const { isFormatIgnored = false, spoiler, text } = written
  const typed = Addressing.namesOf({ text, spoiler }, host)
  if (!/[@\ufe6b\uff20]/.test(text + spoiler)) return typed
  const isPlain = PostText.formatOf(written) === "plain"
  const namesIn = (reading: string) => Addressing.namesOf({ text: reading, spoiler: "" }, host)
  const { lead, words } = PostText.read({ text, format: isPlain && !isFormatIgnored ? "plain" : "markdown" })
  const [shown, leading] = [namesIn(words), namesIn(lead)]
  const first = isPlain ? typed.first : shown.first.filter((name) => leading.first.includes(name))
  const start = isPlain && !isFormatIgnored ? plainStart : formattedStart
  // A mark may stand inside a name, or end it.
  const unmarked = ["", " "].map((gap) =>
    Addressing.namesOf({ text: bare(text, start, gap), spoiler: bare(spoiler, plainStart, gap) }, host)
  )
  const others = [typed, shown, leading, ...unmarked].flatMap((names) => [...names.first, ...names.unclear])
  return { first, unclear: [...new Set(others)].filter((name) => !first.includes(name)) }
}
