/** Divides `CACHE_MEGABYTES_MAX` among the caches of a front. */
import type { Configuration } from "@rookery/config/Load"
import { defaultLimits, type FrontLimits, type FrontSettings } from "@rookery/front/Settings"
import { Record } from "effect"
import { totalmem } from "node:os"
import { getHeapStatistics } from "node:v8"

const megabyte = 1024 * 1024
/** An identity with its scopes, its hash and its index entries. */
const tokenBytes = 600

/** In bytes: what the process may use, and what its heap may. */
export interface Memory {
  readonly total: number
  readonly heap: number
}

const ownMemory = (): Memory => ({
  total: Math.min(totalmem(), process.constrainedMemory() || Infinity),
  heap: getHeapStatistics().heap_size_limit
})

/** Leaves room for the garbage collector, and for a runner and Postgres on the same machine. */
export const defaultMegabytes = (fronts: number, { heap, total }: Memory): number =>
  Math.ceil(Math.min(total / 8 / fronts, heap / 4) / megabyte)

type Sizes = Pick<
  FrontLimits,
  "accountCacheBytes" | "authorPageBytes" | "listFeedBytes" | "postCacheBytes" | "tokensCached" | "viewerCacheBytes"
>

/** Posts get most, since a page that lacks one needs a statement, and their number grows every day. */
export const of = (megabytes: number): Sizes => {
  const percent = (share: number): number => Math.floor(megabytes * megabyte * share / 100)
  return {
    postCacheBytes: percent(50),
    accountCacheBytes: percent(10),
    // Relations and interactions take twice this size, followees once, and markers and unread counts half of it each.
    viewerCacheBytes: percent(4),
    tokensCached: Math.floor(percent(10) / tokenBytes),
    listFeedBytes: percent(4),
    authorPageBytes: percent(2)
  }
}

/** The caches of posts and accounts stay as large as those of one process for up to this many fronts. */
const undividedFrontsMax = 4

/**
 * A proxy keeps each person on one front, so the fronts divide the caches of people's own data. But the people of each
 * front follow nearly all authors. So each front needs all recent posts and accounts, as far as the machine has room:
 * together, the caches take at most 36 % of its memory. No cache is smaller than in `defaultLimits`.
 */
export const byDefault = (fronts: number, memory: Memory): Sizes => {
  const { accountCacheBytes, authorPageBytes, postCacheBytes } = of(
    defaultMegabytes(Math.max(1, fronts / undividedFrontsMax), memory)
  )
  const sizes: Sizes = { ...of(defaultMegabytes(fronts, memory)), accountCacheBytes, authorPageBytes, postCacheBytes }
  return Record.map(sizes, (size, name) => Math.max(size, defaultLimits[name]))
}

/** Without the setting, sizes the caches by the memory. */
export const withDefault = (
  settings: FrontSettings,
  { cacheMegabytesMax }: Pick<Configuration, "cacheMegabytesMax">,
  fronts: number,
  memory: Memory = ownMemory()
): FrontSettings =>
  cacheMegabytesMax === undefined
    ? { ...settings, limits: { ...settings.limits, ...byDefault(fronts, memory) } }
    : settings

/** Caches fill over days, so a size beyond the heap would end the process long after its start. */
export const problemOf = (megabytes: number | undefined, { heap }: Memory = ownMemory()): string | undefined =>
  megabytes !== undefined && megabytes * megabyte > heap / 2
    ? `CACHE_MEGABYTES_MAX is over half of Node's heap limit of ${Math.round(heap / megabyte)} MB`
    : undefined
