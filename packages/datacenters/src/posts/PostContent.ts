/** The content of a post, which other datacenters fetch from its owner. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Media } from "@rookery/domain/media/Media"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import type { Post } from "@rookery/domain/posts/Post"

/** What a replicated post (ReplicatedChange.ts) leaves out. The version is the post's. */
export interface PostContent {
  readonly id: PostId
  readonly version: number
  readonly text: string
  readonly spoiler: string
  readonly language: string | null
  readonly mentions: ReadonlyArray<{ readonly id: AccountId; readonly username: string }>
  readonly media: ReadonlyArray<Media>
  readonly parts?: PartsBlob.PartsBlob
}

export const ofPost = ({ id, language, media, mentions, parts, spoiler, text, version }: Post): PostContent =>
  PartsBlob.attach({ id, version, text, spoiler, language, mentions, media }, parts)
