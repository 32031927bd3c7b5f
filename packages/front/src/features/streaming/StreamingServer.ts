/** The streaming part of the front: opens streams, sends events to them, and closes them. */
import * as Slices from "@rookery/domain/structures/Slices"
import * as Counters from "@rookery/observe/Counters"
import * as Metrics from "@rookery/observe/Metrics"
import type { PersonWrote, ProfileEdited } from "@rookery/protocol/BusMessages"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { PollStore } from "@rookery/store/polls/PollStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import type { StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, Exit, type Scope } from "effect"
import type { IncomingMessage, Server, ServerResponse } from "node:http"
import type { NotificationChanges } from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import * as Failures from "../../http/Failures.ts"
import type { RequestForwarder } from "../../http/RequestForwarder.ts"
import * as ViewerStates from "../../read/ViewerStates.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import * as GroupStreams from "../groups/GroupStreams.ts"
import * as CardStates from "../links/CardStates.ts"
import type { ListCache } from "../lists/ListCache.ts"
import * as ListStreams from "../lists/ListStreams.ts"
import * as MentionEdits from "../notifications/MentionEdits.ts"
import * as NotificationLoader from "../notifications/NotificationLoader.ts"
import type { UnreadCounts } from "../notifications/UnreadCounts.ts"
import * as ReactionStreams from "../posts/reactions/ReactionStreams.ts"
import * as QuoteStates from "../quotes/QuoteStates.ts"
import * as ReplyStates from "../replies/ReplyStates.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import * as PublicTimelineStreams from "../timelines/PublicTimelineStreams.ts"
import * as Bursts from "./channels/Bursts.ts"
import * as LiveEvents from "./channels/LiveEvents.ts"
import type * as Client from "./Client.ts"
import * as Dispatch from "./Dispatch.ts"
import * as EventRetries from "./EventRetries.ts"
import * as EventStreams from "./EventStreams.ts"
import type { Frame } from "./Frames.ts"
import * as People from "./People.ts"
import * as Watching from "./resumable/Watching.ts"
import type * as StreamRequest from "./StreamRequest.ts"
import type * as Streams from "./Streams.ts"
import * as Subscriptions from "./Subscriptions.ts"
import * as AllStreams from "./sweeps/AllStreams.ts"
import * as ChangedNotifications from "./sweeps/ChangedNotifications.ts"
import * as EditedProfiles from "./sweeps/EditedProfiles.ts"
import * as OtherDevices from "./sweeps/OtherDevices.ts"
import * as TokenRecheck from "./TokenRecheck.ts"
import * as WebSockets from "./WebSockets.ts"

interface Needs extends
  Pick<
    Deps,
    | "accounts"
    | "blocksAndMutes"
    | "bus"
    | "calls"
    | "follows"
    | "groups" |
    "hydration"
    | "reader"
    | "remotePosts"
    | "settings"
    | "skeleton"
    | "tokens"
  >
{
  readonly apps: EventStreams.EventStreamDeps["apps"]
  readonly conversations: ConversationStore["Service"]
  readonly homePage: TimelineStore["Service"]["homePage"]
  readonly isDoctorKey: WebSockets.WebSocketDeps["isDoctorKey"]
  readonly notificationSubjects: Deps["notificationSubjects"]
  readonly listCache: ListCache
  readonly notifications: NotificationStore["Service"]
  readonly oauth: OAuthStore["Service"]
  readonly polls: PollStore["Service"]
  readonly relations: RelationStore["Service"]
  readonly posts: PostStore["Service"]
  readonly streamEvents: StreamEventStore["Service"]
  readonly unreadCounts: UnreadCounts
}

