/** Applies the keyword rules that hold or refuse to what an author sends. Without such rules, it reads nothing. */
import type { Format } from "@rookery/domain/formatting/Formats"
import * as PostText from "@rookery/domain/formatting/PostText"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Media, MediaEdit } from "@rookery/domain/media/Media"
import * as Keywords from "@rookery/domain/moderation/Keywords"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import type { Watched } from "../../../cache/WatchedTables.ts"
import { type ApiError, invalid, withCode } from "../../../http/Errors.ts"

export interface Judges {
  readonly beforePublishing: Keywords.Judge | undefined
  readonly afterPublishing: Keywords.Judge | undefined
}

export interface Needs {
  readonly attachments: AttachmentStore["Service"]
  readonly keywordRules: Watched<Judges>
}

type Content = Pick<PostDraft, "parts" | "spoiler" | "text"> & {
  readonly format?: Format
  readonly poll?: { readonly options: ReadonlyArray<string> } | undefined
}

type Checked = Effect.Effect<void, ApiError | StoreError>

const needsReview = withCode(
  invalid("This text needs a moderator's approval, so it cannot be saved as an edit. Write a new post instead"),
  "edit_needs_review"
)

/** A rule that holds refuses only edits. Its keywords are not forbidden, and only the staff knows them. */
export const refusalOf = ({ action, keywords }: Keywords.Verdict): ApiError =>
  action === "hold"
    ? needsReview
    : withCode(invalid(`Validation failed: The rules of this server do not allow ${keywords}`), "keyword_refused")

/** Returns the attachments as the edits leave them. Publishing refuses those that are missing here. */
const mediaOf = (deps: Needs, author: AccountId, edits: ReadonlyArray<MediaEdit>, shown: ReadonlyArray<Media> = []) =>
  Effect.map(
    Effect.forEach(
      edits,
      Effect.fnUntraced(function*({ description, id }) {
        const media = shown.find((one) => one.id === id) ?? (yield* deps.attachments.findOwned(author, id))?.media
        return media === undefined ? [] : [description === undefined ? media : { ...media, description }]
      })
    ),
    (found): ReadonlyArray<Media> => found.flat()
  )

const judgeFor = (deps: Needs, content: Pick<Post, "parts" | "visibility">): Keywords.Judge | undefined => {
  const judge = deps.keywordRules.current().beforePublishing
  return judge !== undefined && Keywords.appliesTo(content) ? judge : undefined
}

/** `edits` change the details of the draft's attachments. */
export const ofDraft = (
  deps: Needs,
  author: AccountId,
  draft: PostDraft,
  edits: ReadonlyArray<MediaEdit> = []
): Effect.Effect<Keywords.Verdict | undefined, StoreError> => {
  const judge = judgeFor(deps, draft)
  if (judge === undefined) return Effect.undefined
  const all = (draft.media ?? []).map((id) => edits.find((edit) => edit.id === id) ?? { id })
  return Effect.map(mediaOf(deps, author, all), (media) => judge({ ...draft, media }))
}

const essenceOf = (content: Content, media: ReadonlyArray<Media>): unknown => [
  content.text,
  PostText.formatOf(content),
  content.spoiler,
  content.poll?.options,
  media.map(({ description, id }) => [id, description])
]

/**
 * Refuses an edit whose result matches a rule, also one that holds, since no version of a post can wait for a
 * moderator. An edit that keeps all texts and attachments passes, so that an approved post can still be marked sensitive.
 */
export const checkEdit = (
  deps: Needs,
  current: Post,
  edited: Content,
  edits: ReadonlyArray<MediaEdit> | undefined
): Checked => {
  const judge = judgeFor(deps, current)
  if (judge === undefined) return Effect.void
  return Effect.flatMap(mediaOf(deps, current.author, edits ?? current.media, current.media), (media) => {
    const isSame = isDeepStrictEqual(essenceOf(edited, media), essenceOf(current, current.media))
    const verdict = isSame ? undefined : judge({ ...edited, media })
    return verdict === undefined ? Effect.void : Effect.fail(refusalOf(verdict))
  })
}
