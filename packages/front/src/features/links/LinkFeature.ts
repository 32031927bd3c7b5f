/** Link previews, trending links and link timelines. */
import { LinkStore } from "@rookery/store/links/LinkStore"
import { LinkTrendStore, type SharedLink } from "@rookery/store/links/LinkTrendStore"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { TrendReviewStore } from "@rookery/store/trends/TrendReviewStore"
import { Effect, type Scope } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as MediaFeature from "../media/MediaFeature.ts"
import * as CardWorker from "./CardWorker.ts"
import * as LinkRoutes from "./LinkRoutes.ts"
import * as PageFetcher from "./PageFetcher.ts"

type Stores = AttachmentStore | LinkStore | LinkTrendStore | MediaStore | PostStore | TrendReviewStore

export const make = (deps: Deps & MediaFeature.Shared): Effect.Effect<Feature, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    if (deps.settings.linkPreviews === true) {
      const needs = {
        ...deps,
        attachments: yield* AttachmentStore,
        links: yield* LinkStore,
        objects: yield* MediaStore
      }
      yield* CardWorker.start({ ...needs, fetchPage: PageFetcher.make(needs), posts: yield* PostStore })
    }
    const linkTrends = deps.remotePosts.discovery.links(yield* LinkTrendStore)
    const cache = yield* LoadingCache.make<"now", ReadonlyArray<SharedLink>>({
      bytesMax: 1024 * 1024,
      sizeOf: (links) => 1_000 * links.length,
      millis: deps.settings.limits.trendsCacheMillis,
      missingMillis: () => 0,
      batchMax: 1,
      loadsMax: 1,
      load: () =>
        Effect.map(Effect.flatMap(linkTrends.trending, linkTrends.describe), (links) => new Map([["now", links]]))
    })
    const trendingLinks = Effect.suspend(() => Effect.map(cache.all(["now"]), ([links = []]) => links))
    return { routes: LinkRoutes.routes({ ...deps, linkTrends, reviews: yield* TrendReviewStore, trendingLinks }) }
  })
