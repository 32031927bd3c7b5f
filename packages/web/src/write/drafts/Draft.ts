/** What somebody is writing, and how it is sent to the API. */
import * as Formats from "@rookery/domain/formatting/Formats"
import type { Policy } from "@rookery/domain/posts/Policies"
import type { Account, Entity, Picture, Post, Result } from "../../api/Api.ts"
import { isMessage, type Visibility, visibilityOf } from "../../audience/Visibility.ts"
import type { AttachedFile } from "../../files/Attached.ts"
import { groupOf } from "../../groups/Group.ts"
import { policyOf, quotedIdIn, type QuotePolicy } from "../../quotes/Quoted.ts"
import { rulesOf } from "../../replies/Rules.ts"

export interface DraftPicture {
  readonly id: string
  readonly url: string
  readonly description: string
  /** The most important point, from -1 to 1 in both directions. (-1, 1) is top left. */
  readonly focus: { readonly x: number; readonly y: number }
  /** Whether the server does not have this description and focus yet. */
  readonly isChanged?: boolean
  /** Whether it is a clip with sound, which must be the only attachment. `url` is then that of its preview. */
  readonly isAlone?: true
  /** If it is a file, `url` is that of a placeholder. */
  readonly file?: AttachedFile
}

export interface DraftPoll {
  readonly options: ReadonlyArray<string>
  readonly seconds: number
  /** When the poll of an edited post ends. Undefined after its author has chosen another time. */
  readonly endsAt?: string | undefined
  readonly isMultiple: boolean
  readonly hidesTotals: boolean
}

/** One post of a draft. */
export interface Part {
  /** Tells the posts of a thread apart. The post that a draft began with has none. */
  readonly id?: string | undefined
  readonly text: string
  /** The content warning. Undefined without its field. */
  readonly warning?: string | undefined
  readonly pictures: ReadonlyArray<DraftPicture>
  readonly isSensitive?: boolean | undefined
  readonly poll?: DraftPoll | undefined
}

/** The first post that is not published yet, and what all posts of its thread share. */
export interface Draft extends Part {
  /** Further posts. Each answers the one before. */
  readonly more?: ReadonlyArray<Part> | undefined
  /** How many posts of the thread are published already, and the id of the last one. */
  readonly published?: { readonly count: number; readonly last: string } | undefined
  /** Ids of the people whom the author has confirmed. A direct post reaches nobody else. */
  readonly recipients?: ReadonlyArray<string> | undefined
  /** Undefined until the author chooses one. The defaults apply until then. */
  readonly visibility?: Visibility | undefined
  /** The default when the draft was begun. A later change of the author's preference must not widen it. */
  readonly defaultVisibility?: Visibility | undefined
  readonly language?: string | undefined
  /** Undefined until the author chooses one. Until then it is Markdown, if the server formats posts. */
  readonly format?: Formats.Format | undefined
  readonly quotePolicy?: QuotePolicy | undefined
  /** Sent only with a post that begins a thread. */
  readonly replyPolicy?: Policy | undefined
  /** The id of the post that the first post quotes. */
  readonly quote?: string | undefined
  /** The id of its group. A text that begins with a group's name needs none (`groups/Place.ts`). */
  readonly group?: string | undefined
  /** Local time, as in a `datetime-local` field. */
  readonly scheduledAt?: string | undefined
  /** When the scheduled post that the draft edits is due, in milliseconds since 1970. */
  readonly dueAt?: number | undefined
  /** The draft began as an edit of a scheduled post, which is gone. So it is sent as a new post. */
  readonly isDetached?: true | undefined
}

export const empty: Draft = { text: "", pictures: [] }

export const newPoll: DraftPoll = { options: ["", ""], seconds: 86_400, isMultiple: false, hidesTotals: false }

const contentOf = ({ more = [], pictures, poll, text, warning }: Draft): string =>
  JSON.stringify([text.trim(), warning ?? "", pictures, poll ?? null, more])

/** Whether the author has written something that was not there at the start. */
export const isChanged = (draft: Draft, start: Draft): boolean => contentOf(draft) !== contentOf(start)

/** From the most open to the most private. Only some replies can be comments. */
export const withComment: ReadonlyArray<Visibility> = ["public", "unlisted", "private", "comment", "direct", "only_me"]
export const visibilities = withComment.filter((one) => one !== "comment")

/** A reply is as private as the post that it answers, or more if the author's preference is. */
export const visibilityOfReply = (parent: Visibility, preferred: Visibility): Visibility =>
  withComment[Math.max(withComment.indexOf(parent), withComment.indexOf(preferred))]!

type Author = Pick<Account, "acct" | "id">

/** The text that a reply starts with: everybody who takes part, except the author of the reply. */
const mentionsOf = (parent: Post, me: Author): string => {
  // After a move, a mention has the author's name with another id.
  const names = new Set([parent.account, ...parent.mentions].flatMap(({ acct, id }) => id === me.id ? [] : [acct]))
  names.delete(me.acct)
  // A reply stays in its group without that name, and could not be a message with it.
  names.delete(groupOf(parent)?.acct ?? "")
  return [...names].map((name) => `@${name} `).join("")
}

/** Who gets a direct reply without a question: the author of the post, and whoever has got it as a message. */
const recipientsOfReply = (parent: Post): ReadonlyArray<string> =>
  [parent.account, ...(isMessage(parent) ? parent.mentions : [])].map(({ id }) => id)

