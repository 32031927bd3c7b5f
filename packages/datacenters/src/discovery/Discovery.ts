/** Implements the port `Discovery` of fronts. */
import type { Discovery } from "@rookery/front/read/Discovery"
import * as WithoutDatabase from "@rookery/front/read/WithoutDatabase"
import type { FrontLimits } from "@rookery/front/Settings"
import { newestMax } from "@rookery/store/forYou/ForYouStore"
import { withOthers } from "@rookery/store/hashtags/TagUsage"
import { samplesMax } from "@rookery/store/links/LinkTrendStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect } from "effect"
import { isAtSite } from "../Datacenters.ts"
import * as GossipContext from "../gossip/GossipContext.ts"
import type { RequestKind } from "../messages/JsonMessage.ts"
import * as Requests from "../messages/requests/DiscoveryRequests.ts"
import type { RetentionWatch } from "../rows/RetentionWatch.ts"
import * as Topology from "../Topology.ts"
import * as FoundPosts from "./FoundPosts.ts"
import * as Gathering from "./Gathering.ts"
import * as OpenTimelines from "./OpenTimelines.ts"

export type Lifetimes = Pick<FrontLimits, "searchCacheMillis" | "tagDaysMillis" | "trendsCacheMillis">

/** For answers whose merged list is cached again by the feature. */
const shortMillis = 1_000

/** Returns a function that gives the answers to a kind of request, and notes when some are missing. */
type Lists = <Q, A>(
  kind: RequestKind<Q, A>,
  times?: Gathering.Times
) => Effect.Effect<(question: Q, scope?: Gathering.Scope) => Effect.Effect<ReadonlyArray<A>>>

const mergeWithRemote = <A, B, C, E>(
  local: Effect.Effect<A, E>,
  others: Effect.Effect<B>,
  merge: (local: A, others: B) => C
) => Effect.zipWith(local, others, merge, { concurrent: true })

const descending = (a: bigint, b: bigint): number => a < b ? 1 : -1

const tagSearch = Effect.fnUntraced(function*(lists: Lists) {
  const [found, spelled] = [yield* lists(Requests.tags), yield* lists(Requests.spellings)]
  const widen: Discovery["search"] = (store) => ({
    ...store,
    tags: (prefix, limit) =>
      mergeWithRemote(store.countedTags(prefix, limit), found({ prefix }), (local, others) => {
        const sums = new Map<string, number>()
        for (const { posts, tag } of [...local, ...others.flatMap(({ indexed }) => indexed)]) {
          sums.set(tag, tag === prefix ? Infinity : (sums.get(tag) ?? 0) + posts)
        }
        return [...sums].sort(([a, ofA], [b, ofB]) => ofB - ofA || (a < b ? -1 : 1)).slice(0, limit).map(([tag]) => tag)
      }),
    hasTag: (prefix) =>
      mergeWithRemote(
        store.hasTag(prefix),
        found({ prefix }),
        (local, others) => local || others.some(({ exists }) => exists)
      ),
    recentTags: (prefix, limit) =>
      mergeWithRemote(store.recentTags(prefix, limit), found({ prefix }), (local, others) =>
        [
          // Only the owner of a post has its text, and so the spelling.
          ...new Map([...local, ...others.flatMap(({ recent }) => recent)].map((one) => [one.tag, one])).values()
        ].slice(0, limit)),
    spellings: (all) =>
      Effect.flatMap(store.spellings(all), (local) => {
        const tags = all.filter((tag) => !local.some((one) => one.tag === tag))
        return tags.length === 0
          ? Effect.succeed(local)
          : Effect.map(spelled({ tags }), (others) => [...local, ...others.flatMap(({ spellings }) => spellings)])
      })
  })
  return widen
})

const accounts = Effect.fnUntraced(function*(topology: Topology.Linked, lists: Lists) {
  const active = yield* lists(Requests.directory)
  const slow = { cacheMillis: shortMillis, waitMillis: 2_000 }
  const [totals, activity] = [yield* lists(Requests.totals, slow), yield* lists(Requests.activity, slow)]
  const site = { among: (datacenter: number) => topology.datacenters.cells.includes(datacenter) }
  const widen: Discovery["accounts"] = (store) => ({
    ...store,
    directory: (order, isLocal, limit) =>
      mergeWithRemote(
        store.directoryEntries({ order, isLocal, limit, cells: Topology.otherCells(topology) }),
        order === "new" ? Effect.succeed([]) : active({ limit }, isLocal ? site : {}),
        (local, others) =>
          [...local, ...others.flatMap((one) => one.accounts)].sort((a, b) => b.at - a.at || descending(a.id, b.id))
            .slice(0, limit).map(({ id }) => id)
      ),
    totals: mergeWithRemote(store.totals, totals({}, site), (local, others) =>
      others.reduce((a, b) => ({
        accounts: a.accounts + b.accounts,
        posts: a.posts + b.posts,
        activeMonth: a.activeMonth + b.activeMonth
      }), local)),
    activity: mergeWithRemote(
      store.activity,
      activity({}, site),
      (local, others) =>
        local.map((own) =>
          others.flatMap(({ weeks }) => weeks).filter(({ week }) => week === own.week).reduce((a, b) => ({
            week: a.week,
            posts: a.posts + b.posts,
            logins: a.logins + b.logins,
            registrations: a.registrations + b.registrations
          }), own)
        )
    )
  })
  return widen
})

