/** Reads list timelines. The rules are those of home timelines, except that the list decides about replies. */
import * as Audience from "@rookery/domain/posts/Audience"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Page, TimelineQuery } from "../../read/Reader.ts"
import type { ReadsRepliesTo } from "../../read/Rules.ts"
import type { Account } from "../auth/Identity.ts"
import type { CachedList, ListCache } from "./ListCache.ts"

interface Needs extends Pick<Deps, "reader"> {
  readonly listCache: ListCache
}

/** Lists never show direct posts, even if they mention the owner of the list. A post in a group comes by its group. */
const isListedIn = ({ members }: CachedList) => (item: Hydrated): boolean =>
  item.group === undefined ? Audience.reachesFollowers(audienceOf(item)) : members.has(item.group.row.id)

/** Undefined if the list has the rule of home timelines. */
const readsRepliesTo = ({ list, members }: CachedList): ReadsRepliesTo | undefined => {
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
  { listCache, reader }: Needs,
  owner: Account,
  cached: CachedList,
  query: TimelineQuery
): Effect.Effect<Page, StoreError> =>
  reader.readPage({
    viewer: owner,
    context: "list",
    skeleton: listCache.idsOf(cached),
    source: { _tag: "List", list: cached.list.id },
    belongs: isListedIn(cached),
    readsRepliesTo: readsRepliesTo(cached)
  }, query)

/** Returns one post of the list's timeline; undefined if the timeline does not have it. */
export const find = (
  deps: Needs,
  owner: Account,
  cached: CachedList,
  post: bigint
): Effect.Effect<Hydrated | undefined, StoreError> =>
  Effect.map(
    page(deps, owner, cached, { maxId: post + 1n, sinceId: post - 1n, minId: 0n, limit: 1 }),
    ({ items: [item] }) => item
  )
