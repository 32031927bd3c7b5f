/** Answers questions about the follow graph from a runner's memory. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { GraphStore } from "@rookery/store/graph/GraphStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Exit, Fiber } from "effect"
import * as ActorLists from "./ActorLists.ts"
import * as CommonFollows from "./CommonFollows.ts"
import * as FollowLists from "./FollowLists.ts"
import * as RemoteLists from "./RemoteLists.ts"
import * as ScoreTable from "./ScoreTable.ts"
import * as ShortestPath from "./ShortestPath.ts"
import * as Suggestions from "./Suggestions.ts"
import * as Viewer from "./Viewer.ts"

/** Who asks: a local number, and the people whom they must not see. */
export interface Asker {
  readonly no: number
  readonly hidden: ReadonlySet<number>
  /** Whether the option `spam_protection` is on. */
  readonly isProtected?: boolean
}

export interface FollowGraph {
  /** Returns the asker's followees who follow each of `others`. */
  readonly familiar: (
    asker: Asker,
    others: ReadonlyArray<number>
  ) => Effect.Effect<ReadonlyArray<Uint32Array>, StoreError>
  readonly common: (asker: Asker, one: number, other: number) => Effect.Effect<Uint32Array, StoreError>
  /** Returns the shortest chain of one to three follows, with both ends. Undefined if there is none. */
  readonly path: (
    asker: Asker,
    from: number,
    to: number
  ) => Effect.Effect<ReadonlyArray<number> | undefined, StoreError>
  /** `tags` are the hashtags that the asker follows. */
  readonly suggest: (
    asker: Asker,
    tags: ReadonlyArray<string>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<Suggestions.Suggestion>, StoreError>
  readonly dismiss: (asker: number, account: AccountId, target: AccountId) => Effect.Effect<void, StoreError>
  readonly lists: FollowLists.FollowLists
}

const popularMax = 200
const popularLife = (found: number) => RemoteLists.popularLife[found < popularMax ? "short" : "full"]

/** Hashtags matter as long as a person follows fewer people than this. */
const fewFollowees = 20
const tagsMax = 20
const tagAuthorsMax = 50

const nobody: ReadonlyArray<number> = []

/** `elsewhere` asks other datacenters whom their people follow. */
export const make = (bytesMax: number, actors = ActorLists.none, elsewhere?: RemoteLists.FollowsElsewhere) =>
  Effect.gen(function*() {
    const store = yield* GraphStore
    const local: FollowLists.FollowLists = yield* FollowLists.make(bytesMax, actors)
    const lists = elsewhere === undefined ? local : yield* RemoteLists.complete(local, elsewhere)
    const scores = ScoreTable.make()
    let run: bigint | undefined
    /** Also forgets old communities when the whole-graph job has published new ones. */
    const findPopular = Effect.gen(function*() {
      const published = yield* store.publishedRun
      if (published !== run) lists.clear()
      run = published
      return yield* elsewhere === undefined
        ? store.popular(popularMax)
        : RemoteLists.popular(store, elsewhere, popularMax)
    })
    const cachedPopular = yield* Effect.cachedWithTTL(
      findPopular,
      (exit) => Exit.isSuccess(exit) ? popularLife(exit.value.length) : 0
    )
    // The search goes on if the request times out. Otherwise each request on a large server would start it in vain.
    const popular = Effect.flatMap(Effect.forkDetach(cachedPopular), Fiber.join)
    const viewerOf = ({ hidden, no }: Asker) => Viewer.make(lists, no, hidden)

    return {
      familiar: (asker, others) =>
        Effect.flatMap(viewerOf(asker), (viewer) => CommonFollows.familiarFollowers(lists, viewer, others)),
      common: (asker, one, other) =>
        Effect.flatMap(viewerOf(asker), (viewer) => CommonFollows.commonFollowees(lists, viewer, one, other)),
      path: (asker, from, to) =>
        Effect.flatMap(viewerOf(asker), (viewer) => ShortestPath.find(lists, viewer, from, to)),
      suggest: (asker, tags, limit) =>
        Effect.gen(function*() {
          const viewer = yield* viewerOf(asker)
          const [dismissed] = yield* lists.read("dismissed", [asker.no])
          const hasTags = tags.length > 0 && viewer.followees.length < fewFollowees
          const tagAuthors = hasTags ? yield* store.authorsOf(tags.slice(0, tagsMax), tagAuthorsMax) : nobody
          return yield* Suggestions.find(lists, scores, viewer, {
            popular: yield* popular,
            tagAuthors,
            dismissed: dismissed!,
            ...asker.isProtected === true && { discountedAmong: store.discountedAmong }
          }, limit)
        }),
      dismiss: (no, account, target) =>
        Effect.andThen(store.dismiss(account, target), Effect.sync(() => lists.drop([no]))),
      lists
    } satisfies FollowGraph
  })
