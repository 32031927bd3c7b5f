/** The front: serves the API over HTTP and WebSocket until its scope closes. It can lose all its state without harm. */
import { Bus } from "@rookery/bus/Bus"
import { defaults as defaultRateLimits } from "@rookery/domain/admission/RequestLimits"
import * as Logs from "@rookery/observe/Logs"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { SharedResults } from "@rookery/store/cache/SharedResults"
import { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { FilterStore } from "@rookery/store/filters/FilterStore"
import { GraphStore } from "@rookery/store/graph/GraphStore"
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { ListStore } from "@rookery/store/lists/ListStore"
import { MailStore } from "@rookery/store/mail/MailStore"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { PollStore } from "@rookery/store/polls/PollStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect, Stream } from "effect"
import * as ActorCalls from "./ActorCalls.ts"
import * as FairQueue from "./admission/FairQueue.ts"
import * as Overload from "./admission/Overload.ts"
import * as Peers from "./admission/Peers.ts"
import * as Throttle from "./admission/Throttle.ts"
import * as Invalidations from "./cache/Invalidations.ts"
import type { Deps } from "./Deps.ts"
import { routes } from "./features/AllRoutes.ts"
import * as LoginThrottle from "./features/auth/passwords/LoginThrottle.ts"
import * as Tokens from "./features/auth/Tokens.ts"
import * as Instance from "./features/instance/Instance.ts"
import * as OtherInstances from "./features/instance/OtherInstances.ts"
import * as SetupLink from "./features/instance/SetupLink.ts"
import * as Totals from "./features/instance/Totals.ts"
import * as ListFeeds from "./features/lists/ListFeeds.ts"
import * as MailSender from "./features/mail/MailSender.ts"
import * as MediaAccess from "./features/media/MediaAccess.ts"
import * as MediaUpload from "./features/media/MediaUpload.ts"
import * as Readiness from "./features/operations/Readiness.ts"
import type { WebApp } from "./features/pages/WebApp.ts"
import * as WebPageRoutes from "./features/pages/WebPageRoutes.ts"
import * as Views from "./features/posts/Views.ts"
import * as PostSearch from "./features/search/PostSearch.ts"
import * as SearchAndTrends from "./features/search/SearchAndTrends.ts"
import { isStream } from "./features/streaming/EventStreams.ts"
import * as StreamingServer from "./features/streaming/StreamingServer.ts"
import * as AuthorPages from "./features/timelines/AuthorPages.ts"
import * as HomeCheck from "./features/timelines/HomeCheck.ts"
import * as PublicTimelineReads from "./features/timelines/PublicTimelineReads.ts"
import * as DownloadRoutes from "./features/transfer/DownloadRoutes.ts"
import * as ClientAddress from "./http/ClientAddress.ts"
import * as Upload from "./http/input/Upload.ts"
import * as PublicApi from "./http/PublicApi.ts"
import * as RequestHandler from "./http/RequestHandler.ts"
import * as Router from "./http/Router.ts"
import * as Server from "./http/Server.ts"
import * as RequestLog from "./http/telemetry/RequestLog.ts"
import * as RouteMetrics from "./http/telemetry/RouteMetrics.ts"
import type { OtherDatacenters } from "./OtherDatacenters.ts"
import * as Hydration from "./read/Hydration.ts"
import * as Reader from "./read/Reader.ts"
import * as Skeleton from "./read/Skeleton.ts"
import * as ViewerContext from "./read/ViewerContext.ts"
import * as ViewerStates from "./read/ViewerStates.ts"
import type { FrontSettings } from "./Settings.ts"

/** Makes everything that the routes need. */
const makeDeps = (
  configured: FrontSettings,
  others: OtherDatacenters,
  overload: Overload.Overload,
  draining: { value: boolean }
) =>
  Effect.gen(function*() {
    const { instances = OtherInstances.none, registry, remotePosts, remoteProfiles } = others
    const instance = yield* Instance.start(configured, yield* InstanceStore, instances)
    const { settings } = instance
    const { limits, publicUrl } = settings
    const accounts = yield* AccountStore
    const oauth = yield* OAuthStore
    const posts = yield* PostStore
    const polls = yield* PollStore
    const follows = yield* FollowStore
    const relations = yield* RelationStore
    const savedPosts = yield* SavedPostStore
    const attachments = yield* AttachmentStore
    const objects = yield* MediaStore
    const ids = yield* IdSource
    const filters = yield* FilterStore
    const lists = yield* ListStore
    const mails = yield* MailStore
    const blocksAndMutes = yield* ViewerContext.make({ relations, filters, follows })
    const directory = yield* ShardDirectory.make
    const calls = yield* ActorCalls.make(directory, limits)
    const hydration = yield* Hydration.make({ posts, accounts }, settings, limits, remotePosts)
    const reader = Reader.make(hydration, yield* ViewerStates.make({ oauth, polls, posts }, blocksAndMutes), {
      follows,
      blocksAndMutes
    })
    const skeleton = yield* Skeleton.make(calls)
    const { homePage } = yield* TimelineStore
    const isDraining = () => draining.value
    const publicTimelines = yield* PublicTimelineStore
    const search = yield* SearchStore
    const rateLimits = yield* RateLimits
    const sharing = { results: yield* SharedResults, isSaving: overload.isSaving }
    const hashes = { waitingMax: limits.hashesWaiting, waitingPerKey: limits.hashesWaitingPerNetwork }
    const deps: Deps = {
      settings,
      instance,
      overload,
      accounts,
      oauth,
      registry,
      posts,
      polls,
      featuredTags: yield* FeaturedTagStore,
      follows,
      followedTags: yield* FollowedTagStore,
      graph: yield* GraphStore,
      relations,
      filters,
      blocksAndMutes,
      homePage,
      homeCheck: yield* HomeCheck.start(
        { blocksAndMutes, follows, homePage, hydration, overload, reader, skeleton },
        limits
      ),
      authorPages: yield* AuthorPages.make(yield* TimelineStore, limits.authorPageBytes, limits.authorPageMillis),
      savedPosts,
      scheduledPosts: yield* ScheduledPostStore,
      views: yield* Views.make(savedPosts, limits.viewCountFlushMillis),
      totals: yield* Totals.make(accounts, sharing),
      activity: yield* Totals.makeActivity(accounts, sharing),
      publicTimelines,
      search,
      searchAndTrends: yield* SearchAndTrends.make(
        { accounts, search, publicTimelines, trends: yield* TrendStore },
        publicUrl,
        limits,
        sharing
      ),
      postSearch: PostSearch.make(search, reader, limits.searchMillisMax, () => performance.now()),
      conversations: yield* ConversationStore,
      lists,
      listFeeds: yield* ListFeeds.make(lists, limits.listFeedBytes, limits.authorPageMillis),
      publicTimelineReads: yield* PublicTimelineReads.make(calls, directory),
      notifications: yield* NotificationStore,
      notificationPolicies: yield* NotificationPolicyStore,
      attachments,
      objects,
      mediaUpload: MediaUpload.make({ attachments, objects, ids }, limits),
      mediaAccess: yield* MediaAccess.make(attachments, hydration, remotePosts),
      streamEvents: yield* StreamEventStore,
      mails,
      mailSender: settings.mail &&
        (yield* MailSender.start({ accounts, mails, oauth, registry, settings }, settings.mail)),
      moderation: yield* ModerationStore,
      snapshots: yield* SnapshotStore,
      ids,
      bus: yield* Bus,
      directory,
      calls,
      hydration,
      skeleton,
      reader,
      remotePosts,
      remoteProfiles,
      tokens: yield* Tokens.make(
        oauth,
        limits.tokensCached,
        limits.tokenMillis,
        Tokens.isLimitedUnless(settings.exemptAccounts ?? [])
      ),
      rateLimits,
      loginHashes: FairQueue.make({ ...hashes, atOnce: limits.loginHashesAtOnce }),
      signUpHashes: FairQueue.make({ ...hashes, atOnce: limits.signUpHashesAtOnce }),
      searches: FairQueue.make(limits.searches),
      loginThrottle: LoginThrottle.make(rateLimits, limits),
      readiness: Readiness.make({ calls, directory, isDraining }),
      isDraining
    }
    return deps
  })

/** Returns the router of the API and of pages for browsers. Those pages read the API too. */
const makeRouter = (deps: Deps, web: WebApp | undefined) =>
  Effect.map(Effect.context<never>(), (services) => {
    const api = Router.make(routes(deps, web !== undefined))
    const { overload } = deps
    // A page leaves out what an overloaded front refuses. A download must be complete.
    const readAdmitted = PublicApi.make(
      api,
      services,
      ({ priority }, from) => !overload.isSaving() || overload.admits(priority, ClientAddress.networkOf(from.address()))
    )
    const pages = web === undefined ? [] : WebPageRoutes.routes(deps, web, readAdmitted)
    return Router.withPages(
      api,
      Router.make([...DownloadRoutes.downloads(deps, PublicApi.make(api, services)), ...pages])
    )
  })

/**
 * Starts the HTTP server. Returns its address with the actual port, and the state that `/ready` shows. When the scope
 * closes, `/ready` answers 503 for `shutdownDelayMillis`. Then streams close with a code that tells clients to
 * reconnect, active requests finish, and connections close. `endedProcesses` emits when a process may have ended before
 * it announced its changes. Without `web`, browsers only see a page about clients. `levelsByHand` emits the levels of
 * overload that an operator sets. Running `setupLink` makes a link with which the server gets its owner, if it has
 * none.
 */
export const serve = (
  settings: FrontSettings,
  others: OtherDatacenters,
  endedProcesses: Stream.Stream<unknown> = Stream.never,
  web?: WebApp,
  levelsByHand: Overload.LevelsByHand = Stream.never
) =>
  Effect.gen(function*() {
    const draining = { value: false }
    const { forwarder } = others
    const overload = yield* Overload.make(settings.limits.requestWaitMillisMax, levelsByHand)
    const deps = yield* makeDeps({ ...settings, ...others.settings }, others, overload, draining)
    const { limits, trustedProxies = [] } = settings
    const addressOf = ClientAddress.make(trustedProxies)
    const peers = Peers.make({
      limits,
      addressOf,
      isProxy: ClientAddress.isAmong(trustedProxies),
      isExempt: ClientAddress.isAmong(settings.exemptAddresses ?? [])
    })
    const run = Effect.runForkWith(yield* Effect.context<never>())
    const throttle = Throttle.make(
      settings.rateLimits ?? defaultRateLimits,
      yield* RateLimits,
      deps.tokens,
      (address) => void run(Effect.annotateLogs(Effect.logWarning(Logs.names.proxyNotTrusted), { address }))
    )
    const router = yield* makeRouter(deps, web)
    const record = RequestLog.make({ accessLog: settings.accessLog, router, peers, addressOf, isStream, run })
    const handle = RequestHandler.make({
      forwarder,
      router,
      throttle,
      addressOf,
      metrics: RouteMetrics.make(),
      peers,
      limits,
      overload,
      uploads: Upload.make({
        fileBytesMax: limits.uploadBytesMax,
        fieldBytesMax: limits.bodyBytesMax,
        bufferedBytesMax: limits.uploadsBufferedMax
      })
    }, yield* Effect.context<never>())
    const live = yield* StreamingServer.make(deps, Throttle.forStreams(throttle, peers.of), forwarder)
    const server = Server.make(handle, limits, peers, live.tryServe, record)
    const listening = yield* Server.listen(server, handle, settings.host, settings.port, limits)
    server.prependListener("upgrade", (request) => record(request))
    yield* Effect.addFinalizer(() => forwarder.drain)
    const { authorPages, hydration, blocksAndMutes, listFeeds, tokens } = deps
    const caches = { hydration, authorPages, tokens, blocksAndMutes, listFeeds }
    yield* Invalidations.listen(deps.bus, {
      ...caches,
      streams: live.check,
      listStreams: live.lists,
      sendFiltersChanged: live.sendFiltersChanged
    })
    yield* Invalidations.revalidateWhenProcessesEnd(endedProcesses, hydration)
    // Streams close first. That takes seconds, and they need invalidations until then.
    yield* live.attach(server)
    yield* Effect.addFinalizer(() =>
      Effect.andThen(Effect.sync(() => void (draining.value = true)), Effect.sleep(settings.limits.shutdownDelayMillis))
    )
    return { ...listening, readiness: deps.readiness, setupLink: SetupLink.make(deps.instance) }
  })