/** What a reply starts with. `me` is its author. */
export const replyTo = (parent: Post, me: Author): Draft => ({
  ...empty,
  text: mentionsOf(parent, me),
  recipients: recipientsOfReply(parent),
  // The draft stays in the group if its parent is deleted.
  group: groupOf(parent)?.id
})

type Uploaded =
  & Pick<Picture, "description" | "id" | "meta" | "previewUrl" | "type" | "url">
  & Pick<DraftPicture, "file">

export const pictureOf = (attachment: Uploaded): DraftPicture => {
  const { description, file, id, meta, previewUrl, type, url } = attachment
  const { focus } = meta
  const picture = { id, url: previewUrl ?? url ?? "", description: description ?? "", focus: focus ?? { x: 0, y: 0 } }
  if (file !== undefined) return { ...picture, file }
  return type === "video" || type === "audio" ? { ...picture, isAlone: true } : picture
}

/** An edit sends the poll again, with the time that is left. The server then leaves it as it is. */
const secondsOf = ({ endsAt, seconds }: DraftPoll, now: number): number =>
  endsAt === undefined ? seconds : Math.max(0, Math.round((Date.parse(endsAt) - now) / 1_000))

const pollOf = ({ expiresAt, multiple, options }: Entity<"Poll">): DraftPoll => ({
  options: options.map(({ title }) => title),
  seconds: newPoll.seconds,
  endsAt: expiresAt ?? undefined,
  isMultiple: multiple,
  // Only hidden results have no number.
  hidesTotals: options.some(({ votesCount }) => votesCount === null)
})

/** The text of a source or a scheduled post, without the group's name that the server adds for other apps. */
export const writtenText = (
  source: Pick<Result<"GET", "/api/v1/statuses/{id}/source">, "originalText" | "text">
): string => source.originalText ?? source.text

/** A plain post stays plain only if its text would otherwise change its meaning. */
export const formatOfStored = (stored: Pick<Post, "contentType">, text: string): Draft["format"] =>
  stored.contentType !== undefined ? "markdown" : Formats.mayHaveMarks(text) ? "plain" : undefined

/** A text without marks is sent without a format. */
export const formatSent = ({ format }: Pick<Draft, "format">, text: string): Draft["format"] =>
  Formats.mayHaveMarks(text) ? format : undefined

/** Returns the draft for a post that exists already. `text` is what its author wrote. */
export const draftOf = (post: Post, text: string): Draft => ({
  text,
  warning: post.spoilerText === "" ? undefined : post.spoilerText,
  pictures: post.mediaAttachments.map(pictureOf),
  isSensitive: post.mediaAttachments.length === 0 ? undefined : post.sensitive,
  visibility: visibilityOf(post),
  recipients: isMessage(post) ? post.mentions.map(({ id }) => id) : undefined,
  language: post.language ?? undefined,
  format: formatOfStored(post, text),
  group: groupOf(post)?.id,
  quote: quotedIdIn(post),
  quotePolicy: policyOf(post),
  replyPolicy: rulesOf(post).replyPolicy,
  poll: post.poll ? pollOf(post.poll) : undefined
})

export const focusText = ({ x, y }: DraftPicture["focus"]): string => `${x.toFixed(2)},${y.toFixed(2)}`

export const writtenOptions = ({ options }: DraftPoll): ReadonlyArray<string> =>
  options.map((option) => option.trim()).filter((option) => option !== "")

interface Content extends Pick<Part, "text" | "warning"> {
  readonly pictures: ReadonlyArray<{ readonly id: string }>
  readonly poll?: DraftPoll | null | undefined
}

/** What readers would notice, without the white space and control characters that the server may change. */
export const essenceOf = ({ pictures, poll, text, warning = "" }: Content): string =>
  [warning, text, ...poll ? writtenOptions(poll) : [], ...pictures.map(({ id }) => id)]
    .join("")
    .replaceAll(/[\s\p{C}\ufffd]/gu, "")

export const hasEqualOptions = (poll: DraftPoll): boolean =>
  new Set(writtenOptions(poll)).size < writtenOptions(poll).length

/** Returns the fields that new and edited posts share. */
export const fieldsOf = (
  { group, isSensitive, language, pictures, poll, quote, quotePolicy, recipients = [], text, visibility, warning = "" }:
    Draft,
  now: number
) => ({
  status: text,
  spoilerText: warning,
  sensitive: warning !== "" || (pictures.length > 0 && isSensitive === true),
  ...(visibility === undefined ? {} : { visibility }),
  ...(visibility === "direct" ? { allowedMentions: recipients } : {}),
  ...(group === undefined ? {} : { groupId: group }),
  ...(language === undefined ? {} : { language }),
  ...(quote === undefined ? {} : { quotedStatusId: quote }),
  ...(quotePolicy === undefined ? {} : { quoteApprovalPolicy: quotePolicy }),
  ...(pictures.length === 0 ? {} : { mediaIds: pictures.map(({ id }) => id) }),
  ...(poll === undefined
    ? {}
    : {
      poll: {
        options: writtenOptions(poll),
        expiresIn: secondsOf(poll, now),
        multiple: poll.isMultiple,
        hideTotals: poll.hidesTotals
      }
    })
})
