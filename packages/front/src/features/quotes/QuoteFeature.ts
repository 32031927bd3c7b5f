/** Quotes: their list, revocation, and the policy of a post. Posting and reading them is part of posts. */
import { PostStore } from "@rookery/store/posts/PostStore"
import { QuoteStore } from "@rookery/store/quotes/QuoteStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as QuoteRoutes from "./QuoteRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, PostStore | QuoteStore> =>
  Effect.gen(function*() {
    return { routes: QuoteRoutes.routes({ ...deps, posts: yield* PostStore, quotes: yield* QuoteStore }) }
  })
