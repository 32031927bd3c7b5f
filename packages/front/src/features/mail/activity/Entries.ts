/** What a mail says of one post or notification. It starts from the JSON that the member's own app would get. */
import type { FilterContext } from "@rookery/domain/filters/Filters"
import { directionOf, ofFirstLetter } from "@rookery/domain/text/Direction"
import type { Words } from "@rookery/domain/words/Words"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydration } from "../../../read/Hydration.ts"
import * as JsonBytes from "../../../read/json/JsonBytes.ts"
import { type FrontSettings, optionsOf } from "../../../Settings.ts"
import { coveringFilter, type WithMatches } from "../../filters/PostFilters.ts"
import * as PlainText from "../../posts/PlainText.ts"
import * as PostLines from "./PostLines.ts"

/** Parts of the `Status` entity. */
export interface Status extends WithMatches {
  readonly id: string
  readonly created_at: string
  readonly account: PlainText.Person & { readonly id: string }
  readonly visibility: string
  readonly in_reply_to_id: string | null
  readonly in_reply_to_account_id: string | null
  readonly content: string
  readonly spoiler_text: string
  readonly media_attachments: ReadonlyArray<unknown>
  readonly mentions: ReadonlyArray<{ readonly id: string }>
  readonly group?: { readonly id: string; readonly acct: string }
  readonly quote?: { readonly quoted_status?: Pick<Status, "account"> | null } | null
  readonly poll: object | null
  readonly reblog: Status | null
  readonly muted: boolean
  readonly favourites_count: number
  readonly reblogs_count: number
  readonly replies_count: number
}

export interface Entry {
  /** A sentence with the name of the person, or only the name. */
  readonly title: (name: string) => string
  readonly name: string
  readonly username: string
  /** The name of the group that the post is in. */
  readonly group?: string
  /** The lines of the post. */
  readonly lines: ReadonlyArray<PostLines.Line>
  /** What stands in for covered text, and for parts that a mail lacks. */
  readonly notes: ReadonlyArray<string>
  readonly link: string
}

/** Marks that change the direction of text. In a name or a warning, they would turn our words around. */
const directionMarks = /[\u202a-\u202e\u2066-\u2069]/g
const label = (text: string): string =>
  PlainText.shortened(PlainText.oneLine(text), PostLines.charactersMax).replaceAll(directionMarks, "")

/** A member's text inside a sentence of ours keeps its own direction. */
const embedded = ({ language }: Words, text: string): string => {
  const own = label(text)
  const direction = directionOf(own)
  if (direction === language.direction && direction === (ofFirstLetter(own) ?? direction)) return own
  return `${direction === "rtl" ? "\u2067" : "\u2066"}${own}\u2069`
}

export const about = (person: PlainText.Person, title: Entry["title"], link: string): Entry => ({
  title,
  name: label(PlainText.nameOf(person)) || person.acct,
  username: person.acct,
  lines: [],
  notes: [],
  link
})

/** Returns the names of the posts' groups, by their ids. A `Status` has only the username. */
export const groupNamesOf = (
  hydration: Hydration,
  statuses: ReadonlyArray<Status>
): Effect.Effect<ReadonlyMap<string, string>, StoreError> =>
  Effect.map(
    hydration.posts(statuses.flatMap(({ group, id }) => group ? [BigInt(id)] : [])),
    (posts) =>
      new Map(
        posts.flatMap((post) => post?.group ?? []).map(({ json, row }) => [
          String(row.id),
          label(PlainText.nameOf(JSON.parse(JsonBytes.textOf(json)) as PlainText.Person))
        ])
      )
  )

export interface Reading {
  readonly settings: FrontSettings
  readonly words: Words
  readonly context: FilterContext
  readonly groupNames: ReadonlyMap<string, string>
}

/** A mail cannot fold text away. So what a filter or a content warning covers is left out. */
export const ofPost = (reading: Reading, status: Status, title: Entry["title"]): Entry => {
  const [{ context, groupNames, settings, words }, { group }] = [reading, status]
  const entry = {
    ...about(status.account, title, `${settings.publicUrl}/@${status.account.acct}/${status.id}`),
    ...group && { group: groupNames.get(group.id) || group.acct }
  }
  const { mail_post_texts, members_only } = optionsOf(settings)
  if (members_only && !mail_post_texts) return entry
  const texts = words.activityMail
  const filter = coveringFilter(status, context)
  if (filter !== undefined) return { ...entry, notes: [texts.filtered(embedded(words, filter))] }
  if (status.spoiler_text !== "") return { ...entry, notes: [texts.warning(embedded(words, status.spoiler_text))] }
  const { length } = status.media_attachments
  const notes = [
    ...length > 0 ? [texts.attachments(length)] : [],
    ...status.poll === null ? [] : [texts.poll],
    ...status.quote ? [texts.quote] : []
  ]
  return { ...entry, lines: PostLines.of(status.content), notes }
}
