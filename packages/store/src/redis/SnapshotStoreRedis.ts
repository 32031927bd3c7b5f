/**
 * Snapshots in Redis: the entries are in a sorted set, and a small hash beside it has the other fields.
 *
 * One script writes or reads both. Redis may evict either of them. So the hash has the number of entries, and a snapshot with
 * another number is ignored. While Redis is down, every operation fails at once, and the client reconnects by itself.
 */
import * as EntryBytes from "@rookery/domain/EntryBytes"
import { Effect, Layer } from "effect"
import type { Redis } from "ioredis"
import { SnapshotStore, type WindowSnapshot } from "../SnapshotStore.ts"
import { acquire, attempt, type Connection, ping } from "./connection.ts"
import * as Scripts from "./snapshotScripts.ts"

export interface Settings extends Connection {
  /** Prefix of every key; each cluster has its own. */
  readonly keyPrefix: string
  /** Seconds until a snapshot expires, unless it is written again. */
  readonly ttlSeconds: number
}

/** Number of windows to send before waiting for the replies. A window with 800 entries has about 10 kB. */
const windowsAtOnce = 64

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
  const keysOf = (reader: bigint) => [`${settings.keyPrefix}window:${reader}`, `${settings.keyPrefix}window:${reader}:meta`] as const

  /** Runs one script for each snapshot, so that Redis can serve other clients in between. */
  const saveWindow = (reader: bigint, { completeBelow, entries, floor, followVersion }: WindowSnapshot): Promise<number> =>
    redis.saveSnapshot(...keysOf(reader), bufferOf(entries), EntryBytes.entryBytes, followVersion, `${floor}`, `${completeBelow}`, settings.ttlSeconds)

  const saveWindows: SnapshotStore["Service"]["saveWindows"] = (snapshots) =>
    attempt("SnapshotStore.saveWindows", async () => {
      for (let from = 0; from < snapshots.length; from += windowsAtOnce) {
        const some = snapshots.slice(from, from + windowsAtOnce)
        await Promise.all(some.map(({ reader, snapshot }) => saveWindow(reader, snapshot)))
      }
    })

  const loadWindow = async (reader: bigint): Promise<WindowSnapshot | undefined> => {
    const found = await redis.loadSnapshotBuffer(...keysOf(reader))
    if (found === null) return undefined
    const [version, floor, below, entries] = found as readonly [Buffer, Buffer, Buffer, Buffer]
    return { followVersion: Number(version), floor: BigInt(floor.toString()), completeBelow: BigInt(below.toString()), entries }
  }

  return {
    saveWindows,
    loadWindow: (reader) => attempt("SnapshotStore.loadWindow", () => loadWindow(reader)),
    ping: ping("SnapshotStore.ping", redis)
  }
}

/** Can also start while Redis is down, since snapshots can be rebuilt. */
export const layer = (settings: Settings): Layer.Layer<SnapshotStore> =>
  Layer.effect(SnapshotStore, Effect.map(acquire(settings), (redis) => make(scripted(redis), settings)))
