/** Groups. What other features need of them is in GroupLookup.ts, which is a part of `Deps`. */
import { groupKinds } from "@rookery/domain/notifications/Notification"
import { IdSource } from "@rookery/store/ids/IdSource"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type * as AuthFeature from "../auth/AuthFeature.ts"
import type { Feature } from "../Feature.ts"
import type * as MediaFeature from "../media/MediaFeature.ts"
import type * as TimelineFeature from "../timelines/TimelineFeature.ts"
import * as GroupJson from "./GroupJson.ts"
import * as GroupPostRoutes from "./GroupPostRoutes.ts"
import * as GroupRoutes from "./GroupRoutes.ts"
import * as GroupThreadRoutes from "./GroupThreadRoutes.ts"
import * as ImportantPostRoutes from "./ImportantPostRoutes.ts"
import * as JoinLinkRoutes from "./JoinLinkRoutes.ts"
import * as MemberRoutes from "./MemberRoutes.ts"

type Stores = IdSource | ModerationStore | PostStore | PublicTimelineStore | RelationStore | SavedPostStore

export const make = (
  deps: Deps & AuthFeature.Shared & MediaFeature.Shared & TimelineFeature.Shared
): Effect.Effect<Feature, never, Stores | Scope.Scope> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      ids: yield* IdSource,
      moderation: yield* ModerationStore,
      publicTimelines: yield* PublicTimelineStore,
      relations: yield* RelationStore,
      posts: yield* PostStore,
      savedPosts: yield* SavedPostStore
    }
    for (const kind of groupKinds) deps.notificationSubjects.provide(kind, (ids) => GroupJson.ofEvents(deps, ids))
    const usual = [GroupRoutes, MemberRoutes, JoinLinkRoutes, GroupPostRoutes, GroupThreadRoutes].flatMap((
      { routes }
    ) => routes(needs))
    return { routes: [...usual, ...yield* ImportantPostRoutes.routes(needs)] }
  })