export interface StreamingServer {
  /** Serves a request that opens an event stream. Returns false for any other request. */
  readonly tryServe: (request: IncomingMessage, response: ServerResponse) => boolean
  /** Serves WebSocket upgrades until the scope closes. Then tells all clients to reconnect. */
  readonly attach: (server: Server) => Effect.Effect<void, never, Scope.Scope>
  /** Checks the tokens of open streams again. */
  readonly check: TokenRecheck.StreamCheck
  /** Tells the streams of an account that its filters changed. */
  readonly sendFiltersChanged: (account: bigint) => void
  readonly sendAccountChanged: (write: typeof PersonWrote.Type) => void
  readonly sendProfileChanged: (edit: typeof ProfileEdited.Type) => void
  readonly sendNotificationsChanged: (changes: NotificationChanges) => void
  /** Sends an event to the `user` streams of everybody at this front. Wait for it, so that events keep their order. */
  readonly broadcast: (frame: Frame) => Effect.Effect<void>
  readonly lists: ListStreams.ListStreams
  readonly reactions: ReactionStreams.ReactionStreams
}

const makeClients = (deps: Needs, viewerStates: ViewerStates.ViewerStates, admission: Bursts.Admission) =>
  Effect.gen(function*() {
    const { limits } = deps.settings
    const people = People.make()
    const retries = yield* EventRetries.make
    const events = yield* LiveEvents.make(deps, deps.settings.frontId, {
      people,
      retries,
      blocksAndMutes: deps.blocksAndMutes,
      homePage: deps.homePage,
      hydration: deps.hydration,
      reader: deps.reader,
      skeleton: deps.skeleton,
      notificationSubjects: deps.notificationSubjects,
      notificationLoader: yield* NotificationLoader.make(deps.notifications),
      unreadCounts: deps.unreadCounts,
      isRepostedAgain: HomeEvents.makeRepostedAgain(),
      viewerStates,
      bufferMax: limits.socketBufferMax
    })
    const runCallback = Effect.runCallbackWith(yield* Effect.context<never>())
    const run = (effect: Effect.Effect<void>) => void runCallback(effect)
    const open = new Set<Client.Client>()
    const check = TokenRecheck.make(open, people, deps.tokens, run)
    const subscriptions = Subscriptions.make()
    const forAccounts = {
      ...deps,
      people,
      retries,
      subscriptions,
      viewerStates,
      bufferMax: limits.socketBufferMax,
      run
    }
    const lists = Watching.addTo(GroupStreams.addTo(ListStreams.make(forAccounts), forAccounts), forAccounts)
    const reactions = yield* ReactionStreams.make(forAccounts)
    const clients: Streams.Streams = {
      open,
      entering: 0,
      isClosed: false,
      bursts: Bursts.make(limits, admission, () => clients.entering),
      people,
      subscriptions,
      lists: {
        ...lists,
        start: (client, stream) => {
          lists.start(client, stream)
          reactions.start(client, stream)
        },
        changed: (kind, author, post) => {
          lists.changed(kind, author, post)
          if (kind === "edit") run(MentionEdits.send(forAccounts, author, post))
        }
      },
      limits,
      events,
      run,
      recheck: check.one
    }
    return { clients, check, reactions, retries }
  })

/** Runs the requests of streams, and logs the same failures as for other requests. */
const makeRun = Effect.map(Effect.context<never>(), (context): EventStreams.EventStreamDeps["run"] => {
  const run = Effect.runCallbackWith(context)
  const log = Failures.makeLog(run)
  return (effect, { onExit }) =>
    run(effect, {
      onExit: (exit) => {
        if (Exit.isFailure(exit)) Failures.toApiError(exit, log)
        onExit(exit)
      }
    })
})

/**
 * A front that stops spreads the closing of its streams over this many milliseconds for each stream, and at most
 * `spreadMillisMax`.
 */
const [spreadMillis, spreadMillisMax] = [30, 4_000]

/**
 * Hands the streams over to other fronts shard by shard, since clients that all reconnect at once would overload them.
 */
