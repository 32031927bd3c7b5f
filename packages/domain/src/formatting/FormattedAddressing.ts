/**
 * Which group a text addresses, in any format (groups/Addressing.ts). `**@class** secret` goes to that group. A name
 * that comes first only in some reading of the marks is unclear: in code, a quotation, a list or a link, cut by a mark,
 * or after a mark that is never closed.
 */
import * as Addressing from "../groups/Addressing.ts"
import * as PostText from "./PostText.ts"

export interface Written extends Addressing.Written, PostText.Source {
  /** Whether its author meant it as Markdown, although the server takes it as plain text. */
  readonly isFormatIgnored?: boolean
}

/** The text without anything that looks like a mark before and around its first name. */
const bare = (text: string): string => {
  const unmarked = text.replaceAll(/[*~`\\[\]]/g, "")
  const rest = unmarked.replace(/^[\s\p{Cf}_>#+.)0-9-]+/u, "")
  const isUnderlined = unmarked.slice(0, unmarked.length - rest.length).includes("_")
  return isUnderlined ? rest.replaceAll(/(?<!_)_+(?!\w)/g, "") : rest
}

export const namesOf = (written: Written, host: string): Addressing.Names => {
  const { isFormatIgnored = false, spoiler, text } = written
  const typed = Addressing.namesOf({ text, spoiler }, host)
  if (!isFormatIgnored && PostText.formatOf(written) === "plain") return typed
  const namesIn = (reading: string) => Addressing.namesOf({ text: reading, spoiler: "" }, host)
  const { lead, words } = PostText.read({ text, format: "markdown" })
  const [shown, leading] = [namesIn(words), namesIn(lead)]
  const first = isFormatIgnored ? typed.first : shown.first.filter((name) => leading.first.includes(name))
  const others = [typed, shown, leading, namesIn(bare(text))].flatMap((names) => [...names.first, ...names.unclear])
  return { first, unclear: [...new Set(others)].filter((name) => !first.includes(name)) }
}
