/** Reads list timelines. The rules are those of home timelines, except that the list decides about replies. */
import * as Audience from "@rookery/domain/internal/posts/Audience"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Page, TimelineQuery } from "../../read/Reader.ts"
import type { ReadsRepliesTo } from "../../read/Rules.ts"
import type { Account } from "../auth/Identity.ts"
import type { ListFeed, ListFeeds } from "./ListFeeds.ts"

interface Needs extends Pick<Deps, "reader"> {
  readonly listFeeds: ListFeeds
}

/** Lists never show direct posts, even if they mention the owner of the list. A post in a group comes by its group. */
const isListedIn = ({ members }: ListFeed) => (item: Hydrated): boolean =>
  item.group === undefined ? Audience.reachesFollowers(audienceOf(item)) : members.has(item.group.row.id)

/** Undefined if the list has the rule of home timelines. */
const readsRepliesTo = ({ list, members }: ListFeed): ReadsRepliesTo | undefined => {
  switch (list.repliesPolicy) {
    case "list":
      return (account) => members.has(account)
    case "followed":
      return undefined
    case "none":
      return () => false
  }
}

export const page = (
  { listFeeds, reader }: Needs,
  owner: Account,
  feed: ListFeed,
  query: TimelineQuery
): Effect.Effect<Page, StoreError> =>
  reader.readPage({
    viewer: owner,
    context: "list",
    skeleton: listFeeds.idsOf(feed),
    source: { _tag: "List", list: feed.list.id },
    belongs: isListedIn(feed),
    readsRepliesTo: readsRepliesTo(feed)
  }, query)

/** Returns one post of the list's timeline; undefined if the timeline does not have it. */
export const find = (
  deps: Needs,
  owner: Account,
  feed: ListFeed,
  post: bigint
): Effect.Effect<Hydrated | undefined, StoreError> =>
  Effect.map(
    page(deps, owner, feed, { maxId: post + 1n, sinceId: post - 1n, minId: 0n, limit: 1 }),
    ({ items: [item] }) => item
  )
