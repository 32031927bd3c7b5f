/** Lists of people, and their timelines. */
import { ListStore } from "@rookery/store/lists/ListStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as ListCache from "./ListCache.ts"
import * as ListChanges from "./ListChanges.ts"
import * as ListRoutes from "./ListRoutes.ts"

export interface Shared {
  readonly listCache: ListCache.ListCache
}

export const make = (deps: Deps): Effect.Effect<Feature & { readonly shared: Shared }, never, ListStore> =>
  Effect.gen(function*() {
    const { limits } = deps.settings
    const lists = yield* ListStore
    const listCache = yield* ListCache.make(lists, limits.listFeedBytes, limits.authorPageMillis)
    const needs = { ...deps, listCache, lists }
    return { routes: ListRoutes.routes(needs), listener: ListChanges.listener(needs), shared: { listCache } }
  })
