/** `TrendRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/trends/TrendRoutes.ts"
import { supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/trends/TrendRoutes.ts"

/** @public */
export const routes = supplyRemotePosts(Live.routes)
