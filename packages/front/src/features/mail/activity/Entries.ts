/** What a mail says of one post or notification. It starts from the JSON that the member's own app would get. */
import type { FilterContext } from "@rookery/domain/internal/filters/Filters"
import type { Words } from "@rookery/domain/internal/words/Words"
import { type FrontSettings, optionsOf } from "../../../Settings.ts"
import * as PlainText from "../../posts/PlainText.ts"

/** Parts of the `Status` entity. */
export interface Status {
  readonly id: string
  readonly account: PlainText.Person & { readonly id: string }
  readonly visibility: string
  readonly in_reply_to_id: string | null
  readonly content: string
  readonly spoiler_text: string
  readonly media_attachments: ReadonlyArray<unknown>
  readonly poll: object | null
  readonly reblog: Status | null
  readonly muted: boolean
  readonly favourites_count: number
  readonly reblogs_count: number
  readonly replies_count: number
  readonly filtered?: ReadonlyArray<{
    readonly filter: { readonly title: string; readonly filter_action: string; readonly context: ReadonlyArray<string> }
  }>
}

export interface Entry {
  /** A sentence with the name of the person, or only the name. */
  readonly title: (name: string) => string
  readonly name: string
  readonly username: string
  /** The lines of the post. */
  readonly lines: ReadonlyArray<string>
  /** What stands in for covered text, and for parts that a mail lacks. */
  readonly notes: ReadonlyArray<string>
  readonly link: string
}

const charactersMax = 500
const linesMax = 12

/** Marks that change the direction of text. In a name or a warning, they would turn our words around. */
const directionMarks = /[\u202a-\u202e\u2066-\u2069]/g
const label = (text: string): string =>
  PlainText.shortened(PlainText.oneLine(text), charactersMax).replaceAll(directionMarks, "")

export const about = (person: PlainText.Person, title: Entry["title"], link: string): Entry => ({
  title,
  name: label(PlainText.nameOf(person)) || person.acct,
  username: person.acct,
  lines: [],
  notes: [],
  link
})

/** The title of the member's filter that covers the post. Filters that hide posts have been applied before. */
export const coveringFilter = ({ filtered }: Status, context: FilterContext): string | undefined =>
  filtered?.find(({ filter }) => filter.filter_action === "warn" && filter.context.includes(context))?.filter.title

const linesOf = ({ content }: Status): ReadonlyArray<string> => {
  const text = PlainText.shortened(PlainText.ofHtml(content), charactersMax)
  const lines = text === "" ? [] : text.split("\n").map(PlainText.oneLine)
  return lines.length > linesMax ? [...lines.slice(0, linesMax), "…"] : lines
}

export interface Reading {
  readonly settings: FrontSettings
  readonly words: Words
  readonly context: FilterContext
}

/** A mail cannot fold text away. So what a filter or a content warning covers is left out. */
export const ofPost = ({ context, settings, words }: Reading, status: Status, title: Entry["title"]): Entry => {
  const entry = about(status.account, title, `${settings.publicUrl}/@${status.account.acct}/${status.id}`)
  const { mail_post_texts, members_only } = optionsOf(settings)
  if (members_only && !mail_post_texts) return entry
  const texts = words.activityMail
  const filter = coveringFilter(status, context)
  if (filter !== undefined) return { ...entry, notes: [texts.filtered(label(filter))] }
  if (status.spoiler_text !== "") return { ...entry, notes: [texts.warning(label(status.spoiler_text))] }
  const { length } = status.media_attachments
  const notes = [...(length > 0 ? [texts.attachments(length)] : []), ...(status.poll === null ? [] : [texts.poll])]
  return { ...entry, lines: linesOf(status), notes }
}
