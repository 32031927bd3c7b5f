/**
 * Port: reads about everybody's posts, such as search and public timelines. A sparse datacenter lacks the rows for them,
 * so it asks all others and merges their answers with its own.
 */
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import type { LinkTrendStore } from "@rookery/store/links/LinkTrendStore"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import type { PublicTimelinePageQuery, TagQuery, Usages } from "@rookery/store/timelines/PublicTimelineStore"
import { Effect, identity } from "effect"
import type { Completion } from "./Owners.ts"

/** A timeline to which every datacenter contributes. */
export type OpenTimeline =
  | { readonly _tag: "Public" }
  | { readonly _tag: "Tags" } & Pick<TagQuery, "any" | "all" | "none">
  | { readonly _tag: "Link"; readonly url: string }

export type TimelineFilter = Pick<PublicTimelinePageQuery, "onlyMedia" | "origin">

/** Returns a store whose reads cover the other datacenters too. */
type Widen<Store> = (store: Store) => Store

export interface Discovery {
  /** Whether a datacenter of this site owns the id. That is what `local` means in the API. */
  readonly isAtSite: (id: bigint) => boolean
  /** The numbers of the other datacenters of this site. */
  readonly otherCells: () => ReadonlyArray<number>
  readonly timeline: (timeline: OpenTimeline, filter: TimelineFilter) => Completion | undefined
  readonly tagUsage: (local: Usages) => Effect.Effect<Usages>
  /** Posts and hashtags. */
  readonly search: Widen<SearchStore["Service"]>
  /** The directory, and the statistics of the site. */
  readonly accounts: Widen<AccountStore["Service"]>
  readonly links: Widen<LinkTrendStore["Service"]>
  readonly forYou: Widen<ForYouStore["Service"]>
  /**
   * Whether merged lists that are cached now may lack a datacenter. Read it after the lists. Timeline pages and search
   * results carry their own flag.
   */
  readonly isPartial: Effect.Effect<boolean>
  /** The same, for lists that contain trends. */
  readonly areTrendsPartial: Effect.Effect<boolean>
}

/** For a single datacenter. */
export const none: Discovery = {
  isAtSite: () => true,
  otherCells: () => [],
  timeline: () => undefined,
  tagUsage: Effect.succeed,
  search: identity,
  accounts: identity,
  links: identity,
  forYou: identity,
  isPartial: Effect.succeed(false),
  areTrendsPartial: Effect.succeed(false)
}
