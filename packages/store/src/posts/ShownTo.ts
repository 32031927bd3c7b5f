/**
 * The viewer of a page of posts. With it, the database leaves out almost all posts that the visibility rules would
 * hide.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { DisplayContext, Visited } from "@rookery/domain/posts/VisibilityRules"

export interface ShownTo {
  /** Undefined if the reader is not signed in. */
  readonly viewer: AccountId | undefined
  readonly context: DisplayContext
  readonly visits?: Visited | undefined
}

/**
 * Part of queries for pages. Without `shownTo` the page can contain hidden posts, and the caller must leave them out.
 */
export interface WithShownTo {
  readonly shownTo?: ShownTo | undefined
}
