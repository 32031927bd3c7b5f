/** Conversations: threads of direct posts. Each participant has their own row. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, type Effect } from "effect"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

export interface Conversation {
  readonly id: bigint
  readonly account: AccountId
  /** The other participants, without the owner of this row. */
  readonly people: ReadonlyArray<AccountId>
  readonly lastPost: PostId
  readonly unread: boolean
}

export interface WithPeople {
  /** Selects the conversations with exactly these other participants. Suspended and deleted accounts do not count. */
  readonly people?: ReadonlyArray<AccountId>
}

export class ConversationStore extends Context.Service<ConversationStore, {
  /** Returns the latest first. Cursors are ids of the last post. */
  readonly list: (account: AccountId, query: CursorQuery) => Effect.Effect<ReadonlyArray<Conversation>, StoreError>
  /** Returns direct posts of the conversations of an account, newest first. A short page is the end. */
  readonly posts: (
    account: AccountId,
    query: PageQuery & WithShownTo & WithPeople
  ) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Returns the current conversation of each given account that the direct post belongs to. */
  readonly ofPost: (
    post: PostId,
    accounts: ReadonlyArray<AccountId>
  ) => Effect.Effect<ReadonlyArray<Conversation>, StoreError>
  /** Returns undefined if the account has no such conversation. */
  readonly setUnread: (
    account: AccountId,
    id: bigint,
    unread: boolean
  ) => Effect.Effect<Conversation | undefined, StoreError>
  /** Removes the conversation from the account's list until it gets a new post. Returns false if there is none. */
  readonly remove: (account: AccountId, id: bigint) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/ConversationStore") {}
