/** Streams over WebSocket and server-sent events, and presence. */
import { AppStore } from "@rookery/store/apps/AppStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { PollStore } from "@rookery/store/polls/PollStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, type Scope } from "effect"
import type { Listener } from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { RequestForwarder } from "../../http/RequestForwarder.ts"
import type { Feature } from "../Feature.ts"
import type * as ListFeature from "../lists/ListFeature.ts"
import type * as NotificationFeature from "../notifications/NotificationFeature.ts"
import type * as Bursts from "./channels/Bursts.ts"
import * as Presence from "./Presence.ts"
import * as PresenceRoutes from "./PresenceRoutes.ts"
import * as StreamChanges from "./StreamChanges.ts"
import * as StreamingServer from "./StreamingServer.ts"
import * as StreamOperations from "./StreamOperations.ts"
import type { AuthorizeStream } from "./StreamRequest.ts"

/** Streams are served beside the router. The front starts them once it has the throttle that admits them. */
export type StartStreams = (
  authorize: AuthorizeStream,
  forwarder: RequestForwarder,
  admission: Bursts.Admission
) => Effect.Effect<StreamingServer.StreamingServer & { readonly listener: Listener }, never, Scope.Scope>

type Stores =
  | AppStore
  | ConversationStore
  | InstanceStore
  | NotificationPolicyStore
  | NotificationStore
  | OAuthStore
  | PollStore
  | PostStore
  | RelationStore
  | StreamEventStore
  | TimelineStore

export const make = (
  deps: Deps & ListFeature.Shared & NotificationFeature.Shared
): Effect.Effect<Feature & { readonly startStreams: StartStreams }, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      apps: yield* AppStore,
      conversations: yield* ConversationStore,
      homePage: (yield* TimelineStore).homePage,
      isDoctorKey: (yield* InstanceStore).isDoctorKey,
      notificationPolicies: yield* NotificationPolicyStore,
      notifications: yield* NotificationStore,
      oauth: yield* OAuthStore,
      polls: yield* PollStore,
      posts: yield* PostStore,
      relations: yield* RelationStore,
      streamEvents: yield* StreamEventStore
    }
    const startStreams: StartStreams = (authorize, forwarder, admission) =>
      Effect.map(
        StreamingServer.make(needs, authorize, forwarder, admission),
        (server) => ({ ...server, listener: StreamChanges.listener(server) })
      )
    const routes = PresenceRoutes.routes({ ...needs, online: yield* Presence.everywhere(needs) })
    return { routes, beside: StreamOperations.all, startStreams }
  })
