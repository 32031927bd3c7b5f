/**
 * Publishes a draft post by post, or schedules it. After each step it saves what is left, so a failure or a closed tab
 * loses no post.
 */
import type { Api, Post } from "../api/Api.ts"
import { isMissing, unlessMissing } from "../api/Errors.ts"
import { codeOf } from "../parts/ExplainFailure.ts"
import type { Draft } from "./drafts/Draft.ts"
import type { Attempt } from "./drafts/StoredDrafts.ts"
import { isBlank, partsOf, withParts } from "./drafts/ThreadParts.ts"
import { editScheduled, type Scheduled, type Target } from "./Send.ts"
import { isScheduled, PublishedEarlier, sendOnce } from "./SendOnce.ts"

export interface Progress {
  /** What is not published yet. */
  readonly draft: Draft
  /** The attempt to publish its first post, if no answer came. */
  readonly attempt?: Attempt | undefined
}

interface Steps {
  /** Gets what is left, and undefined at the end. */
  readonly save: (progress: Progress | undefined) => void
  readonly onPost: (post: Post) => void
}

/** The scheduled post was published or deleted during the edit. Another attempt makes a new post. */
export class ScheduledGone extends Error {}

/** The published beginning of the thread is deleted. Another attempt starts a new one. */
export class ThreadGone extends Error {}

/** A keyword rule holds a post for a moderator. Later posts of its thread cannot reply to it yet, so they stay a draft. */
export class Held extends Error {
  readonly hasRest: boolean

  constructor(hasRest: boolean) {
    super("the post waits for a moderator")
    this.hasRest = hasRest
  }
}

const after = (draft: Draft, post: Post): Draft => ({
  ...draft,
  // Only the first post of a thread quotes.
  quote: undefined,
  published: { count: (draft.published?.count ?? 0) + 1, last: post.id }
})

const sendFirst = (api: Api, progress: Progress, target: Target, steps: Steps): Promise<Post | Scheduled> => {
  const { draft } = progress
  let { attempt } = progress
  const save = (next: Attempt): void => {
    attempt = next
    steps.save({ draft, attempt })
  }
  const to = draft.published === undefined ? target : { replyTo: draft.published.last }
  return sendOnce(api, { ...draft, more: undefined }, to, attempt, save).catch((error: unknown) => {
    if (codeOf(error) === "held_for_review") {
      steps.save(draft.more && { draft: withParts({ ...draft, quote: undefined }, draft.more) })
      throw new Held(draft.more !== undefined)
    }
    if (error instanceof PublishedEarlier) {
      const isThread = draft.more !== undefined || draft.published !== undefined
      steps.save({ draft: isThread ? after(draft, error.post) : draft })
      steps.onPost(error.post)
    }
    if (draft.published === undefined || !isMissing(error)) throw error
    steps.save({ draft: { ...draft, published: undefined }, attempt })
    throw new ThreadGone()
  })
}

/**
 * Saves the edit of a scheduled post. If the draft has no time any more, it deletes the scheduled post instead, and
 * returns the draft to publish. In this order, the two can never both appear.
 */
const replaceScheduled = async (
  api: Api,
  draft: Draft,
  target: Target,
  id: string,
  steps: Steps
): Promise<Progress | undefined> => {
  const scheduled = api.v1.scheduledStatuses.$select(id)
  const detached: Progress = { draft: { ...draft, isDetached: true } }
  try {
    await (draft.scheduledAt === undefined ? scheduled.remove() : editScheduled(api, draft, target, id))
  } catch (error) {
    // 404 can also be about the parent, the quoted post or the group.
    if (!isMissing(error) || await scheduled.fetch().catch(unlessMissing)) throw error
    steps.save(detached)
    throw new ScheduledGone()
  }
  const left = draft.scheduledAt === undefined ? detached : undefined
  steps.save(left)
  return left
}

/** Leaves out blank posts. A draft with a time has only one post. */
export const publishAll = async (api: Api, progress: Progress, target: Target, steps: Steps): Promise<void> => {
  const written = withParts(progress.draft, partsOf(progress.draft).filter((part) => !isBlank(part)))
  let left: Progress | undefined = target.scheduled === undefined || written.isDetached
    ? { ...progress, draft: written }
    : await replaceScheduled(api, written, target, target.scheduled, steps)
  while (left !== undefined) {
    const sent = await sendFirst(api, left, target, steps)
    if (isScheduled(sent)) return steps.save(undefined)
    const { draft }: Progress = left
    left = draft.more === undefined ? undefined : { draft: withParts(after(draft, sent), draft.more) }
    steps.save(left)
    steps.onPost(sent)
  }
}
