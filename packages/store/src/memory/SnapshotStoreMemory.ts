/**
 * Snapshots in this process. They behave like those in Redis. The total number of entries is limited, and the least recently used
 * snapshots go first.
 */
import * as EntryBytes from "@rookery/domain/EntryBytes"
import { Clock, Effect, Layer } from "effect"
import * as FeedCacheBytes from "../feedCacheBytes.ts"
import * as snapshotFile from "../folder/snapshotFile.ts"
import { type FeedCacheSnapshot, SnapshotStore, type WindowSnapshot } from "../SnapshotStore.ts"

export interface Settings {
  /** Maximum number of entries in all windows and feed caches together. An entry takes 12 bytes. */
  readonly entriesMax: number
  readonly ttlSeconds: number
  /** If set, the snapshots of windows are written to this file at the end, and the next process starts with them. */
  readonly file?: string | undefined
}

/** A window, or an author feed cache with version 0. */
interface Packed {
  readonly version: number
  readonly floor: bigint
  readonly completeBelow: bigint
  /** Packed as in Redis, since one object for each entry would take five times the memory. Never modified. */
  readonly members: Uint8Array
  /** Number of entries. An empty snapshot counts as one, so that their number is limited too. */
  readonly weight: number
  readonly expiresAt: number
}

/** A `Map` keeps insertion order. Each use inserts the key again, so the first key is the least recently used. */
interface Cache {
  readonly entriesMax: number
  readonly held: Map<string, Packed>
  entries: number
}

const drop = (cache: Cache, key: string): void => {
  const packed = cache.held.get(key)
  if (packed === undefined) return
  cache.held.delete(key)
  cache.entries -= packed.weight
}

const put = (cache: Cache, key: string, packed: Packed): void => {
  drop(cache, key)
  cache.held.set(key, packed)
  cache.entries += packed.weight
  for (const oldest of cache.held.keys()) {
    if (cache.entries <= cache.entriesMax) break
    drop(cache, oldest)
  }
}

const get = (cache: Cache, key: string, now: number): Packed | undefined => {
  const packed = cache.held.get(key)
  if (packed === undefined) return undefined
  cache.held.delete(key)
  if (packed.expiresAt > now) {
    cache.held.set(key, packed)
    return packed
  }
  cache.entries -= packed.weight
  return undefined
}

const packWindow = ({ completeBelow, entries, floor, followVersion }: WindowSnapshot, expiresAt: number): Packed => ({
  version: followVersion,
  floor,
  completeBelow,
  members: entries,
  weight: Math.max(1, EntryBytes.countOf(entries)),
  expiresAt
})

const windowOf = ({ completeBelow, floor, members, version }: Packed): WindowSnapshot => ({
  followVersion: version,
  floor,
  completeBelow,
  entries: members
})

const packFeedCache = ({ completeBelow, floor, ids }: FeedCacheSnapshot, expiresAt: number): Packed => ({
  version: 0,
  floor,
  completeBelow,
  members: FeedCacheBytes.of(ids),
  weight: Math.max(1, ids.length),
  expiresAt
})

const feedCacheOf = ({ completeBelow, floor, members }: Packed): FeedCacheSnapshot => ({ floor, completeBelow, ids: FeedCacheBytes.idsOf(members) })

/** Fills the cache from a file, and writes the file when the scope closes. A failure only makes first reads slower. */
const keepIn = (cache: Cache, file: string) => {
  const attempt = (what: string, run: () => Promise<void>) =>
    Effect.catch(Effect.tryPromise({ try: run, catch: String }), (reason) =>
      Effect.annotateLogs(Effect.logWarning(`timeline snapshots could not be ${what}`), { file, reason }))
  const read = attempt("read", async () => {
    // Copy the entries, or a single snapshot would keep the whole file in memory.
    for (const [key, packed] of await snapshotFile.take<[string, Packed]>(file)) put(cache, key, { ...packed, members: new Uint8Array(packed.members) })
  })
  // Feed caches stay out: they have no version that shows changes of the database between two runs.
  const write = attempt("written", async () => {
    const windows = [...cache.held].filter(([key]) => key.startsWith("w"))
    if (windows.length > 0) await snapshotFile.write(file, windows)
  })
  return Effect.acquireRelease(read, () => write)
}

const make = (settings: Settings, cache: Cache): SnapshotStore["Service"] => {
  const now = Clock.currentTimeMillis
  const expiry = Effect.map(now, (millis) => millis + settings.ttlSeconds * 1_000)
  const load = <A>(key: string, unpack: (packed: Packed) => A): Effect.Effect<A | undefined> =>
    Effect.map(now, (millis) => {
      const packed = get(cache, key, millis)
      return packed && unpack(packed)
    })
  return {
    saveWindows: (snapshots) =>
      Effect.map(expiry, (expiresAt) => {
        for (const { reader, snapshot } of snapshots) put(cache, `w${reader}`, packWindow(snapshot, expiresAt))
      }),
    loadWindow: (reader) => load(`w${reader}`, windowOf),
    dropWindow: (reader) => Effect.sync(() => drop(cache, `w${reader}`)),
    saveFeedCache: (author, feedCache) => Effect.map(expiry, (expiresAt) => put(cache, `r${author}`, packFeedCache(feedCache, expiresAt))),
    loadFeedCache: (author) => load(`r${author}`, feedCacheOf),
    ping: Effect.void
  }
}

export const layer = (settings: Settings): Layer.Layer<SnapshotStore> =>
  Layer.effect(SnapshotStore, Effect.gen(function*() {
    const cache: Cache = { entriesMax: settings.entriesMax, held: new Map(), entries: 0 }
    if (settings.file !== undefined) yield* keepIn(cache, settings.file)
    return make(settings, cache)
  }))
