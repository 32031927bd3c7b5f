/**
 * The text of a group's post for an app that will send it again: after "delete and redraft", in an edit, or in place of a
 * scheduled post. Most apps know no groups, so only the group's name at the beginning leads it back there.
 */
import * as Formats from "@rookery/domain/formatting/Formats"
import * as PostText from "@rookery/domain/formatting/PostText"
import * as Addressing from "@rookery/domain/groups/Addressing"
import * as Audience from "@rookery/domain/posts/Audience"
import type { Post, Visibility } from "@rookery/domain/posts/Post"
import { hostOf } from "../../http/Addresses.ts"

interface Source {
  readonly text: string
  /** Only if `text` has more than the author wrote. */
  readonly original_text?: string
  /** Only for a formatted text. */
  readonly content_type?: string
}

/** `group` is the username of the post's group. It is empty or undefined if there is none, or none any more. */
export const sourceOf = (text: string, group: string | undefined, publicUrl: string): Source => {
  const addressed = group ? Addressing.withHandle(text, group, hostOf(publicUrl)) : text
  return addressed === text ? { text } : { text: addressed, original_text: text }
}

type Written = Pick<Post, "parts" | "text">

/** On the line of the group's name, a block such as a list or a heading would be none. */
const handleOf = (post: Written, group: string): string | undefined =>
  (PostText.read(post).marks[0]?.html ?? "<p>") !== "<p>" ? `@${group}\n\n` : undefined

/** Like `sourceOf`, in any format. The name is always a plain one, since the app may send the text as plain text. */
export const ofPost = (post: Written, group: string | undefined, publicUrl: string): Source => {
  const source = sourceOf(post.text, group, publicUrl)
  if (PostText.formatOf(post) === "plain") return source
  const handle = group && handleOf(post, group)
  const own = handle ? { text: handle + post.text, original_text: post.text } : source
  return { ...own, content_type: Formats.contentTypes.markdown }
}

/** Without a name that leads to its private group, a post that is sent again must not go to the author's followers. */
export const visibilityOf = (post: Pick<Post, "parts" | "visibility">, group: string | undefined): Visibility =>
  group ? Audience.shownAs(Audience.of(post)) : post.visibility

/** Takes the name that `sourceOf` has added off the text of an edit. */
export const restored = (sent: string, stored: string, group: string | undefined, publicUrl: string): string => {
  if (sourceOf(stored, group, publicUrl).original_text === undefined) return sent
  const split = Addressing.splitHandle(sent)
  return split !== undefined && split.name === group?.toLowerCase() ? split.rest : sent
}

/** The same for what `ofPost` has added. */
export const restoredIn = (sent: string, post: Written, group: string | undefined, publicUrl: string): string => {
  const handle = group && handleOf(post, group)
  // Forms send line breaks as CR LF.
  const added = handle ? [handle, handle.replaceAll("\n", "\r\n")].find((one) => sent.startsWith(one)) : undefined
  return added === undefined ? restored(sent, post.text, group, publicUrl) : sent.slice(added.length)
}
