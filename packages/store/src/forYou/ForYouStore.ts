/** What readers of "For you" have chosen and seen, their ranked lists, and the sources that are the same for all. */
import type { Controls, ShowLess } from "@rookery/domain/forYou/Controls"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface Choices {
  readonly controls: Controls
  /** Newest first. */
  readonly showLess: ReadonlyArray<ShowLess>
}

export interface History {
  /** The posts on the reader's latest pages. */
  readonly seen: ReadonlyArray<bigint>
  /** The reader's latest likes, newest first. */
  readonly liked: ReadonlyArray<bigint>
}

export const seenMax = 2_000
export const likedMax = 500

/** A reader has this many lists, one for each open tab or device. Each lasts a day at least. */
export const listsMax = 4

export interface StoredList {
  readonly id: bigint
  /** The front decides the format. */
  readonly entries: string
}

export class ForYouStore extends Context.Service<ForYouStore, {
  readonly choices: (reader: AccountId) => Effect.Effect<Choices, StoreError>
  readonly history: (reader: AccountId) => Effect.Effect<History, StoreError>
  /** Missing values stay as they are. */
  readonly setControls: (reader: AccountId, change: Partial<Controls>) => Effect.Effect<void, StoreError>
  readonly addShowLess: (reader: AccountId, less: ShowLess) => Effect.Effect<void, StoreError>
  /** Without a post, removes all. */
  readonly removeShowLess: (reader: AccountId, postId: bigint | undefined) => Effect.Effect<void, StoreError>
  /** Stores a list, marks its first page as seen, and returns the list's id. */
  readonly addList: (
    reader: AccountId,
    entries: string,
    seen: ReadonlyArray<bigint>
  ) => Effect.Effect<bigint, StoreError>
  /** Returns one list, or all. Newest first. */
  readonly lists: (reader: AccountId, id?: bigint) => Effect.Effect<ReadonlyArray<StoredList>, StoreError>
  readonly markSeen: (reader: AccountId, postIds: ReadonlyArray<bigint>) => Effect.Effect<void, StoreError>
  /**
   * Returns the newest public posts of discoverable authors, at most three of each. It leaves out authors who are
   * younger than `newAccountMillis`, unless the server itself is less than twice as old.
   */
  readonly newest: (newAccountMillis: number) => Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** The newest posts that moderators have rejected as trends. */
  readonly rejected: Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** Returns those posts that enough accounts above that age liked or reposted, most of them first. */
  readonly backedByEstablished: (
    postIds: ReadonlyArray<bigint>,
    newAccountMillis: number
  ) => Effect.Effect<ReadonlyArray<bigint>, StoreError>
}>()("rookery/store/ForYouStore") {}
