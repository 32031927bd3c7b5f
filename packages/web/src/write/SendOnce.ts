/**
 * The guard against double sending, for posts, replies, scheduled posts and messages. A draft keeps one key until the
 * server has answered, however its author changes it. The server answers a key that it knows with the post from then.
 */
import type { Api, Post } from "../api/Api.ts"
import { responseOf, unlessMissing } from "../api/Errors.ts"
import { codeOf } from "../parts/ExplainFailure.ts"
import { randomKey } from "../RandomKey.ts"
import { type Draft, draftOf, essenceOf, writtenText } from "./drafts/Draft.ts"
import type { Attempt } from "./drafts/StoredDrafts.ts"
import { create, editScheduled, type Scheduled, type Target } from "./Send.ts"

/** An attempt without an answer has published `post`, and the author has changed the draft since. */
export class PublishedEarlier extends Error {
  readonly post: Post

  constructor(post: Post) {
    super("an earlier version is published")
    this.post = post
  }
}

export const isScheduled = (sent: Post | Scheduled): sent is Scheduled => "scheduledAt" in sent

/** Returns what the server has under the id of a post. Undefined if it is deleted. */
const readBack = async (api: Api, post: Post): Promise<Draft | undefined> => {
  const source = await api.v1.statuses.$select(post.id).source.fetch().catch(unlessMissing)
  return source && draftOf(post, writtenText(source))
}

/** For `catch`: 410 says that the post of the key is deleted. */
const unlessDeleted = (error: unknown): undefined => {
  if (responseOf(error)?.status !== 410) throw error
}

/** Deletes the scheduled post that an earlier attempt may have made. Only repeating that attempt tells its id. */
const unschedule = async (api: Api, draft: Draft, target: Target, { key, scheduledAt }: Attempt): Promise<void> => {
  const sent = await create(api, { ...draft, scheduledAt }, target, key).catch((error: unknown) => {
    // The next request with the key replaces a held post.
    if (codeOf(error) === "held_for_review") return
    // The server looks for the key first, so these refusals mean that it has no such post.
    if (codeOf(error) !== "too_early" && codeOf(error) !== "limit_reached") unlessDeleted(error)
  })
  if (sent && isScheduled(sent)) await api.v1.scheduledStatuses.$select(sent.id).remove().catch(unlessMissing)
}

/**
 * Publishes or schedules one post. `before` is the stored attempt of the draft, and `save` must store the new one. The
 * caller forgets the attempt after a success, and after `PublishedEarlier`.
 */
export const sendOnce = async (
  api: Api,
  draft: Draft,
  target: Target,
  before: Attempt | undefined,
  save: (attempt: Attempt) => void
): Promise<Post | Scheduled> => {
  const key = before?.key ?? randomKey()
  save({ key, scheduledAt: draft.scheduledAt ?? before?.scheduledAt })
  if (before === undefined) return create(api, draft, target, key)
  if (draft.scheduledAt === undefined && before.scheduledAt !== undefined) await unschedule(api, draft, target, before)
  const sent = await create(api, draft, target, key).catch(unlessDeleted)
  // Nobody has seen a scheduled post, so it can take the changes.
  if (sent && isScheduled(sent)) return editScheduled(api, draft, target, sent.id)
  const stored = sent && await readBack(api, sent)
  if (sent === undefined || stored === undefined) return sendOnce(api, draft, target, undefined, save)
  const isSame = essenceOf(stored) === essenceOf(draft) && stored.visibility === draft.visibility
  if (isSame && draft.scheduledAt === undefined) return sent
  throw new PublishedEarlier(sent)
}
