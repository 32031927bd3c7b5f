/**
 * Snapshots in Redis. Each is one string, since it is only ever written and read as a whole. While Redis is down, every
 * operation fails at once, and the client reconnects by itself.
 */
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect, Layer } from "effect"
import type { Redis } from "ioredis"
import { acquire, attempt, type Connection, settled } from "../redis/Connection.ts"
import { takesWrites } from "../redis/Probes.ts"
import { type ServerInfo, SnapshotStore, type WindowSnapshot } from "./SnapshotStore.ts"

export interface Settings extends Connection {
  /** Prefix of every key; each cluster has its own. */
  readonly keyPrefix: string
  /** Seconds until a snapshot expires, unless it is written again. */
  readonly ttlSeconds: number
}

/** Number of windows to send before waiting for the replies. A window with 800 entries has about 10 kB. */
const windowsAtOnce = 64

/**
 * Where each field of a stored snapshot begins, in bytes. Another layout needs other keys, since two versions run
 * together during an upgrade.
 */
const offsets = { followVersion: 0, floor: 8, completeBelow: 16, entries: 24 } as const

const encode = ({ completeBelow, entries, floor, followVersion }: WindowSnapshot): Buffer => {
  const bytes = Buffer.allocUnsafe(offsets.entries + entries.byteLength)
  bytes.writeDoubleBE(followVersion, offsets.followVersion)
  bytes.writeBigUInt64BE(floor, offsets.floor)
  bytes.writeBigUInt64BE(completeBelow, offsets.completeBelow)
  bytes.set(entries, offsets.entries)
  return bytes
}

/** Returns undefined for a value that cannot be a snapshot. */
const decode = (bytes: Buffer): WindowSnapshot | undefined => {
  if (bytes.length < offsets.entries || (bytes.length - offsets.entries) % EntryBytes.entryBytes !== 0) return undefined
  return {
    followVersion: bytes.readDoubleBE(offsets.followVersion),
    floor: bytes.readBigUInt64BE(offsets.floor),
    completeBelow: bytes.readBigUInt64BE(offsets.completeBelow),
    entries: bytes.subarray(offsets.entries)
  }
}

/** Some hosts forbid `INFO`. Their server is fine if it answers a ping. */
const describe = async (redis: Redis): Promise<ServerInfo> => {
  const lines = (await redis.info().catch(() => redis.ping())).split("\r\n")
  const field = (name: string) => lines.find((line) => line.startsWith(`${name}:`))?.slice(name.length + 1)
  return {
    version: field("redis_version"),
    memoryBytes: Number(field("used_memory")) || 0,
    operationsPerSecond: Number(field("instantaneous_ops_per_sec")) || 0
  }
}

const make = (redis: Redis, { keyPrefix, ttlSeconds }: Settings): SnapshotStore["Service"] => {
  const keyOf = (reader: bigint): string => `${keyPrefix}snapshot:${reader}`
  return {
    saveWindows: (snapshots) =>
      attempt("SnapshotStore.saveWindows", async () => {
        for (let from = 0; from < snapshots.length; from += windowsAtOnce) {
          const writes = redis.pipeline()
          for (const { reader, snapshot } of snapshots.slice(from, from + windowsAtOnce)) {
            writes.set(keyOf(reader), encode(snapshot), "EX", ttlSeconds)
          }
          settled(await writes.exec())
        }
      }),
    loadWindow: (reader) =>
      attempt("SnapshotStore.loadWindow", async () => {
        const bytes = await redis.getBuffer(keyOf(reader))
        return bytes === null ? undefined : decode(bytes)
      }),
    ping: takesWrites("SnapshotStore.ping", redis, keyPrefix),
    describeServer: attempt("SnapshotStore.describeServer", () => describe(redis))
  }
}

/** Can also start while Redis is down, since snapshots can be rebuilt. */
export const layer = (settings: Settings): Layer.Layer<SnapshotStore> =>
  Layer.effect(SnapshotStore, Effect.map(acquire(settings), (redis) => make(redis, settings)))
