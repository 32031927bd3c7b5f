/** Converts between scheduled posts and their rows. */
import type { Media } from "@rookery/domain/media/Media"
import type { Review } from "@rookery/domain/moderation/Keywords"
import { PostDraft } from "@rookery/domain/posts/Post"
import * as ScheduleFailures from "@rookery/domain/posts/ScheduleFailures"
import { Exit, Schema } from "effect"
import { isDeepStrictEqual } from "node:util"
import type * as GroupNames from "../../groups/GroupNames.ts"
import { mediaOf, type StoredMedia } from "../../media/MediaRows.ts"
import * as ScheduledMentions from "./ScheduledMentions.ts"

export interface ScheduledPost {
  readonly id: bigint
  readonly draft: PostDraft
  readonly media: ReadonlyArray<Media>
  /** Milliseconds since 1970. */
  readonly scheduledAt: number
  /** Set if the post could not be published. */
  readonly failure?: ScheduleFailures.Failure
  /** Set if a keyword rule has held the post. */
  readonly review?: Review
  /** The group of the draft, as long as a name leads to it. */
  readonly group?: GroupNames.Destination
}

const encode = Schema.encodeSync(Schema.toCodecJson(PostDraft))

export const isDraft = (draft: unknown): boolean =>
  Exit.isSuccess(Schema.decodeUnknownExit(ScheduledMentions.Stored)(draft))

export const isSameDraft = (a: PostDraft, b: PostDraft): boolean => isDeepStrictEqual(encode(a), encode(b))

export interface Row {
  readonly id: bigint
  readonly draft: unknown
  readonly media: StoredMedia
  readonly scheduledAt: Date
  readonly hasFailed: boolean
  readonly failure: string | null
  readonly review: Review | null
}

export const postOf = (
  { draft, failure, hasFailed, id, media, review, scheduledAt }: Row & { readonly draft: PostDraft }
): ScheduledPost => ({
  id,
  draft,
  media: mediaOf(media),
  scheduledAt: scheduledAt.getTime(),
  ...review && { review },
  ...hasFailed && { failure: ScheduleFailures.of(failure) }
})

/** Columns of `scheduled_posts s`. */
export const columns = `s.id, s.draft, s.scheduled_at AS "scheduledAt", s.failure, s.review,
  s.attempt_at IS NULL AND coalesce(s.review, 'approved') = 'approved' AS "hasFailed",
  (SELECT jsonb_agg(m.shown ORDER BY array_position(s.media, m.id)) FROM media m WHERE m.id = ANY(s.media)) AS media`
