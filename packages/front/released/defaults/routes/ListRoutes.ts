/** `ListRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/lists/ListRoutes.ts"
import { supplyListCache } from "../Lists.ts"

/** @public */
export const routes = supplyListCache(Live.routes)
