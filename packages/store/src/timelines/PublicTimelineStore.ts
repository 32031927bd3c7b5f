/** Pages of public and hashtag timelines (domain/timelines/PublicTimelines.ts) from the database. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, type Effect } from "effect"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { StoreError } from "../StoreError.ts"
import type { AuthorQuery } from "./TimelineStore.ts"

/** Restricts a page to posts with pictures, or to posts of this or of other datacenters. */
export interface PublicTimelinePageQuery extends PageQuery, WithShownTo {
  readonly onlyMedia?: boolean
  readonly origin?: "own" | "others" | undefined
}

/** Normalised tags. A post matches if it has one of `any`, each of `all` and none of `none`. */
export interface TagQuery extends PublicTimelinePageQuery {
  readonly any: ReadonlyArray<string>
  readonly all: ReadonlyArray<string>
  readonly none: ReadonlyArray<string>
}

/** Usage of a tag in public posts on one day. */
export interface TagUsageDay {
  /** Midnight UTC, in milliseconds since 1970. */
  readonly day: number
  readonly uses: number
  readonly accounts: number
}

export class PublicTimelineStore extends Context.Service<PublicTimelineStore, {
  /** Returns a page of a timeline, newest first. A short page is the end. */
  readonly page: (timeline: string, query: PublicTimelinePageQuery) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Returns a page of posts that match several tags. */
  readonly tagPage: (query: TagQuery) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Returns an author's posts with a tag. */
  readonly authorTagPage: (
    author: AccountId,
    tag: string,
    query: AuthorQuery
  ) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /**
   * Returns the last seven days of each tag, today first. For a very popular tag, counts only its newest 100,000 posts.
   * At most 100 tags.
   */
  readonly tagUsage: (
    tags: ReadonlyArray<string>
  ) => Effect.Effect<ReadonlyMap<string, ReadonlyArray<TagUsageDay>>, StoreError>
}>()("rookery/store/PublicTimelineStore") {}
