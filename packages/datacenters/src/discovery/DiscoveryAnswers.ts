/** Answers the requests of `DiscoveryRequests.ts`, from this datacenter's own posts and accounts. */
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import { leadMillis } from "@rookery/store/ids/IdSource"
import { LinkTrendStore } from "@rookery/store/links/LinkTrendStore"
import { SearchStore } from "@rookery/store/search/SearchStore"
import type { StoreError } from "@rookery/store/StoreError"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Clock, Effect, Fiber } from "effect"
import { answer } from "../links/DatacenterCalls.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as Requests from "../messages/requests/DiscoveryRequests.ts"
import type { Linked } from "../Topology.ts"

export type Stores = AccountStore | ForYouStore | LinkTrendStore | PublicTimelineStore | SearchStore | TrendStore

/** Hashtags in the answer to one search. */
const indexedTagsMax = 200
const recentTagsMax = 40

/** Statistics read whole tables. */
const statisticsMillis = 30_000

/**
 * Answers with an expensive result that all datacenters ask for. It is computed once in each period of `millisOf`, and
 * the computation goes on if a request times out.
 */
const answerShared = Effect.fnUntraced(function*<Q, A>(
  topology: Linked,
  kind: JsonMessage.RequestKind<Q, A>,
  millisOf: (question: Q) => number,
  compute: (question: Q, now: number) => Effect.Effect<A, StoreError>
) {
  let last: { readonly key: string; readonly result: Effect.Effect<A, StoreError> } | undefined
  const scope = yield* Effect.scope
  const lead = Effect.provideContext(leadMillis, yield* Effect.context<never>())
  yield* answer(
    topology,
    kind,
    Effect.fnUntraced(function*(question) {
      const now = (yield* Clock.currentTimeMillis) + (yield* lead)
      const key = `${Math.floor(now / Math.max(1, millisOf(question)))} ${
        JsonMessage.encodeText(kind.request, question)
      }`
      if (last?.key !== key) last = { key, result: Fiber.join(yield* Effect.forkIn(compute(question, now), scope)) }
      return yield* last.result
    })
  )
})

const searches = Effect.fnUntraced(function*(topology: Linked) {
  const store = yield* SearchStore
  yield* answer(topology, Requests.search, (search) =>
    store.posts({ ...search, isForOthers: true }).pipe(
      Effect.catch((error) => Effect.as(Effect.logDebug("a search for another datacenter failed", error), null)),
      Effect.map((found) => ({ found }))
    ))
  yield* answer(topology, Requests.tags, ({ prefix }) =>
    Effect.all({
      exists: store.hasTag(prefix),
      indexed: store.countedTags(prefix, indexedTagsMax),
      recent: store.recentTags(prefix, recentTagsMax)
    }))
  yield* answer(topology, Requests.spellings, ({ tags }) => Effect.all({ spellings: store.spellings(tags) }))
})

const timelinesAndTrends = Effect.fnUntraced(function*(topology: Linked) {
  const [timelines, links, trends] = [yield* PublicTimelineStore, yield* LinkTrendStore, yield* TrendStore]
  const page = ({ timeline, viewer, ...rest }: typeof Requests.timeline.request.Type) => {
    const shownTo = viewer === undefined ? undefined : { viewer: viewer ?? undefined, context: "offered" as const }
    const query = { ...rest, shownTo, origin: "own" as const }
    if (timeline._tag === "Link") return links.page(timeline.url, query, "own")
    if (timeline._tag === "Public") return timelines.page(PublicTimelines.publicTimeline, query)
    const [tag, ...more] = [...timeline.any, ...timeline.all, ...timeline.none]
    return tag !== undefined && more.length === 0
      ? timelines.page(PublicTimelines.ofTag(tag), query)
      : timelines.tagPage({ ...query, ...timeline })
  }
  yield* answer(topology, Requests.timeline, (question) => Effect.all({ ids: page(question) }))
  yield* answer(
    topology,
    Requests.usages,
    ({ keys, of }) =>
      Effect.map(of === "tags" ? timelines.tagUsage(keys, "own") : links.usage(keys, "own"), (all) => ({
        usages: [...all]
      }))
  )
  yield* answer(topology, Requests.links, ({ ids }) => Effect.all({ links: links.describe(ids, "own") }))
  yield* answer(topology, Requests.isShared, ({ url }) => Effect.all({ isShared: links.isShared(url) }))
  yield* answerShared(
    topology,
    Requests.trends,
    ({ everyMillis }) => everyMillis,
    (rules, now) => trends.candidates(now, rules)
  )
})

/** Answers until the scope closes. */
export const start = Effect.fnUntraced(function*(topology: Linked) {
  const [accounts, forYou] = [yield* AccountStore, yield* ForYouStore]
  yield* searches(topology)
  yield* timelinesAndTrends(topology)
  yield* answer(
    topology,
    Requests.newest,
    ({ newAccountMillis }) => Effect.all({ ids: forYou.newest(newAccountMillis, "own") })
  )
  yield* answer(
    topology,
    Requests.backers,
    ({ ids, newAccountMillis }) => Effect.all({ posts: forYou.backers(ids, newAccountMillis, "own") })
  )
  yield* answer(
    topology,
    Requests.directory,
    ({ limit }) =>
      Effect.all({ accounts: accounts.directoryEntries({ order: "active", isLocal: true, share: "own", limit }) })
  )
  yield* answerShared(topology, Requests.totals, () => statisticsMillis, () => accounts.totals)
  yield* answerShared(
    topology,
    Requests.activity,
    () => statisticsMillis,
    () => Effect.all({ weeks: accounts.activity })
  )
})
