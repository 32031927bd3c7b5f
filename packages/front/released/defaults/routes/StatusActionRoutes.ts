/** `StatusActionRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/posts/StatusActionRoutes.ts"
import { interactions, supply } from "../Defaults.ts"
import { supplyListCache } from "../Lists.ts"

export * from "../../../src/features/posts/StatusActionRoutes.ts"

/** @public */
export const routes = supply(supplyListCache(Live.routes), { interactions })
