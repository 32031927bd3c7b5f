/** Lists of accounts. Only the datacenter that owns a person has their lists. Members may belong to any datacenter. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { RepliesPolicy } from "@rookery/domain/lists/Lists"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, type Effect } from "effect"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { AccountPage, CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

export interface ListSettings {
  readonly title: string
  readonly repliesPolicy: RepliesPolicy
  /** Whether posts of the members are left out of the owner's home timeline. */
  readonly exclusive: boolean
}

export interface List extends ListSettings {
  readonly id: bigint
  readonly owner: AccountId
}

export interface ListWithMembers extends List {
  /** Ids in 8 bytes each, big-endian and ascending. */
  readonly members: Uint8Array
}

/**
 * Result of a write. `outboxId` is set if the write changed which accounts the owner's home timeline leaves out. Then
 * the owner's UserTimeline actor must process this outbox row, which loads the home timeline again. If nobody asks it
 * to, a sweeper does so later.
 */
export interface ListWritten {
  readonly outboxId: bigint | undefined
}

/**
 * - `NotFound`: one of the accounts does not exist.
 * - `Present`: one of the accounts is in the list already.
 * - `Full`: the list would have more than `membersMax` accounts.
 */
export type MemberRefusal = "NotFound" | "Present" | "Full"

/** Operations that name the owner treat the lists of others as missing. */
export class ListStore extends Context.Service<ListStore, {
  /** Returns undefined if the owner has `listsMax` lists. */
  readonly create: (owner: AccountId, settings: ListSettings) => Effect.Effect<List | undefined, StoreError>
  /** Changes the given settings. Returns undefined if there is no such list. */
  readonly change: (
    owner: AccountId,
    list: bigint,
    to: Partial<ListSettings>
  ) => Effect.Effect<(ListWritten & { readonly list: List }) | undefined, StoreError>
  /** Returns undefined if there is no such list. */
  readonly remove: (owner: AccountId, list: bigint) => Effect.Effect<ListWritten | undefined, StoreError>
  /** Adds all accounts or none. Returns undefined if there is no such list. At most `membersMax` accounts. */
  readonly addMembers: (
    owner: AccountId,
    list: bigint,
    accounts: ReadonlyArray<AccountId>
  ) => Effect.Effect<ListWritten | MemberRefusal | undefined, StoreError>
  /** Ignores accounts that are not in the list. Returns undefined if there is no such list. */
  readonly removeMembers: (
    owner: AccountId,
    list: bigint,
    accounts: ReadonlyArray<AccountId>
  ) => Effect.Effect<ListWritten | undefined, StoreError>
  /** Returns the oldest list first. */
  readonly ofOwner: (owner: AccountId) => Effect.Effect<ReadonlyArray<List>, StoreError>
  /** Returns the owner's lists that contain the account. */
  readonly containing: (owner: AccountId, account: AccountId) => Effect.Effect<ReadonlyArray<List>, StoreError>
  readonly byId: (owner: AccountId, list: bigint) => Effect.Effect<List | undefined, StoreError>
  /** Returns the newest member first, without suspended accounts. */
  readonly members: (list: bigint, query: CursorQuery) => Effect.Effect<AccountPage, StoreError>
  /** Returns lists of many owners, in any order. Leaves out missing ones. */
  readonly withMembers: (
    lists: ReadonlyArray<Pick<List, "id" | "owner">>
  ) => Effect.Effect<ReadonlyArray<ListWithMembers>, StoreError>
  /**
   * Returns a page of the members' posts, newest first. A short page is the end. It leaves out replies that the list
   * never shows. Only if the query names the viewer, it also leaves out what depends on their relations to others.
   */
  readonly page: (list: List, query: PageQuery & WithShownTo) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
}>()("rookery/store/ListStore") {}
