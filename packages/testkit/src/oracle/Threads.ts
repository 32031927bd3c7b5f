/** The reference model's rules for replies: policies, locks and hidden replies. */
import * as Oracle from "../Oracle.ts"
import { groupOf, mayActOn, mayOpen, type Model, moderates, type ThreadRules } from "./Groups.ts"

type Post = Oracle.OraclePost
type Placed = Pick<Post, "author" | "commentOn" | "group" | "onlyMe" | "replyTo" | "visibility">

export const { isMessage } = Oracle

export const firstPostOf = (model: Model, post: Post): Post =>
  post.replyTo === null ? post : firstPostOf(model, model.posts.get(post.replyTo)!)

/** The rules of the thread that the post is in, to read or to change. */
export const rulesOf = (model: Model, post: Post): ThreadRules => {
  const { id } = firstPostOf(model, post)
  if (!model.threads.has(id)) model.threads.set(id, { policy: "everybody", hidden: new Set(), isLocked: false })
  return model.threads.get(id)!
}

export const mayHavePolicy = (post: Placed): boolean => post.replyTo === null && !isMessage(post)

/** Why the thread of the post takes no reply from the person. A policy ends with the first post, and a lock does not. */
export const refusalFor = (model: Model, person: bigint, post: Post): string | undefined => {
  const [first, { isLocked, policy }] = [firstPostOf(model, post), rulesOf(model, post)]
  if (isLocked && !moderates(groupOf(model, first), person)) return "locked"
  if (first.deleted || first.author === person || moderates(groupOf(model, first), person)) return undefined
  const isMentioned = Oracle.mentionedIn(model, first).includes(person)
  const admitted = {
    everybody: true,
    followers: isMentioned || model.follows.get(person)!.has(first.author),
    mentioned: isMentioned,
    nobody: false
  }
  return admitted[policy] ? undefined : policy
}

/** Whether the thread takes the reply, or the group the new thread. */
export const takes = (model: Model, post: Placed): boolean => {
  const [parent, group] = [model.posts.get(post.replyTo ?? 0n), groupOf(model, post)]
  if (parent === undefined) return group?.onlyModeratorsStart !== true || moderates(group, post.author)
  const first = firstPostOf(model, parent)
  const isBlocked = !first.deleted && Oracle.isBlocked(model, post.author, first.author) &&
    !moderates(groupOf(model, first), post.author)
  return (isMessage(parent) && isMessage(post)) || (!isBlocked && refusalFor(model, post.author, parent) === undefined)
}

/** Whether the person may hide the post from its thread, or show it again. */
export const mayHide = (model: Model, person: bigint, post: Post): boolean => {
  const first = firstPostOf(model, post)
  const isAddressed = post.visibility === "private"
    ? Oracle.mentionedIn(model, post).includes(person)
    : Oracle.isWrittenFor(model, person, post)
  return first !== post && first.author === person && mayActOn(model, person, first) && !isMessage(post) &&
    (isAddressed || isHidden(model, post) || mayOpen(model, person, post))
}

export const isHidden = (model: Model, post: Post): boolean => rulesOf(model, post).hidden.has(post.id)
