/**
 * Publishes, edits and schedules posts. A post is sent at once, and "Undo" deletes it again. If the app waited with
 * sending instead, a post that it had confirmed would be lost with the tab.
 */
import type { Code } from "@rookery/domain/errors/ErrorCodes"
import { contentTypes } from "@rookery/domain/formatting/Formats"
import { diskFull } from "@rookery/domain/media/SpaceRefusals"
import type { QueryClient } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import type { Api, Entity, Post } from "../api/Api.ts"
import { addNewest, addReply, changePost } from "../api/Cache.ts"
import { busySeconds, unlessMissing, waitAfter } from "../api/Errors.ts"
import { showQuoted } from "../api/Freshness.ts"
import { isInPrivateGroup } from "../groups/Group.ts"
import { addToThreads, removeFromThreads } from "../groups/threads/Threads.ts"
import { isOnline } from "../offline/Network.ts"
import { codeOf, explainFailure } from "../parts/ExplainFailure.ts"
import { addOwnPost } from "../timelines/OwnPosts.ts"
import * as Times from "../words/Times.ts"
import type { Locale, Words } from "../words/Words.ts"
import { type Draft, type DraftPicture, fieldsOf, focusText, formatSent } from "./drafts/Draft.ts"
import { keepsTime } from "./drafts/Schedule.ts"

/** What somebody writes: a new post, an answer, a new version of a post, or of a scheduled one. */
export interface Target {
  readonly replyTo?: string | undefined
  readonly edit?: string | undefined
  readonly scheduled?: string | undefined
}

/** Sends descriptions and focal points of uploaded pictures. */
const describe = async (api: Api, pictures: ReadonlyArray<DraftPicture>): Promise<void> => {
  const changed = pictures.filter(({ isChanged }) => isChanged === true)
  // An earlier attempt may have published a missing picture already. Otherwise the server refuses the post and says
  // why.
  await Promise.all(
    changed.map(({ description, focus, id }) =>
      api.v1.media.$select(id).update({ description, focus: focusText(focus) }).catch(unlessMissing)
    )
  )
}

const parametersOf = (draft: Draft) => {
  const format = formatSent(draft, draft.text)
  return { ...fieldsOf(draft, Date.now()), ...format && { contentType: contentTypes[format] } }
}

const parametersOfNew = (draft: Draft, replyTo: string | undefined) => {
  const at = draft.scheduledAt === undefined ? {} : { scheduledAt: new Date(draft.scheduledAt).toISOString() }
  const { replyPolicy, visibility } = draft
  const policy = replyPolicy === undefined || visibility === "direct" || visibility === "only_me" ? {} : { replyPolicy }
  // The composer has promised the author's followers, whatever the setting for other apps says.
  const reply = { inReplyToId: replyTo, ...visibility === "private" && { asComment: false } }
  return { ...parametersOf(draft), ...at, ...(replyTo === undefined ? policy : reply) }
}

export type Scheduled = Pick<Entity<"ScheduledStatus">, "id" | "scheduledAt">

/** Publishes a new post, or schedules it. Only `SendOnce.ts` may call it. */
export const create = async (api: Api, draft: Draft, { replyTo }: Target, key: string): Promise<Post | Scheduled> => {
  await describe(api, draft.pictures)
  const meta = { requestInit: { headers: { "Idempotency-Key": key } } }
  return api.v1.statuses.create(parametersOfNew(draft, replyTo), meta)
}

/** The server keeps what an edit of a scheduled post leaves out. */
const cleared = {
  contentType: contentTypes.plain,
  groupId: null,
  inReplyToId: null,
  mediaIds: [],
  poll: null,
  quotedStatusId: null,
  replyPolicy: null
}

/** Replaces the content and the time of a scheduled post. */
export const editScheduled = async (api: Api, draft: Draft, { replyTo }: Target, id: string): Promise<Scheduled> => {
  await describe(api, draft.pictures)
  // The server refuses a near time even if it is the post's own, and the field for the time has no seconds.
  const sent = keepsTime(draft, Date.now()) ? { ...draft, scheduledAt: undefined } : draft
  const fields = { ...cleared, ...parametersOfNew(sent, replyTo) }
  return api.v1.scheduledStatuses.$select(id).update(fields)
}

/** Saves a new version of a post. */
export const edit = (api: Api, draft: Draft, id: string): Promise<Post> =>
  api.v1.statuses.$select(id).update({
    ...parametersOf(draft),
    // An edit does not change who reads a post.
    visibility: undefined,
    mediaIds: draft.pictures.map((picture) => picture.id),
    mediaAttributes: draft.pictures.map((picture) => ({
      id: picture.id,
      description: picture.description,
      focus: focusText(picture.focus)
    }))
  })

const countReply = (queries: QueryClient, { inReplyToId }: Post, difference: number): void => {
  if (inReplyToId) {
    changePost(queries, inReplyToId, (parent) => ({
      ...parent,
      repliesCount: Math.max(0, parent.repliesCount + difference)
    }))
  }
}

/** Shows a new post everywhere at once. The later posts of a new thread are no answers. */
export const showPublished = (queries: QueryClient, post: Post, isAnswer = Boolean(post.inReplyToId)): void => {
  void addOwnPost(queries, post, isAnswer)
  const tabs = { posts: !isAnswer, replies: true, media: post.mediaAttachments.length > 0 }
  const isOnProfile = !isInPrivateGroup(post) && post.audience !== "comment"
  for (const show of ["posts", "replies", "media"] as const) {
    if (tabs[show] && isOnProfile) addNewest(queries, { kind: "account", id: post.account.id, show }, post)
  }
  addReply(queries, post)
  addToThreads(queries, post, true)
  countReply(queries, post, 1)
  showQuoted(queries, post)
}

/** Deletes a post. It disappears from all lists when the server has confirmed it. A redraft needs its media. */
export const remove = async (
  api: Api,
  queries: QueryClient,
  post: Post,
  params?: { readonly deleteMedia: true }
): Promise<void> => {
  const deleted = await api.v1.statuses.$select(post.id).remove(params)
  changePost(queries, post.id, () => undefined)
  countReply(queries, post, -1)
  removeFromThreads(queries, post.id)
  showQuoted(queries, deleted)
}

/** Says what went wrong, and what to do. With the `language` of the words, it also says how long to wait. */
export const problemOf = (error: unknown, words: Words["write"], language?: string): string => {
  if (!isOnline()) return words.offline
  if (!(error instanceof MastoHttpError)) return words.notSent
  if (error.statusCode === 401) return words.loggedOut
  if (error.message === diskFull) return words.diskFull
  if (error.statusCode === 429) {
    const seconds = waitAfter(error)
    return seconds && language ? words.tooManyUntil(Times.after(seconds, language)) : words.tooMany
  }
  if (error.statusCode === 404) return words.parentMissing
  const busy = busySeconds(error)
  if (busy && language) return words.busyUntil(Times.after(busy, language))
  return error.statusCode >= 500 ? words.notSent : words.refused(error.message.replace(/^Validation failed: /, ""))
}

/** After these, the same text can be sent again, so the writer should know that it is saved. */
const passing: ReadonlyArray<Code> = ["disk_full", "rate_limited", "server_error", "unauthorized", "unavailable"]

/** Says why a post or a message was not sent. */
export const explainUnsent = (error: unknown, { code: language, words }: Locale, { replyTo }: Target = {}): string => {
  const code = codeOf(error)
  if (code === "upgrading") return words.write.audienceWaits
  return code === undefined || passing.includes(code) || (code === "not_found" && replyTo !== undefined)
    ? problemOf(error, words.write, language)
    : explainFailure(error, words)
}
