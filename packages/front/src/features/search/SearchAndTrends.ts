/**
 * Caches results that are the same for all viewers: searches for names and tags, the directory, tag usage, and trends.
 * Each is loaded once, however many people ask, and expires soon. An overloaded front uses expired results too. The
 * caches have size limits. Visibility is decided later, for each viewer, so that old results show nothing that was
 * deleted or hidden meanwhile.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountStore, DirectoryOrder } from "@rookery/store/accounts/AccountStore"
import type { SearchStore, SpelledTag } from "@rookery/store/search/SearchStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { PublicTimelineStore, TagUsageDay } from "@rookery/store/timelines/PublicTimelineStore"
import type { TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect, Schema } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import * as SharedCache from "../../cache/SharedCache.ts"
import type { Discovery } from "../../read/Discovery.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as TagJson from "../hashtags/TagJson.ts"

/** Maximum number of people or tags that one search finds. Pages are cut from this list. */
export const foundMax = 500

export interface SearchAndTrends {
  /** Accounts with names that begin with these words (`SearchText.namesOf`), ordered by followers and influence. */
  readonly accounts: (words: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /** Accounts with this display name. */
  readonly named: (name: string) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /** The accounts at the top of the directory. */
  readonly directory: (order: DirectoryOrder, isLocal: boolean) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /**
   * Returns normalised tags with this prefix, the most used ones first. If the prefix itself is a tag, it comes before
   * them, however new it is.
   */
  readonly tags: (prefix: string) => Effect.Effect<ReadonlyArray<string>, StoreError>
  /**
   * Tags with this prefix in the latest posts. Not cached, so that a new tag is found at once. A busy front returns
   * none.
   */
  readonly recentTags: (prefix: string) => Effect.Effect<ReadonlyArray<SpelledTag>, StoreError>
  /** Returns how people wrote these normalised tags. A busy front returns none. */
  readonly spellings: (tags: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<SpelledTag>, StoreError>
  /** `Tag` entities, in order. */
  readonly tagEntities: (names: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<TagJson.Tag>, StoreError>
  /** Best first. */
  readonly trendingTags: Effect.Effect<ReadonlyArray<string>, StoreError>
  readonly trendingPosts: Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** Not cached, since it depends on the viewer. A busy front returns none. */
  readonly communityPosts: (viewerNo: number) => Effect.Effect<ReadonlyArray<bigint>, StoreError>
}

/** Maximum number of accounts in the directory. */
const directoryMax = 2_000

/** Maximum number of new tags that one search finds: a full page. */
const recentTagsMax = 40

interface Stores {
  readonly accounts: AccountStore["Service"]
  readonly search: SearchStore["Service"]
  readonly publicTimelines: PublicTimelineStore["Service"]
  readonly trends: TrendStore["Service"]
}

type Limits = FrontSettings["limits"]

/** Size limit of the cache of tag usage. */
const bytesMax = 16 * 1024 * 1024
const loadsMax = 4
const tagsPerQuery = 50

const Names = Schema.Array(Schema.String)
const PostIds = Schema.Array(Schema.BigIntFromString)
const AccountIds = Schema.Array(Schema.BigIntFromString.pipe(Schema.decodeTo(AccountId)))

const listBytes = (list: ReadonlyArray<unknown>): number => 64 + list.length * 48

const makeDays = (publicTimelines: PublicTimelineStore["Service"], millis: number) =>
  LoadingCache.make<string, ReadonlyArray<TagUsageDay>>({
    bytesMax,
    sizeOf: listBytes,
    millis,
    missingMillis: () => 0,
    batchMax: tagsPerQuery,
    loadsMax,
    load: publicTimelines.tagUsage
  })

export const make = (
  { accounts: accountStore, search, publicTimelines, trends }: Stores,
  publicUrl: string,
  limits: Limits,
  sharing: SharedCache.Sharing,
  withOthers: Discovery["tagUsage"] = Effect.succeed
): Effect.Effect<SearchAndTrends> =>
  Effect.gen(function*() {
    const shared = <V>(
      name: string,
      schema: Schema.Codec<V, unknown>,
      freshMillis: number,
      load: SharedCache.Options<V>["load"]
    ) => SharedCache.make(sharing, { name, schema, freshMillis, load })
    const accounts = yield* shared(
      "accounts",
      AccountIds,
      limits.searchCacheMillis,
      (words) => search.accounts(words.split(" "), foundMax)
    )
    const named = yield* shared("named", AccountIds, limits.searchCacheMillis, (name) => search.named(name, foundMax))
    const directories = yield* shared("directory", AccountIds, limits.searchCacheMillis, (key) => {
      const [order, place] = key.split(" ") as [DirectoryOrder, string]
      return accountStore.directory(order, place === "local", directoryMax)
    })
    const tags = yield* shared("tags", Names, limits.searchCacheMillis, (prefix) => search.tags(prefix, foundMax))
    const days = yield* makeDays(publicTimelines, limits.tagDaysMillis)
    const tagTrends = yield* shared(
      "trending-tags",
      Names,
      limits.trendsCacheMillis,
      () => Effect.map(trends.tags, (all) => all.map(({ tag }) => tag))
    )
    const postTrends = yield* shared(
      "trending-posts",
      PostIds,
      limits.trendsCacheMillis,
      () => Effect.map(trends.posts, (all): ReadonlyArray<bigint> => all.map(({ id }) => id))
    )
    const isBusy = (): boolean => sharing.isSaving() || WithoutDatabase.isActive()
    return {
      accounts: (words) => words.length === 0 ? Effect.succeed([]) : accounts(words.join(" ")),
      named,
      directory: (order, isLocal) => directories(`${order} ${isLocal ? "local" : "all"}`),
      tags: (prefix) =>
        prefix === "" ?
          Effect.succeed([]) :
          Effect.flatMap(tags(prefix), (found) =>
            found[0] === prefix
              ? Effect.succeed(found)
              : Effect.map(search.hasTag(prefix), (isNew) => isNew ? [prefix, ...found] : found)),
      recentTags: (prefix) => isBusy() ? Effect.succeed([]) : search.recentTags(prefix, recentTagsMax),
      spellings: (names) => isBusy() ? Effect.succeed([]) : search.spellings(names),
      tagEntities: (names) =>
        days.all(names).pipe(
          Effect.flatMap((local) => withOthers(new Map(names.map((name, i) => [name, local[i] ?? []])))),
          Effect.map((all) => names.map((name) => TagJson.entity(name, all.get(name)!, publicUrl)))
        ),
      communityPosts: (viewerNo) => isBusy() ? Effect.succeed([]) : trends.communityPosts(viewerNo),
      trendingTags: tagTrends("now"),
      trendingPosts: postTrends("now")
    }
  })
