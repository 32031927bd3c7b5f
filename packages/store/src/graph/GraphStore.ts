/** The follow graph as lists of local numbers, and what suggestions need besides. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/**
 * What the graph knows about an account:
 * - `followees`, `followers`: whom the account follows, and who follows it.
 * - `dismissed`: suggestions that it does not want to see again.
 * - `community`: a single number above 0, from the published run of the whole-graph job (GraphRunStore.ts). Empty if
 *   there is none.
 * - `facts`: the sum of `facts` in domain/graph/FollowVisibility.ts, and then the numbers of {@link factWords}.
 */
export type GraphListKind = "followees" | "followers" | "dismissed" | "community" | "facts"

/**
 * Positions in the list `facts`. They find the account's actors, and show whether these are up to date. Versions are
 * cut to 32 bits.
 */
export const factWords = { shard: 1, idHigh: 2, idLow: 3, followVersion: 4, edgeSequence: 5 } as const

export interface GraphList {
  readonly no: number
  /** Local numbers are ascending. */
  readonly numbers: Uint32Array
}

export interface NumberedAccount {
  readonly id: AccountId
  readonly no: number
}

export interface LatestFollowees {
  readonly id: AccountId
  readonly followees: ReadonlyArray<AccountId>
}

/** Maximum length of a list. If there are more follows, the list has the latest ones. */
export const graphListMax = 20_000

/** Maximum suggestions that one account can dismiss. Beyond it, the oldest are forgotten. */
export const dismissedMax = 1_000

export interface PopularAccount {
  readonly no: number
  /** The account's share of all follows. */
  readonly share: number
}

export class GraphStore extends Context.Service<GraphStore, {
  /** Returns lists in any order, without unknown accounts. At most 512 accounts. */
  readonly lists: (
    kind: GraphListKind,
    nos: ReadonlyArray<number>
  ) => Effect.Effect<ReadonlyArray<GraphList>, StoreError>
  /** Returns the local numbers of accounts, in any order, without unknown ones. */
  readonly numbersOf: (ids: ReadonlyArray<AccountId>) => Effect.Effect<ReadonlyArray<NumberedAccount>, StoreError>
  /** Returns those accounts that another datacenter owns. */
  readonly remoteAmong: (nos: ReadonlyArray<number>) => Effect.Effect<ReadonlyArray<NumberedAccount>, StoreError>
  /**
   * Returns the latest followees of accounts of this datacenter, at most `limit` of each. Leaves out accounts that hide
   * them, and locked ones.
   */
  readonly latestFollowees: (
    ids: ReadonlyArray<AccountId>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<LatestFollowees>, StoreError>
  /** Returns the most followed accounts that may be suggested. This reads all accounts. */
  readonly popular: (limit: number) => Effect.Effect<ReadonlyArray<PopularAccount>, StoreError>
  /** The published run of the whole-graph job. Communities change with it. */
  readonly publishedRun: Effect.Effect<bigint | undefined, StoreError>
  /** Returns the authors of the latest public posts with these hashtags, those with most posts first. */
  readonly authorsOf: (tags: ReadonlyArray<string>, limit: number) => Effect.Effect<ReadonlyArray<number>, StoreError>
  /** Does nothing if `target` does not exist. */
  readonly dismiss: (account: AccountId, target: AccountId) => Effect.Effect<void, StoreError>
}>()("rookery/store/GraphStore") {}
