/** `DirectoryRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/accounts/DirectoryRoutes.ts"
import { supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/accounts/DirectoryRoutes.ts"

/** @public */
export const routes = supplyRemotePosts(Live.routes)
