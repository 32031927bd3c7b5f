/** All actors of a runner, and their background loops. */
import { Effect, Layer } from "effect"
import * as GraphUpdates from "@rookery/graph/GraphUpdates"
import { RelationshipsLive } from "@rookery/graph/RelationshipsLive"
import * as AccountRemovals from "./AccountRemovals.ts"
import { AuthorLive } from "./AuthorLive.ts"
import * as FollowedTags from "./FollowedTags.ts"
import * as BulkImports from "./BulkImports.ts"
import * as InteractionBatches from "./InteractionBatches.ts"
import * as Modes from "./Modes.ts"
import * as NotificationDelivery from "./NotificationDelivery.ts"
import * as OutboxSweeper from "./OutboxSweeper.ts"
import * as PollEndings from "./PollEndings.ts"
import { PostOwnerLive } from "./PostOwnerLive.ts"
import * as Publishing from "./Publishing.ts"
import type { Replication } from "./Replication.ts"
import * as Residency from "./Residency.ts"
import * as Runner from "./Runner.ts"
import * as ScheduledPosts from "./ScheduledPosts.ts"
import { SessionLive } from "./SessionLive.ts"
import { defaults, type Settings } from "./Settings.ts"
import * as SnapshotSaver from "./SnapshotSaver.ts"
import { TimelineShardLive } from "./TimelineShardLive.ts"
import { UserTimelineLive } from "./UserTimelineLive.ts"

/** Registers the actors with the cluster. It reads the authors' fan-out modes before any actor serves. `mustSave` tells whether the runner is overloaded. */
export const layer = <R = never>(settings: Partial<Settings>, replication: Replication, mustSave: Effect.Effect<boolean, never, R> = Effect.succeed(false)) =>
  Layer.unwrap(
    Effect.gen(function*() {
      const runner = yield* Runner.make({ ...defaults, ...settings }, replication.followeesElsewhere)
      const publishing = yield* Publishing.make(runner.settings.claimMillis, {
        onCommit: () => replication.committed(),
        onNotified: () => NotificationDelivery.wake(runner),
        onPosted: runner.authorsPosted
      })
      const interactions = yield* InteractionBatches.make(replication, () => NotificationDelivery.wake(runner))
      yield* Modes.keepFresh(runner)
      yield* BulkImports.watch(runner)
      yield* OutboxSweeper.start(runner)
      yield* NotificationDelivery.start(runner)
      yield* ScheduledPosts.start(runner)
      yield* PollEndings.start(runner)
      yield* AccountRemovals.start
      yield* SnapshotSaver.start(runner)
      yield* Residency.keepCurrent(runner)
      yield* Residency.dropAwayPeople(runner, mustSave)
      yield* FollowedTags.listen(runner)
      yield* GraphUpdates.listen(runner.graph)
      const wake = () => {
        NotificationDelivery.wake(runner)
        OutboxSweeper.wake(runner)
      }
      const replicationActors = yield* replication.start({ wake, publicTimelines: runner.publicTimelines })
      return Layer.mergeAll(
        replicationActors,
        TimelineShardLive(runner),
        UserTimelineLive(runner),
        RelationshipsLive(runner.graph),
        AuthorLive(runner, publishing),
        PostOwnerLive(runner, interactions),
        SessionLive(runner)
      )
    })
  )
