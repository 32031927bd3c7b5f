/** `SearchRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/search/SearchRoutes.ts"
import { supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/search/SearchRoutes.ts"

/** @public */
export const routes = supplyRemotePosts(Live.routes)
