/** What may trend among the posts of one datacenter. A sparse datacenter adds up the candidates of all. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { Usages } from "../timelines/PublicTimelineStore.ts"

/** Times are milliseconds. */
export interface TrendRules {
  /** Half-life of a tag's use or of a post. */
  readonly halfLifeMillis: number
  /** Minimum number of accounts that use a tag or interact with a post. */
  readonly accountsMin: number
  /** Minimum time between two computations. Earlier calls compute nothing. */
  readonly everyMillis: number
}

/** A hashtag or link, with the number of accounts that used it lately and the sum of their weights. */
export interface Used {
  readonly key: string
  readonly accounts: number
  readonly weight: number
}

export interface UsedLink extends Used {
  readonly host: string
}

/** `accounts` have liked or reposted it. */
export interface LikedPost {
  readonly id: PostId
  readonly author: AccountId
  readonly accounts: number
}

export interface Candidates {
  readonly tags: ReadonlyArray<Used>
  readonly links: ReadonlyArray<UsedLink>
  readonly posts: ReadonlyArray<LikedPost>
}

/** What the other datacenters contribute to one computation. */
export interface Elsewhere {
  readonly candidates: ReadonlyArray<Candidates>
  readonly usages: (of: "tags" | "links", keys: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<Usages>>
  /** Whether a datacenter has failed to answer so far. */
  readonly isPartial: () => boolean
}

export const nowhere: Elsewhere = { candidates: [], usages: () => Effect.succeed([]), isPartial: () => false }

/** Which hashtags or links a list has: the heaviest `limit` of those that enough accounts used. */
export interface Cut {
  readonly accountsMin: number
  readonly limit: number
}

/** For lists that are added up: a few uses in each datacenter may make a trend together. */
export const wide: Cut = { accountsMin: 1, limit: 500 }

/** An account posts in one datacenter only, so accounts and weights can be added. */
export const sum = <A extends Used>(all: ReadonlyArray<A>, { accountsMin, limit }: Cut): ReadonlyArray<A> =>
  Array.from(
    Map.groupBy(all, ({ key }) => key).values(),
    (parts) => parts.reduce((a, b) => ({ ...a, accounts: a.accounts + b.accounts, weight: a.weight + b.weight }))
  ).filter(({ accounts }) => accounts >= accountsMin).sort((a, b) => b.weight - a.weight).slice(0, limit)