const links = Effect.fnUntraced(function*(lists: Lists) {
  const [described, shared] = [yield* lists(Requests.links), yield* lists(Requests.isShared)]
  const widen: Discovery["links"] = (store) => ({
    ...store,
    describe: (ids) =>
      ids.length === 0 ?
        Effect.succeed([]) :
        mergeWithRemote(store.describe(ids), described({ ids }), (local, others) => {
          const byId = Map.groupBy(others.flatMap((one) => one.links), ({ id }) => id)
          return local.map(({ days, id, posts }) => {
            const parts = byId.get(id) ?? []
            return {
              id,
              posts: [...posts, ...parts.flatMap((part) => part.posts)].sort(descending).slice(0, samplesMax),
              days: withOthers(new Map([[id, days]]), parts.map((part) => new Map([[id, part.days]]))).get(id)!
            }
          })
        }),
    isShared: (url) =>
      mergeWithRemote(
        store.isShared(url),
        shared({ url }),
        (local, others) => local || others.some(({ isShared }) => isShared)
      )
  })
  return widen
})

const forYou = Effect.fnUntraced(function*(lists: Lists) {
  const [newest, backed] = [yield* lists(Requests.newest), yield* lists(Requests.backers)]
  const widen: Discovery["forYou"] = (store) => ({
    ...store,
    newest: (newAccountMillis) =>
      mergeWithRemote(
        store.newest(newAccountMillis),
        newest({ newAccountMillis }),
        (local, others) => [...local, ...others.flatMap(({ ids }) => ids)].sort(descending).slice(0, newestMax)
      ),
    backedByEstablished: (ids, newAccountMillis) =>
      mergeWithRemote(
        store.backers(ids, newAccountMillis, "unasked"),
        backed({ ids, newAccountMillis }),
        (local, others) =>
          [...local, ...others.flatMap(({ posts }) => posts)]
            .sort((a, b) => b.backers - a.backers || descending(a.id, b.id)).map(({ id }) => id)
      )
  })
  return widen
})

export const make = Effect.fnUntraced(
  function*(topology: Topology.Topology, retention: RetentionWatch, lifetimes: Lifetimes) {
    const gathering = Gathering.make(topology, retention)
    let partialUntil = 0
    const lists: Lists = (kind, times = { cacheMillis: shortMillis }) =>
      Effect.map(
        gathering.of(kind, times),
        (gather) => (question, scope) =>
          Effect.map(gather(question, scope), ({ answers, isPartial }) => {
            // The features keep merged lists this long.
            const keptMillis = Math.max(shortMillis, lifetimes.searchCacheMillis, lifetimes.trendsCacheMillis)
            if (isPartial) partialUntil = performance.now() + keptMillis
            return answers
          })
      )
    const isPartial = Effect.map(gathering.isCutOff, (isCutOff) => isCutOff || performance.now() < partialUntil)

    const stored = (yield* TrendStore).isPartial
    const werePartial = yield* Effect.cachedWithTTL(
      Effect.catch(
        Effect.suspend(() => WithoutDatabase.orElse(stored, true)),
        (error) => Effect.as(Effect.logDebug("the state of the trends could not be read", error), true)
      ),
      lifetimes.trendsCacheMillis
    )

    const { searchAgeMillis = GossipContext.defaults.searchAgeMillis } = topology
    const [posts, tags] = [yield* FoundPosts.make(topology, gathering, searchAgeMillis), yield* tagSearch(lists)]
    const usages = yield* lists(Requests.usages, { cacheMillis: lifetimes.tagDaysMillis })
    const discovery: Discovery = {
      isAtSite: (id) => Topology.remoteOwnerOf(topology, id) === undefined || isAtSite(topology.datacenters, id),
      otherCells: () => Topology.otherCells(topology),
      timeline: yield* OpenTimelines.make(topology, gathering),
      tagUsage: (local) =>
        local.size === 0 ? Effect.succeed(local) : Effect.map(
          usages({ of: "tags", keys: [...local.keys()] }),
          (others) => withOthers(local, others.map((one) => new Map(one.usages)))
        ),
      search: (store) => ({ ...tags(store), posts: posts(store) }),
      accounts: yield* accounts(topology, lists),
      links: yield* links(lists),
      forYou: yield* forYou(lists),
      isPartial,
      areTrendsPartial: Effect.gen(function*() {
        return (yield* gathering.isSparse) && ((yield* isPartial) || (yield* werePartial))
      })
    }
    return discovery
  }
)
