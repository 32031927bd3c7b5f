/** The list of the front's features. */
import type { State } from "@rookery/observe/Dependencies"
import { AppStore } from "@rookery/store/apps/AppStore"
import { Effect } from "effect"
import type { Listener } from "../cache/Invalidations.ts"
import type { Deps } from "../Deps.ts"
import type { Route } from "../http/Route.ts"
import * as AccountFeature from "./accounts/AccountFeature.ts"
import * as Arrivals from "./accounts/Arrivals.ts"
import * as ActivityFeature from "./activities/ActivityFeature.ts"
import * as AppAccess from "./apps/AppAccess.ts"
import * as AppFeature from "./apps/AppFeature.ts"
import * as ExternalIds from "./apps/ExternalIds.ts"
import * as AppPostFeature from "./apps/posts/AppPostFeature.ts"
import * as AudienceFeature from "./audience/AudienceFeature.ts"
import * as AuthFeature from "./auth/AuthFeature.ts"
import * as ClusterFeature from "./cluster/ClusterFeature.ts"
import type { Community } from "./community/Community.ts"
import * as CommunityFeature from "./community/CommunityFeature.ts"
import * as ConversationFeature from "./conversations/ConversationFeature.ts"
import type { ApiReaders, Feature } from "./Feature.ts"
import * as FeedFeature from "./feeds/FeedFeature.ts"
import * as FileFeature from "./files/FileFeature.ts"
import * as FilterFeature from "./filters/FilterFeature.ts"
import * as ForYouFeature from "./forYou/ForYouFeature.ts"
import * as GraphFeature from "./graph/GraphFeature.ts"
import * as GroupFeature from "./groups/GroupFeature.ts"
import * as HashtagFeature from "./hashtags/HashtagFeature.ts"
import * as InsightFeature from "./insights/InsightFeature.ts"
import type { RemoteCounts } from "./insights/RemoteCounts.ts"
import type { Instance } from "./instance/Instance.ts"
import * as InstanceFeature from "./instance/InstanceFeature.ts"
import * as LinkFeature from "./links/LinkFeature.ts"
import * as ListFeature from "./lists/ListFeature.ts"
import * as LogInFeature from "./logIn/LogInFeature.ts"
import * as ActivityMailFeature from "./mail/activity/ActivityMailFeature.ts"
import * as MailFeature from "./mail/MailFeature.ts"
import * as MediaFeature from "./media/MediaFeature.ts"
import * as MembersOnlyFeature from "./membersOnly/MembersOnlyFeature.ts"
import * as HeldPostFeature from "./moderation/held/HeldPostFeature.ts"
import * as ModerationFeature from "./moderation/ModerationFeature.ts"
import * as ReportFeature from "./moderation/reports/ReportFeature.ts"
import * as SanctionFeature from "./moderation/sanctions/SanctionFeature.ts"
import * as NotificationChanges from "./notifications/NotificationChanges.ts"
import * as NotificationFeature from "./notifications/NotificationFeature.ts"
import * as OpenApiFeature from "./openApi/OpenApiFeature.ts"
import * as OperationsFeature from "./operations/OperationsFeature.ts"
import * as PageFeature from "./pages/PageFeature.ts"
import type { WebApp } from "./pages/WebApp.ts"
import * as PhoneAppFeature from "./phoneApps/PhoneAppFeature.ts"
import * as QuirkResponses from "./phoneApps/QuirkResponses.ts"
import * as PollFeature from "./polls/PollFeature.ts"
import * as NewMembers from "./posts/mentions/NewMembers.ts"
import * as PostFeature from "./posts/PostFeature.ts"
import * as PushFeature from "./push/PushFeature.ts"
import * as QuoteFeature from "./quotes/QuoteFeature.ts"
import * as RelationFeature from "./relations/RelationFeature.ts"
import * as ReplyFeature from "./replies/ReplyFeature.ts"
import * as SearchFeature from "./search/SearchFeature.ts"
import type { NetworkAccess } from "./signUp/NetworkAccess.ts"
import * as SignUpFeature from "./signUp/SignUpFeature.ts"
import * as StreamingFeature from "./streaming/StreamingFeature.ts"
import * as EditedProfiles from "./streaming/sweeps/EditedProfiles.ts"
import * as OtherDevices from "./streaming/sweeps/OtherDevices.ts"
import * as TimelineFeature from "./timelines/TimelineFeature.ts"
import * as TransferFeature from "./transfer/TransferFeature.ts"
import * as TrendFeature from "./trends/TrendFeature.ts"
import * as VideoFeature from "./video/VideoFeature.ts"
import * as WebhookFeature from "./webhooks/WebhookFeature.ts"

/** What only a few features need to know of the front that runs them. */
export interface Host {
  readonly community: Community
  readonly instance: Instance
  readonly remoteCounts?: RemoteCounts | undefined
  /** Undefined if the front serves no web app. */
  readonly web: WebApp | undefined
  /** Whether the front is stopping and accepts no new clients. */
  readonly isDraining: () => boolean
}

