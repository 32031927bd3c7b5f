/**
 * The reference model's rules for writing: for whom a text is, and when it is refused (I20). They look at what the
 * author means, and never at how the text spells it.
 */
import type { Visibility } from "@rookery/domain/posts/Post"
import * as Oracle from "../Oracle.ts"
import { type Group, groupOf, isActive, mayActOn, type Model } from "./Groups.ts"
import * as Threads from "./Threads.ts"

export interface Names {
  /** The group with whose name the text begins. */
  readonly addressed?: Group | undefined
  /** A private group whose name follows a person's at the beginning, so that the author may mean it. */
  readonly hinted?: Group | undefined
  /** The people whom the text names. */
  readonly people: ReadonlyArray<bigint>
}

export interface Draft extends Names {
  readonly author: bigint
  /** As the app sends it. */
  readonly visibility: Visibility | "comment" | "only_me"
  /** The group of the field `group_id`. */
  readonly chosen?: Group | undefined
  readonly replyTo: bigint | null
  readonly quoteOf: bigint | null
}

export type Placed = Pick<
  Oracle.OraclePost,
  "author" | "commentOn" | "group" | "onlyMe" | "quoteOf" | "replyTo" | "visibility"
>

/** Whether the author may publish the post now. A scheduled post is judged again when it is due. */
export const mayPublish = (model: Model, post: Placed): boolean => {
  const group = groupOf(model, post)
  const [parent, quoted, root] = [post.replyTo, post.quoteOf, post.commentOn].map((id) => model.posts.get(id ?? 0n))
  return isActive(model, post.author) && Threads.takes(model, post) &&
    (group === undefined || (isActive(model, group.id) && group.members.has(post.author))) &&
    (parent === undefined || mayActOn(model, post.author, parent)) &&
    (root === undefined || Oracle.maySee(model, post.author, root)) &&
    (quoted === undefined || (mayActOn(model, post.author, quoted) && Oracle.mayQuote(model, post.author, quoted)))
}

/** The people whom a text may reach by naming them. A message in answer to a private group reaches only members. */
export const recipientsOf = (model: Model, post: Placed, { people }: Names): ReadonlyArray<bigint> => {
  const parent = model.posts.get(post.replyTo ?? 0n)
  const group = !Oracle.isMessage(post) || parent === undefined || parent.deleted ? undefined : groupOf(model, parent)
  return group?.isPrivate === true ? people.filter((one) => group.members.has(one)) : people
}

/** The groups that the draft is for, with undefined for "none". The name of a deleted public group means nothing. */
const groupsMeant = (model: Model, { addressed, chosen, quoteOf, replyTo, visibility }: Draft) => {
  const [parent, quoted] = [replyTo, quoteOf].map((id) => model.posts.get(id ?? 0n))
  const isForgotten = addressed !== undefined && !addressed.isPrivate && model.deleted.has(addressed.id)
  const meant = new Set<Group | undefined>([isForgotten ? undefined : addressed, chosen].filter((one) => one))
  // A direct reply is a message, unless it names the group.
  if (parent !== undefined) meant.add(visibility === "direct" && meant.size === 0 ? undefined : groupOf(model, parent))
  if (quoted !== undefined && Oracle.isInPrivateGroup(quoted)) meant.add(groupOf(model, quoted))
  return [...meant]
}

/** A comment, or a post for its author alone. Neither can be in a group. */
const placeApart = (model: Model, draft: Draft): Placed | undefined => {
  const { author, hinted, quoteOf, replyTo, visibility } = draft
  const parent = model.posts.get(replyTo ?? 0n)
  const onlyMe = visibility === "only_me"
  const commentOn = onlyMe ? undefined : parent && Oracle.commentRootOf(model, parent)?.id
  const post = { author, group: null, quoteOf, replyTo, visibility: "direct" as const, commentOn, onlyMe }
  const isRefused = groupsMeant(model, { ...draft, visibility: "direct" }).some((group) => group !== undefined) ||
    (!onlyMe && (commentOn === undefined || hinted !== undefined))
  return isRefused || !mayPublish(model, post) ? undefined : post
}

/** Where a new post goes. Undefined if it is refused. */
export const place = (model: Model, draft: Draft): Placed | undefined => {
  if (draft.visibility === "comment" || draft.visibility === "only_me") return placeApart(model, draft)
  const [group, ...others] = groupsMeant(model, draft)
  const quoted = model.posts.get(draft.quoteOf ?? 0n)
  const narrowed = quoted?.visibility === "private" && draft.visibility !== "direct" ? "private" : draft.visibility
  const visibility = group?.isPrivate === true ? "direct" : narrowed
  const { author, quoteOf, replyTo } = draft
  const post = { author, group: group?.id ?? null, quoteOf, replyTo, visibility }
  const hidesQuote = visibility === "direct" && group === undefined && quoted !== undefined &&
    ![author, ...recipientsOf(model, post, draft).filter((one) => isActive(model, one))].includes(quoted.author)
  const isRefused = others.length > 0 || hidesQuote || (draft.hinted !== undefined && visibility !== "direct") ||
    (group?.isPrivate === false && (visibility === "private" || visibility === "direct"))
  return isRefused || !mayPublish(model, post) ? undefined : post
}

/** An edit keeps the post where it is, so it must not newly address another private group. */
export const mayEdit = (model: Model, post: Oracle.OraclePost, before: Names, after: Names): boolean => {
  const group = groupOf(model, post)
  const isMisaddressed = after.addressed?.isPrivate === true && ![group, before.addressed].includes(after.addressed)
  const isUnclear = after.hinted !== undefined && (post.visibility !== "direct" || post.commentOn !== undefined)
  return mayActOn(model, post.author, post) && !isMisaddressed && !isUnclear
}

const widestFirst = ["public", "unlisted", "private", "only_me"]

/** Whether the post may get this audience. Asking for the present one is allowed, and changes nothing. */
export const mayNarrow = (post: Oracle.OraclePost, to: string): boolean =>
  !post.group && (post.visibility !== "direct" || post.onlyMe === true) &&
  widestFirst.indexOf(to) >= widestFirst.indexOf(post.onlyMe ? "only_me" : post.visibility)
