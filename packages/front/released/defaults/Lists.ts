/** Programs that were written against a release pass the cache of lists as `listFeeds`. */
import type { ListCache } from "../../src/features/lists/ListCache.ts"

type WithListFeeds<Needs> = Omit<Needs, "listCache"> & { readonly listFeeds: ListCache }

/** Returns the function in a form that takes the cache under that name. */
export const supplyListCache =
  <Needs extends { readonly listCache: ListCache }, Rest extends Array<unknown>, Result>(
    live: (needs: Needs, ...rest: Rest) => Result
  ) =>
  (given: WithListFeeds<Needs>, ...rest: Rest): Result =>
    live({ ...given, listCache: given.listFeeds } as unknown as Needs, ...rest)
