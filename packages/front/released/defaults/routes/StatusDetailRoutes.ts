/** `StatusDetailRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/posts/StatusDetailRoutes.ts"
import { supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/posts/StatusDetailRoutes.ts"

/** @public */
export const routes = supplyRemotePosts(Live.routes)
