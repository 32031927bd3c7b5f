/** Snapshots of home timeline windows. If one is lost, it is rebuilt with a query. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface WindowSnapshot {
  readonly followVersion: number
  readonly floor: bigint
  /** `entries` has every entitled post from `floor` up to this id (exclusive). Newer posts must be read again. */
  readonly completeBelow: bigint
  /** Packed by `EntryBytes`. */
  readonly entries: Uint8Array
}

export interface ServerInfo {
  /** Undefined if the server does not tell. The numbers then mean nothing. */
  readonly version: string | undefined
  readonly memoryBytes: number
  readonly operationsPerSecond: number
}

export class SnapshotStore extends Context.Service<SnapshotStore, {
  /** Replaces the snapshots of many readers. They expire by themselves. */
  readonly saveWindows: (
    snapshots: ReadonlyArray<{ readonly reader: AccountId; readonly snapshot: WindowSnapshot }>
  ) => Effect.Effect<void, StoreError>
  readonly loadWindow: (reader: AccountId) => Effect.Effect<WindowSnapshot | undefined, StoreError>
  /** Fails while the store is unavailable. */
  readonly ping: Effect.Effect<void, StoreError>
  /** A runner whose snapshots would have more entries than this saves none, since the store would keep too few. */
  readonly residentEntriesMax?: number | undefined
  /** Deletes all snapshots. Only a store in this process has it. */
  readonly clear?: Effect.Effect<void>
  /** Only a store with a server has it. */
  readonly describeServer?: Effect.Effect<ServerInfo, StoreError>
}>()("rookery/store/SnapshotStore") {}
