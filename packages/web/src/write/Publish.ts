/**
 * Publishes a draft post by post. After each step it saves what is left, so a failure or a closed tab loses no post.
 * Each post has its key until the server has answered, so another attempt doubles none.
 */
import type { Api, Post } from "../api/Api.ts"
import { isMissing, unlessMissing } from "../api/Errors.ts"
import { randomKey } from "../RandomKey.ts"
import { type Draft, draftOf, writtenOptions, writtenText } from "./drafts/Draft.ts"
import type { Attempt } from "./drafts/StoredDrafts.ts"
import { isBlank, partsOf, withParts } from "./drafts/ThreadParts.ts"
import { create, type Target } from "./Send.ts"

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

/**
 * An attempt without an answer has published a post, and the author has changed that post since. The changes are not
 * published.
 */
export class PublishedEarlier extends Error {}

/** The published beginning of the thread is deleted. Another attempt starts a new one. */
export class ThreadGone extends Error {}

/** What readers would notice, without the white space and control characters that the server may change. */
const essenceOf = ({ pictures, poll, text, visibility, warning = "" }: Draft): string =>
  [warning, text, ...poll ? writtenOptions(poll) : [], ...pictures.map(({ id }) => id), visibility]
    .join("")
    .replaceAll(/[\s\p{C}\ufffd]/gu, "")

/** Returns what the server has under the id of a post. Undefined if it is deleted. */
const readBack = async (api: Api, post: Post): Promise<Draft | undefined> => {
  const source = await api.v1.statuses.$select(post.id).source.fetch().catch(unlessMissing)
  return source && draftOf(post, writtenText(source))
}

const after = (draft: Draft, post: Post): Draft => ({
  ...draft,
  // Only the first post of a thread quotes.
  quote: undefined,
  published: { count: (draft.published?.count ?? 0) + 1, last: post.id }
})

/**
 * Publishes the first post of the draft. The server answers a key that it knows with the post from then, whatever is
 * sent now.
 */
const publishFirst = async (
  api: Api,
  { attempt: before, draft }: Progress,
  target: Target,
  steps: Steps
): Promise<Post> => {
  const first = { ...draft, more: undefined }
  const attempt = before ?? { key: randomKey(), content: JSON.stringify(first) }
  steps.save({ draft, attempt })
  const to = draft.published === undefined ? target : { replyTo: draft.published.last }
  const post = await create(api, first, to, attempt).catch((error: unknown) => {
    if (draft.published === undefined || !isMissing(error)) throw error
    steps.save({ draft: { ...draft, published: undefined }, attempt })
    throw new ThreadGone()
  }) as Post
  if (before === undefined) return post
  const stored = await readBack(api, post)
  if (stored === undefined) return publishFirst(api, { draft }, target, steps)
  if (essenceOf(stored) === essenceOf(first)) return post
  const isThread = draft.more !== undefined || draft.published !== undefined
  steps.save({ draft: isThread ? after(draft, post) : draft })
  steps.onPost(post)
  throw new PublishedEarlier()
}

/** Leaves out blank posts. The draft must not be scheduled. */
export const publishAll = async (api: Api, progress: Progress, target: Target, steps: Steps): Promise<void> => {
  const written = partsOf(progress.draft).filter((part) => !isBlank(part))
  let left: Progress | undefined = { ...progress, draft: withParts(progress.draft, written) }
  while (left !== undefined) {
    const post = await publishFirst(api, left, target, steps)
    const { draft }: Progress = left
    left = draft.more === undefined ? undefined : { draft: withParts(after(draft, post), draft.more) }
    steps.save(left)
    steps.onPost(post)
  }
}
