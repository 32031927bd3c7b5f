/** A snapshot store that stores nothing, so every window is loaded from the database. */
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import { Effect, Layer } from "effect"

export const layer = Layer.succeed(SnapshotStore, {
  saveWindows: () => Effect.void,
  loadWindow: () => Effect.succeed(undefined),
  ping: Effect.void
})
