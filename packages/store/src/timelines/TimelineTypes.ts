/** What `TimelineStore` takes and returns. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import type { ModeRow } from "../author/AuthorStore.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"

/** Data for building a window. */
export interface WindowRows {
  readonly reader: AccountId
  readonly readerNo: LocalNo
  /** Version of the follow set, read in the same snapshot. */
  readonly followVersion: number
  /** Local numbers of the followees and of the reader, ascending. */
  readonly followees: Uint32Array
  /**
   * Local numbers of accounts that the reader blocks, mutes or has in an exclusive list, or that block the reader;
   * ascending. `entries` has none of their posts.
   */
  readonly hidden: Uint32Array
  /** Milliseconds until the first mute ends; null if none does. */
  readonly hiddenMillis: number | null
  /** Packed by `EntryBytes`. Has every entitled post at or above both `floor` and the requested `since`. */
  readonly entries: Uint8Array
  /** 0n if there are no older posts. */
  readonly floor: bigint
  /** Followees that are not in mode `push`. */
  readonly modes: ReadonlyArray<ModeRow>
  /** Hashtags that the reader follows. `entries` has only posts of followees. */
  readonly tags: ReadonlyArray<string>
}

/**
 * Maximum number of accounts in a window that block the reader. Cutting them is safe: a block ends the follow, so their
 * posts are not delivered anyway. The reader's own blocks, mutes and lists have limits of their own.
 */
export const blockersMax = 30_000

export interface HomeQuery extends PageQuery, WithShownTo {
  /** The page has public posts with these hashtags too. */
  readonly tags?: ReadonlyArray<string>
}

export interface AuthorQuery extends PageQuery, WithShownTo {
  readonly excludeReplies: boolean
  readonly excludeReposts: boolean
  /**
   * Whether to include followers-only and "only me" posts; messages are never included. Ignored with `shownTo`: then the viewer's
   * rights decide.
   */
  readonly includePrivate: boolean
  /** Only posts with pictures. False by default. */
  readonly onlyMedia?: boolean
}

export interface AuthorPageRequest {
  readonly author: AccountId
  readonly query: AuthorQuery
}
