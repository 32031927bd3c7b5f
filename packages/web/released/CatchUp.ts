/** `timelines/catchUp` for programs that were written against a release. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api } from "../src/api/Api.ts"
import * as Live from "../src/timelines/CatchUp.ts"

export * from "../src/timelines/CatchUp.ts"
export * from "../src/timelines/OwnPosts.ts"

/** @public Returns whether it worked. */
export const catchUpWithOpening = (api: Api, queries: QueryClient): Promise<boolean> =>
  Live.catchUpWithStream(api, queries, "opening").then(() => true, () => false)
