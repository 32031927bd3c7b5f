/**
 * Snapshots in this process. They behave like those in Redis. The total number of entries is limited, and the least
 * recently used snapshots go first.
 */
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Clock, Effect, Layer } from "effect"
import * as SnapshotFile from "./SnapshotFile.ts"
import { SnapshotStore, type WindowSnapshot } from "./SnapshotStore.ts"

export interface Settings {
  /** Maximum number of entries in all windows together. An entry takes 12 bytes. */
  readonly entriesMax: number
  /** As in `SnapshotStore`. */
  readonly residentEntriesMax?: number
  readonly ttlSeconds: number
  /** If set, the snapshots are written to this file at the end, and the next process starts with them. */
  readonly file?: string | undefined
}

interface Held {
  readonly snapshot: WindowSnapshot
  /** Number of entries. An empty snapshot counts as one, so that their number is limited too. */
  readonly weight: number
  readonly expiresAt: number
}

/** A `Map` keeps insertion order. Each use inserts the key again, so the first key is the least recently used. */
interface Cache {
  readonly entriesMax: number
  readonly held: Map<bigint, Held>
  entries: number
}

const drop = (cache: Cache, key: bigint): void => {
  const held = cache.held.get(key)
  if (held === undefined) return
  cache.held.delete(key)
  cache.entries -= held.weight
}

const put = (cache: Cache, key: bigint, held: Held): void => {
  drop(cache, key)
  cache.held.set(key, held)
  cache.entries += held.weight
  for (const oldest of cache.held.keys()) {
    if (cache.entries <= cache.entriesMax) break
    drop(cache, oldest)
  }
}

const get = (cache: Cache, key: bigint, now: number): Held | undefined => {
  const held = cache.held.get(key)
  if (held === undefined) return undefined
  cache.held.delete(key)
  if (held.expiresAt > now) {
    cache.held.set(key, held)
    return held
  }
  cache.entries -= held.weight
  return undefined
}

/** Fills the cache from a file, and writes the file when the scope closes. A failure only makes first reads slower. */
const keepIn = (cache: Cache, file: string) => {
  const attempt = (what: string, run: () => Promise<void>) =>
    Effect.catch(
      Effect.tryPromise({ try: run, catch: String }),
      (reason) => Effect.annotateLogs(Effect.logWarning(`timeline snapshots could not be ${what}`), { file, reason })
    )
  const read = attempt("read", async () => {
    // Copy the entries, or a single snapshot would keep the whole file in memory.
    for (const [key, held] of await SnapshotFile.take<[bigint, Held]>(file)) {
      put(cache, key, { ...held, snapshot: { ...held.snapshot, entries: new Uint8Array(held.snapshot.entries) } })
    }
  })
  const write = attempt("written", async () => {
    if (cache.held.size > 0) await SnapshotFile.write(file, [...cache.held])
  })
  return Effect.acquireRelease(read, () => write)
}

const make = (settings: Settings, cache: Cache): SnapshotStore["Service"] => ({
  saveWindows: (snapshots) =>
    Effect.map(Clock.currentTimeMillis, (now) => {
      const expiresAt = now + settings.ttlSeconds * 1_000
      for (const { reader, snapshot } of snapshots) {
        put(cache, reader, { snapshot, weight: Math.max(1, EntryBytes.countOf(snapshot.entries)), expiresAt })
      }
    }),
  loadWindow: (reader) => Effect.map(Clock.currentTimeMillis, (now) => get(cache, reader, now)?.snapshot),
  ping: Effect.void,
  residentEntriesMax: settings.residentEntriesMax,
  clear: Effect.sync(() => {
    cache.held.clear()
    cache.entries = 0
  })
})

export const layer = (settings: Settings): Layer.Layer<SnapshotStore> =>
  Layer.effect(
    SnapshotStore,
    Effect.gen(function*() {
      const cache: Cache = { entriesMax: settings.entriesMax, held: new Map(), entries: 0 }
      if (settings.file !== undefined) yield* keepIn(cache, settings.file)
      return make(settings, cache)
    })
  )
