/**
 * Snapshots in Redis: the entries are in a sorted set, and a small hash beside it has the other fields.
 *
 * One script writes or reads both. Redis may evict either of them. So the hash has the number of entries, and a snapshot with
 * another number is ignored. While Redis is down, every operation fails at once, and the client reconnects by itself.
 */
import * as EntryBytes from "@rookery/domain/EntryBytes"
import { Effect, Layer } from "effect"
import type { Redis } from "ioredis"
import { type FeedCacheSnapshot, SnapshotStore, type WindowSnapshot } from "../SnapshotStore.ts"
import { acquire, attempt, attemptAlways, type Connection, ping } from "./connection.ts"
import * as FeedCacheBytes from "../feedCacheBytes.ts"
import * as Scripts from "./snapshotScripts.ts"

export interface Settings extends Connection {
  /** Prefix of every key; each cluster has its own. */
  readonly keyPrefix: string
  /** Seconds until a snapshot expires, unless it is written again. */
  readonly ttlSeconds: number
}

/** Number of windows to send before waiting for the replies. A window with 800 entries has about 10 kB. */
const windowsAtOnce = 64

/** Snapshot as sent to Redis. Author feed caches have version 0. */
interface StoredSnapshot {
  readonly version: number
  readonly floor: bigint
  readonly completeBelow: bigint
  /** Members of the sorted set, newest first, all of the same size. */
  readonly members: Uint8Array
}

/** The client with the scripts as commands. It sends the text of each script once for each connection. */
interface Scripted extends Redis {
  readonly saveSnapshot: (key: string, metaKey: string, ...args: ReadonlyArray<Buffer | number | string>) => Promise<number>
  readonly loadSnapshotBuffer: (key: string, metaKey: string) => Promise<ReadonlyArray<Buffer> | null>
}

const scripted = (redis: Redis): Scripted => {
  redis.defineCommand("saveSnapshot", { lua: Scripts.save, numberOfKeys: 2 })
  redis.defineCommand("loadSnapshot", { lua: Scripts.load, numberOfKeys: 2, readOnly: true })
  return redis as Scripted
}

const bufferOf = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)

const make = (redis: Scripted, settings: Settings): SnapshotStore["Service"] => {
  const windowKey = (id: bigint) => `${settings.keyPrefix}window:${id}`
  const feedCacheKey = (id: bigint) => `${settings.keyPrefix}feed-cache:${id}`
  const metaKey = (key: string) => `${key}:meta`

  /** Runs one script for each snapshot, so that Redis can serve other clients in between. */
  const put = (key: string, width: number, { completeBelow, floor, members, version }: StoredSnapshot): Promise<number> =>
    redis.saveSnapshot(key, metaKey(key), bufferOf(members), width, version, `${floor}`, `${completeBelow}`, settings.ttlSeconds)

  const get = async (key: string): Promise<StoredSnapshot | undefined> => {
    const found = await redis.loadSnapshotBuffer(key, metaKey(key))
    if (found === null) return undefined
    const [version, floor, below, members] = found as readonly [Buffer, Buffer, Buffer, Buffer]
    return { version: Number(version), floor: BigInt(floor.toString()), completeBelow: BigInt(below.toString()), members }
  }

  const saveWindow = (id: bigint, { completeBelow, entries, floor, followVersion }: WindowSnapshot): Promise<number> =>
    put(windowKey(id), EntryBytes.entryBytes, { version: followVersion, floor, completeBelow, members: entries })

  const saveWindows: SnapshotStore["Service"]["saveWindows"] = (snapshots) =>
    attempt("SnapshotStore.saveWindows", async () => {
      for (let from = 0; from < snapshots.length; from += windowsAtOnce) {
        const some = snapshots.slice(from, from + windowsAtOnce)
        await Promise.all(some.map(({ reader, snapshot }) => saveWindow(reader, snapshot)))
      }
    })

  const loadWindow = async (key: string): Promise<WindowSnapshot | undefined> => {
    const found = await get(key)
    if (found === undefined) return undefined
    const { completeBelow, floor, members, version } = found
    return { followVersion: version, floor, completeBelow, entries: members }
  }

  const saveFeedCache = (key: string, { completeBelow, floor, ids }: FeedCacheSnapshot): Promise<number> =>
    put(key, FeedCacheBytes.idBytes, { version: 0, floor, completeBelow, members: FeedCacheBytes.of(ids) })

  const loadFeedCache = async (key: string): Promise<FeedCacheSnapshot | undefined> => {
    const found = await get(key)
    return found && { floor: found.floor, completeBelow: found.completeBelow, ids: FeedCacheBytes.idsOf(found.members) }
  }

  return {
    saveWindows,
    loadWindow: (reader) => attempt("SnapshotStore.loadWindow", () => loadWindow(windowKey(reader))),
    dropWindow: (reader) =>
      Effect.asVoid(attemptAlways("SnapshotStore.dropWindow", () => redis.del(windowKey(reader), metaKey(windowKey(reader))))),
    saveFeedCache: (author, feedCache) => Effect.asVoid(attempt("SnapshotStore.saveFeedCache", () => saveFeedCache(feedCacheKey(author), feedCache))),
    loadFeedCache: (author) => attempt("SnapshotStore.loadFeedCache", () => loadFeedCache(feedCacheKey(author))),
    ping: ping("SnapshotStore.ping", redis)
  }
}

/** Can also start while Redis is down, since snapshots can be rebuilt. */
export const layer = (settings: Settings): Layer.Layer<SnapshotStore> =>
  Layer.effect(SnapshotStore, Effect.map(acquire(settings), (redis) => make(scripted(redis), settings)))
