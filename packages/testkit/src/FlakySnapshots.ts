/**
 * A snapshot store with random faults. Some calls fail, some snapshots are lost, and some loads return an older
 * snapshot. Readers must see correct timelines all the same.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { StoreError } from "@rookery/store/StoreError"
import { SnapshotStore, type WindowSnapshot } from "@rookery/store/timelines/SnapshotStore"
import { Effect, Layer } from "effect"
import type { Seeded } from "./Seeded.ts"

export interface Faults {
  readonly random: Seeded
  /** Share of calls that fail. */
  readonly failing: number
  /** Share of loads that find their snapshot lost. */
  readonly forgotten: number
  /** Share of loads that return the snapshot before the newest one. */
  readonly outdated: number
}

/** The newest snapshot of each account, and the one before. */
type Copies = Map<AccountId, readonly [newest: WindowSnapshot, before: WindowSnapshot | undefined]>

export const layer = (faults: Faults): Layer.Layer<SnapshotStore> =>
  Layer.sync(SnapshotStore, () => {
    const copies: Copies = new Map()
    const { random } = faults

    const unlessFailing = <A>(operation: string, call: () => A): Effect.Effect<A, StoreError> =>
      Effect.suspend(() =>
        random.chance(faults.failing)
          ? Effect.fail(new StoreError({ operation, cause: "a fault of the test" }))
          : Effect.sync(call)
      )
    const save = (account: AccountId, copy: WindowSnapshot) => {
      copies.set(account, [copy, copies.get(account)?.[0]])
    }
    const load = (account: AccountId): WindowSnapshot | undefined => {
      if (random.chance(faults.forgotten)) copies.delete(account)
      const [newest, before] = copies.get(account) ?? []
      return before !== undefined && random.chance(faults.outdated) ? before : newest
    }

    return {
      saveWindows: (snapshots) =>
        unlessFailing("saveWindows", () => {
          for (const { reader, snapshot } of snapshots) save(reader, snapshot)
        }),
      loadWindow: (reader) => unlessFailing("loadWindow", () => load(reader)),
      ping: Effect.void
    }
  })
