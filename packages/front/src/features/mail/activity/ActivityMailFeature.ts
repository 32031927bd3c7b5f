/** Mails about unread notifications, digests, and the members' choice of them. */
import { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { ActivityMailStore } from "@rookery/store/mail/ActivityMailStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Feature } from "../../Feature.ts"
import type { Outlet } from "../Outlet.ts"
import * as ActivityMailer from "./ActivityMailer.ts"
import * as ChoiceRoutes from "./ChoiceRoutes.ts"
import * as UnsubscribeRoutes from "./UnsubscribeRoutes.ts"

type Stores = ActivityMailStore | ConversationStore | InstanceStore | NotificationStore | TimelineStore

export const make = (deps: Deps, outlet: Outlet): Effect.Effect<Feature, never, Stores | Scope.Scope> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      activityMails: yield* ActivityMailStore,
      conversations: yield* ConversationStore,
      homePage: (yield* TimelineStore).homePage,
      instances: yield* InstanceStore,
      notifications: yield* NotificationStore,
      outlet
    }
    yield* ActivityMailer.start(needs)
    return { routes: [...ChoiceRoutes.routes(needs), ...UnsubscribeRoutes.routes(needs)] }
  })
