/** An app names posts and accounts by its own ids. */
import { AppStore } from "@rookery/store/apps/AppStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Feature } from "../../Feature.ts"
import * as AppPostRoutes from "./AppPostRoutes.ts"
import * as AppPosts from "./AppPosts.ts"
import * as ReferenceRoutes from "./ReferenceRoutes.ts"

/** Returns the features with routes that take such ids, and this one. */
export const addTo = (
  { registry }: Pick<Deps, "registry">,
  features: ReadonlyArray<Feature>
): Effect.Effect<ReadonlyArray<Feature>, never, AppStore | PostStore | Scope.Scope> =>
  Effect.gen(function*() {
    const apps = yield* AppStore
    const appPosts = yield* AppPosts.make({ apps, registry }, features.flatMap(({ routes = [] }) => routes))
    const needs = { appPosts, apps, posts: yield* PostStore, registry }
    return [
      ...features.map(({ routes = [], ...rest }) => ({
        ...rest,
        routes: routes.map((route) => ReferenceRoutes.addTo(needs, route))
      })),
      { routes: AppPostRoutes.routes(appPosts) }
    ]
  })
