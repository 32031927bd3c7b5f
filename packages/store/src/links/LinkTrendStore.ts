/** Which links people share in public posts, in all datacenters. `TrendStore.refresh` computes the trends. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, type Effect } from "effect"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { StoreError } from "../StoreError.ts"
import type { TagUsageDay } from "../timelines/PublicTimelineStore.ts"
import type { Candidate } from "../trends/TrendReviewStore.ts"

export interface SharedLink {
  /** A decimal number that follows from the URL. */
  readonly id: string
  /** A few of the newest posts with its card. */
  readonly posts: ReadonlyArray<PostId>
  readonly days: ReadonlyArray<TagUsageDay>
}

export class LinkTrendStore extends Context.Service<LinkTrendStore, {
  /** Ids of the links that the review allows, best first. */
  readonly trending: Effect.Effect<ReadonlyArray<string>, StoreError>
  /** What would trend without any review. A link without a decision has that of its publisher. */
  readonly candidates: Effect.Effect<ReadonlyArray<Candidate<string>>, StoreError>
  /** The hosts of these links, then all others with a decision. */
  readonly publishers: Effect.Effect<ReadonlyArray<Candidate<string>>, StoreError>
  readonly describe: (ids: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<SharedLink>, StoreError>
  /** Whether a public post has a card with this URL. */
  readonly isShared: (url: string) => Effect.Effect<boolean, StoreError>
  /** Public posts of discoverable accounts whose card has this URL, newest first. */
  readonly page: (url: string, query: PageQuery & WithShownTo) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
}>()("rookery/store/LinkTrendStore") {}