export interface AllFeatures {
  readonly routes: ReadonlyArray<Route>
  readonly pages: (api: ApiReaders) => ReadonlyArray<Route>
  readonly listeners: ReadonlyArray<Listener>
  readonly startStreams: StreamingFeature.StartStreams
  readonly readiness: Effect.Effect<State>
  readonly networkAccess: NetworkAccess
}

/** Makes all features. It requires every store that one of them takes; the compiler infers that long list. */
export const make = (deps: Deps, { community, instance, isDraining, remoteCounts, web }: Host) =>
  Effect.gen(function*() {
    const hasWebApp = web !== undefined

    // These have a name, because something below needs a part of them.
    const mail = yield* MailFeature.make(deps, instance)
    const auth = yield* AuthFeature.make({ ...deps, ...mail.shared }, hasWebApp)
    const server = yield* InstanceFeature.make({ ...deps, ...auth.shared, instance }, hasWebApp)
    const signUp = yield* SignUpFeature.make({ ...deps, ...auth.shared }, hasWebApp)
    const video = yield* VideoFeature.make(deps)
    const files = yield* FileFeature.make(deps)
    const media = yield* MediaFeature.make({ ...deps, ...files.shared, ...video.shared })
    const search = yield* SearchFeature.make(deps)
    const lists = yield* ListFeature.make(deps)
    const timelines = yield* TimelineFeature.make({ ...deps, ...search.shared })
    const notifications = yield* NotificationFeature.make(deps)
    const streaming = yield* StreamingFeature.make({ ...deps, ...lists.shared, ...notifications.shared })
    const held = yield* HeldPostFeature.make(deps)
    const operations = yield* OperationsFeature.make({ ...deps, ...held.shared, instance }, isDraining)
    const awaitMentioned = yield* NewMembers.make(deps)

    const features: ReadonlyArray<Feature> = [
      mail,
      auth,
      server,
      signUp,
      video,
      files,
      media,
      search,
      lists,
      timelines,
      streaming,
      held,
      operations,
      yield* AccountFeature.make({
        ...deps,
        awaitMentioned,
        ...auth.shared,
        ...mail.shared,
        ...media.shared,
        ...search.shared
      }),
      yield* ActivityFeature.make(deps),
      yield* ActivityMailFeature.make(deps, mail.outlet),
      yield* AppFeature.make(deps),
      yield* AudienceFeature.make(deps),
      yield* ClusterFeature.make(deps),
      yield* CommunityFeature.make({ ...deps, community }),
      yield* ConversationFeature.make(deps),
      yield* FeedFeature.make(deps),
      yield* FilterFeature.make(deps),
      yield* ForYouFeature.make({ ...deps, ...search.shared }),
      yield* GraphFeature.make({ ...deps, ...search.shared }),
      yield* GroupFeature.make({ ...deps, ...auth.shared, ...media.shared, ...timelines.shared }),
      yield* HashtagFeature.make({ ...deps, ...search.shared }),
      yield* LinkFeature.make({ ...deps, ...media.shared }),
      yield* LogInFeature.make({ ...deps, ...auth.shared }),
      yield* InsightFeature.make(deps, remoteCounts),
      yield* ModerationFeature.make(deps),
      notifications,
      PageFeature.make({ ...deps, ...server.shared, instance }, web),
      PhoneAppFeature.make(deps, hasWebApp),
      PollFeature.make(deps),
      yield* PostFeature.make({
        ...deps,
        awaitMentioned,
        ...held.shared,
        ...lists.shared,
        ...media.shared,
        ...timelines.shared
      }),
      yield* PushFeature.make(deps, instance.pushKeys),
      yield* QuoteFeature.make(deps),
      yield* RelationFeature.make(deps),
      yield* ReplyFeature.make(deps),
      yield* SanctionFeature.make({ ...deps, ...auth.shared }, hasWebApp),
      yield* ReportFeature.make({ ...deps, ...held.shared }),
      yield* TransferFeature.make(deps),
      yield* TrendFeature.make({ ...deps, ...search.shared }),
      yield* WebhookFeature.make(deps)
    ]

    const waiting = features.map(yield* Arrivals.make(deps))
    const { pages, routes } = OpenApiFeature.make(deps, yield* AppPostFeature.addTo(deps, waiting))
    const enqueueWrite = yield* OtherDevices.startAnnouncing(deps)
    const announcing = routes.map(NotificationChanges.afterOwnWrites(notifications.shared.unreadCounts.outdate))
      .map(OtherDevices.announceWrites(enqueueWrite)).map(EditedProfiles.announceEdits(deps))
    const withIds = announcing.map(ExternalIds.wrap({ ...deps, apps: yield* AppStore }))
    const all: AllFeatures = {
      routes: MembersOnlyFeature.make(deps, instance, AppAccess.guard(withIds.map(QuirkResponses.wrap))),
      pages,
      listeners: features.flatMap((feature) => feature.listener ?? []),
      startStreams: streaming.startStreams,
      networkAccess: signUp.networkAccess,
      readiness: operations.readiness
    }
    return all
  })
