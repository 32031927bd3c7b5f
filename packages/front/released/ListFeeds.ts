/** `ListCache` for programs that were written against a release, where it was `ListFeeds`. */
/** @public */
export { make } from "../src/features/lists/ListCache.ts"
/** @public */
export type { CachedList as ListFeed, ListCache as ListFeeds } from "../src/features/lists/ListCache.ts"
