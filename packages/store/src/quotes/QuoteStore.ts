/** The quotes of posts, from all datacenters. Publishing and deleting a post add and remove them. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, type Effect } from "effect"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { StoreError } from "../StoreError.ts"

export class QuoteStore extends Context.Service<QuoteStore, {
  /** Returns a page of the posts that quote `quoted`, newest first, without revoked quotes. */
  readonly page: (quoted: PostId, query: PageQuery & WithShownTo) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Detaches the quoted post for good. Idempotent. Returns false if `quoting` is not known to quote it. */
  readonly revoke: (quoted: PostId, quoting: PostId) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/QuoteStore") {}
