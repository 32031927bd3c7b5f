/** Votes in polls. PostStore.ts writes the polls themselves, with their posts. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface Vote {
  readonly postId: PostId
  readonly account: AccountId
  /** From Poll.choicesSum. Not 0. */
  readonly choices: number
}

/**
 * - `Counted`: the vote is in the totals.
 * - `Voted`: the account voted before. In a poll with several choices, it may add others later.
 * - `Expired`: the poll has ended.
 * - `NoChoice`: an option does not exist, or there are several where one is allowed.
 * - `Own`: the account's own poll.
 * - `NotFound`: there is no such poll, or one of the two accounts blocks the other.
 */
export type VoteResult = "Counted" | "Voted" | "Expired" | "NoChoice" | "Own" | "NotFound"

export class PollStore extends Context.Service<PollStore, {
  /** Counts votes in one transaction. Returns results in the order of the votes. At most 1,000. */
  readonly vote: (votes: ReadonlyArray<Vote>) => Effect.Effect<ReadonlyArray<VoteResult>, StoreError>
  /** Returns what each account chose in each poll. Leaves out pairs without a vote. At most 2,000 pairs. */
  readonly votes: (pairs: ReadonlyArray<Omit<Vote, "choices">>) => Effect.Effect<ReadonlyArray<Vote>, StoreError>
  /**
   * Notifies some people of polls that have ended: authors, and those who voted. Returns how many polls it worked on.
   * Repeat it until it returns 0. Each person is notified once, even if several processes call it, or one dies.
   */
  readonly notifyEnded: Effect.Effect<number, StoreError>
}>()("rookery/store/PollStore") {}