const handOver = Effect.fnUntraced(function*({ events, open, people }: Streams.Streams) {
  const shards = [...people.byShard].filter(([, own]) => own.size > 0)
  const apartMillis = Math.min(spreadMillisMax, spreadMillis * open.size) / shards.length
  yield* Effect.forEach(
    shards,
    ([shard, own], n) =>
      Effect.flatMap(
        Effect.delay(events.handOver(shard), n * apartMillis),
        () => Slices.forEach([...own.values()].flatMap(People.clientsOf), AllStreams.askToReconnect)
      ),
    { concurrency: "unbounded", discard: true }
  )
})

const attach = (clients: Streams.Streams, onUpgrade: ReturnType<typeof WebSockets.onUpgrade>) => (server: Server) =>
  Effect.gen(function*() {
    const removeReader = Counters.addGaugeReader(Metrics.streams, () => clients.open.size)
    yield* AllStreams.startChecks(clients.open, clients.limits.pingMillis)
    server.on("upgrade", onUpgrade)
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        clients.isClosed = true
        removeReader()
      }).pipe(Effect.andThen(handOver(clients)), Effect.andThen(AllStreams.closeAll(clients.open)))
    )
  })

export const make = (
  deps: Needs,
  authorize: StreamRequest.AuthorizeStream,
  forwarder: RequestForwarder,
  admission: Bursts.Admission
): Effect.Effect<StreamingServer, never, Scope.Scope> =>
  Effect.gen(function*() {
    const withCards = yield* CardStates.addTo(yield* ViewerStates.make(deps, deps.blocksAndMutes), deps)
    const withRules = ReplyStates.addTo(
      GroupMedia.addTo(withCards, deps.settings),
      deps.reader.threads,
      deps,
      deps.hydration
    )
    const viewerStates = QuoteStates.addTo(withRules, deps.hydration, deps)
    const { check, clients, reactions, retries } = yield* makeClients(deps, viewerStates, admission)
    const run = yield* makeRun
    yield* PublicTimelineStreams.listen(deps.bus, {
      people: clients.people,
      retries,
      subscriptions: clients.subscriptions,
      conversations: deps.conversations,
      conversationDeps: deps,
      hydration: deps.hydration,
      viewerStates,
      relations: deps,
      isRemote: (id) => !deps.remotePosts.discovery.isAtSite(id),
      bufferMax: clients.limits.socketBufferMax
    })
    const { blocksAndMutes, homePage, hydration, notifications, posts, reader, skeleton, streamEvents } = deps
    const { isDoctorKey } = deps
    const { pingMillis, socketBufferMax } = clients.limits
    const home = { blocksAndMutes, homePage, reader, skeleton }
    const resume = {
      ...home,
      streamEvents,
      notifications,
      notificationSubjects: deps.notificationSubjects,
      unreadCounts: deps.unreadCounts,
      posts,
      hydration,
      viewerStates,
      bufferMax: socketBufferMax,
      slowMillisMax: pingMillis
    }
    return {
      tryServe: EventStreams.tryServe({
        clients,
        authorize,
        forwarder,
        apps: deps.apps,
        resume,
        run
      }),
      attach: attach(clients, WebSockets.onUpgrade({ clients, authorize, forwarder, isDoctorKey, run })),
      check,
      lists: clients.lists,
      reactions,
      broadcast: (frame) => AllStreams.send(clients.open, frame, socketBufferMax),
      sendNotificationsChanged: yield* ChangedNotifications.start({
        ...deps,
        people: clients.people,
        bufferMax: socketBufferMax
      }),
      sendAccountChanged: yield* OtherDevices.start({ people: clients.people, bufferMax: socketBufferMax }),
      sendProfileChanged: yield* EditedProfiles.start(deps.relations, clients.open, socketBufferMax),
      sendFiltersChanged: (account) =>
        Dispatch.sendFiltersChanged({ people: clients.people, bufferMax: socketBufferMax }, account)
    }
  })
