/**
 * Describes posts and people in plain text, for feeds and link previews. Their readers cannot open a content warning or
 * uncover a picture, so what a post hides is left out.
 */
import * as TextLength from "@rookery/domain/text/TextLength"
import type { Account, Post } from "../api/Api.ts"
import { isFile } from "../files/Attached.ts"
import { isClip } from "../media/Kind.ts"
import { nameOf } from "../posts/Addresses.ts"
import { plainText } from "../posts/PlainText.ts"
import { activityLabel, isBareActivity } from "../posts/Textless.ts"

/** Characters that show nothing. A control of the direction would also reverse what follows, such as a username. */
const controls = /[\p{Cc}\p{Noncharacter_Code_Point}\u202A-\u202E\u2066-\u2069]/gu

/** Returns the beginning of a plain text in one line. If it has more than `max` characters, it ends with "…". */
export const shorten = (text: string, max: number): string => {
  const line = text.replaceAll(/[\s\u0085]+/g, " ").replaceAll(controls, "").replaceAll(/ {2,}/g, " ").trim()
  const start = TextLength.cut(line, max)
  if (start === line) return line
  const space = start.lastIndexOf(" ")
  return `${space > start.length / 2 ? start.slice(0, space) : start}…`
}

const nameMax = 100

export const titleOf = (account: Account): string =>
  `${shorten(nameOf(account), nameMax) || account.acct} (@${account.acct})`

export const hasWarning = ({ spoilerText }: Post): boolean => spoilerText !== ""

/** The pictures that everybody sees at once. */
export const shownPictures = (post: Post): Post["mediaAttachments"] =>
  post.sensitive || hasWarning(post) ? [] : post.mediaAttachments

/** Such as "Video" or "2 sensitive pictures". The post must have some. */
export const picturesLabel = ({ mediaAttachments, sensitive }: Post): string => {
  const { 0: first, length } = mediaAttachments
  const kind = isFile(first!) ? "File" : !isClip(first!) ? "Picture" : first!.type === "audio" ? "Audio" : "Video"
  if (length === 1) return sensitive ? `Sensitive ${kind.toLowerCase()}` : kind
  return `${length} ${sensitive ? "sensitive " : ""}${mediaAttachments.some(isFile) ? "attachments" : "pictures"}`
}

/** What a post is about: its content warning, its text, or its pictures. Never empty. */
export const headlineOf = (post: Post, max: number): string => {
  if (hasWarning(post)) return shorten(post.spoilerText, max) || "Content warning"
  const text = shorten(plainText(post.content), max)
  if (text !== "") return text
  if (post.mediaAttachments.length === 0) return isBareActivity(post) ? activityLabel(post, "Activity") : "Post"
  const description = shorten(shownPictures(post).find((picture) => picture.description)?.description ?? "", max)
  return description === "" ? picturesLabel(post) : `${picturesLabel(post)}: ${description}`
}

const optionMax = 50

/** The headline, and the options of a poll. Votes are left out: previews are cached, and some polls hide them. */
export const descriptionOf = (post: Post, max: number): string => {
  const options = hasWarning(post) ? [] : post.poll?.options ?? []
  const titles = options.map(({ title }) => shorten(title, optionMax))
  return headlineOf(post, max) + (titles.length === 0 ? "" : ` · Poll: ${titles.join(" / ")}`)
}
