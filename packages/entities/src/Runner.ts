/**
 * The state that the actors of one process share. Each feature describes and makes its own part. Other modules name the
 * parts that they need, and never the whole.
 */
import { Bus } from "@rookery/bus/Bus"
import type { FollowsElsewhere } from "@rookery/graph/RemoteLists"
import { Effect } from "effect"
import * as ActorClients from "./ActorClients.ts"
import * as PostDelivery from "./author/PostDelivery.ts"
import * as SharedFollows from "./graph/SharedFollows.ts"
import * as Invalidations from "./Invalidations.ts"
import * as NotificationDelivery from "./notifications/NotificationDelivery.ts"
import * as OutboxClaims from "./outbox/OutboxClaims.ts"
import * as Runtime from "./Runtime.ts"
import type { Settings } from "./Settings.ts"
import * as TimelineMemory from "./userTimeline/TimelineMemory.ts"

/** The parts are merged into one flat object, so that each function can pick what it needs. */
export type Runner =
  & Runtime.Runtime
  & ActorClients.ActorClients
  & TimelineMemory.TimelineMemory
  & PostDelivery.PostDelivery
  & OutboxClaims.OutboxClaims
  & Invalidations.PostInvalidations
  & NotificationDelivery.NotificationSignal
  & SharedFollows.GraphMemory

export const make = (settings: Settings, elsewhere?: FollowsElsewhere) =>
  Effect.gen(function*() {
    const clients = yield* ActorClients.make
    const runtime = yield* Runtime.make(settings)
    const timelines = yield* TimelineMemory.make(runtime)
    const delivery = yield* PostDelivery.make(runtime, clients, timelines)
    const runner: Runner = {
      ...runtime,
      ...clients,
      ...timelines,
      ...delivery,
      ...yield* OutboxClaims.make(settings),
      ...Invalidations.make(yield* Bus),
      ...NotificationDelivery.makeSignal(),
      ...yield* SharedFollows.makeGraph(settings, timelines.shards, delivery.followerCache, elsewhere)
    }
    return runner
  })
