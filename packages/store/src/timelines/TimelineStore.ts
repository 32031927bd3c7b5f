/** Home and author timelines read from the database. This is the truth from which windows are built. */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import type { Entry, PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, type Effect } from "effect"
import type { ModeRow } from "../author/AuthorStore.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { StoreError } from "../StoreError.ts"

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
   * Whether to include followers-only posts; direct posts are never included. Ignored with `shownTo`: then the viewer's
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

export class TimelineStore extends Context.Service<TimelineStore, {
  /**
   * Loads the windows of many readers together: the newest posts of their followees and their own, not older than
   * `since`. If older posts have arrived from other datacenters after the time of `since`, it reads back to them.
   * Returns at most `entriesMax` entries a reader, and may stop at `perAuthorMax` of an author; cutting raises the
   * floor. Leaves out unknown readers. At most 256 readers.
   */
  readonly loadWindows: (
    readers: ReadonlyArray<{ readonly reader: AccountId; readonly since: bigint }>,
    entriesMax: number,
    perAuthorMax: number
  ) => Effect.Effect<ReadonlyArray<WindowRows>, StoreError>
  /**
   * Reads a page of a home timeline with a lateral join, using the index on (author, id). Returns the newest first. A
   * short page is the end. `authorNo` is 0 for posts that are there only because of a hashtag.
   */
  readonly homePage: (reader: AccountId, query: HomeQuery) => Effect.Effect<ReadonlyArray<Entry>, StoreError>
  /** Returns a page of an author's timeline, newest first. */
  readonly authorPage: (author: AccountId, query: AuthorQuery) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Returns a page for each request, in order. `minId` must be 0, and `shownTo` must be missing. */
  readonly authorPages: (
    requests: ReadonlyArray<AuthorPageRequest>
  ) => Effect.Effect<ReadonlyArray<ReadonlyArray<PostId>>, StoreError>
  /**
   * Returns the newest post ids of each author that followers can see. Newest first, at most `limit` an author, not
   * older than `since`.
   */
  readonly newestOf: (
    authors: ReadonlyArray<{ readonly author: AccountId; readonly since: bigint }>,
    limit: number
  ) => Effect.Effect<ReadonlyMap<AccountId, ReadonlyArray<PostId>>, StoreError>
  /**
   * Returns the current follow-set version of each reader. Snapshots with another version are out of date.
   *
   * Runners get the version from `loadWindows` instead. This method stays because the releases export it.
   */
  readonly followVersions: (
    readers: ReadonlyArray<AccountId>
  ) => Effect.Effect<ReadonlyMap<AccountId, number>, StoreError>
}>()("rookery/store/TimelineStore") {}
