/** The type `Deps` for programs that were written against a release. The front does not use it. */
import type { PollStore } from "@rookery/store/internal/polls/PollStore"
import type { StreamEventStore } from "@rookery/store/internal/streaming/StreamEventStore"
import type { SnapshotStore } from "@rookery/store/internal/timelines/SnapshotStore"
import type { Deps as Shared } from "../src/Deps.ts"
import type { Needs } from "./AllRoutes.ts"
import type { ReleasedRemotePosts } from "./defaults/Defaults.ts"

/** @public */
export type Deps = Omit<Shared, "groups" | "interactions" | "remotePosts" | "tables"> & Needs & {
  readonly remotePosts: ReleasedRemotePosts
  readonly isDraining: () => boolean
  readonly polls: PollStore["Service"]
  readonly snapshots: SnapshotStore["Service"]
  readonly streamEvents: StreamEventStore["Service"]
}
