/**
 * Streams of public timelines, hashtags and conversations. Events from the bus become frames for the clients that
 * listen here. If the bus may have lost an event, their streams are closed.
 */
import type { Bus } from "@rookery/bus/Bus"
import { PostId } from "@rookery/domain/ids/Ids"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import * as Slices from "@rookery/domain/structures/Slices"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import {
  decodePublicTimelineEvent,
  type PublicTimelineEvent,
  publicTimelineSubject
} from "@rookery/protocol/BusMessages"
import type { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope, Stream } from "effect"
import * as Rules from "../../read/Rules.ts"
import * as ConversationJson from "../conversations/ConversationJson.ts"
import { versionsOf } from "../streaming/channels/VersionGuard.ts"
import * as Client from "../streaming/Client.ts"
import * as EventRetries from "../streaming/EventRetries.ts"
import * as Frames from "../streaming/Frames.ts"
import * as People from "../streaming/People.ts"
import * as PostSender from "../streaming/PostSender.ts"
import * as StreamNames from "../streaming/StreamNames.ts"
import * as Subscriptions from "../streaming/Subscriptions.ts"

export interface PublicTimelineDeps extends PostSender.Needs {
  readonly people: People.People
  readonly subscriptions: Subscriptions.Subscriptions
  readonly conversations: ConversationStore["Service"]
  readonly conversationDeps: Parameters<typeof ConversationJson.entities>[0]
  readonly relations: Rules.Relations
  /** Whether the post comes from another site. */
  readonly isRemote: (id: bigint) => boolean
}

const utf8 = new TextDecoder()

/** People whose conversations are loaded at the same time. */
const peopleAtOnce = 64

/** Number of recent posts that are remembered, since fan-out may send an event twice. */
const recentMax = 4_096

/** Maximum number of waiting messages. Further ones are dropped. */
const waitingMax = 4_096

/** Returns the clients of an account that listen to its conversations. */
const directClients = (deps: PublicTimelineDeps, account: string): ReadonlyArray<Client.Client> => {
  const person = deps.people.byId.get(BigInt(account))
  if (person === undefined) return []
  return People.clientsOf(person)
    .filter((client) => client.wake === undefined && Subscriptions.listens(client, "direct"))
}

/** Sends the conversation to its members who listen at this front. */
const sendConversations = Effect.fnUntraced(function*(
  deps: PublicTimelineDeps,
  post: bigint,
  { claim, clients }: EventRetries.Attempt
): Effect.fn.Return<EventRetries.Outcome, StoreError> {
  const listening = Map.groupBy(clients, ({ account }) => account.id)
  const rows = yield* deps.conversations.ofPost(PostId.make(post), [...listening.keys()])
  const outcomes = yield* Effect.forEach(
    rows,
    (row) =>
      Effect.flatMap(deps.hydration.posts([row.lastPost]), ([last]) => {
        if (last === undefined) return Effect.succeed(EventRetries.ofMissing(deps.hydration, row.lastPost))
        const own = listening.get(row.account)!
        return Effect.map(ConversationJson.entities(deps.conversationDeps, own[0]!.account, [row]), ([entity]) => {
          if (entity === undefined) return EventRetries.ofMissing(deps.hydration, row.lastPost)
          const versions = versionsOf(last)
          const frame = Frames.make("conversation", JSON.stringify(entity))
          for (const client of own.filter((one) => claim(one, row.lastPost, versions))) {
            if (Subscriptions.listens(client, "direct")) Client.send(client, frame, "direct", deps.bufferMax)
          }
          return "done" as const
        })
      }),
    { concurrency: peopleAtOnce }
  )
  return outcomes.includes("unavailable") ? "unavailable" : "done"
})

const offeredBy = ({ relations }: PublicTimelineDeps): PostSender.Destination["rule"] => (viewer, item) =>
  Effect.map(Rules.visible(relations, viewer, [item], "offered"), (shown) => shown.length > 0)

/** Only public posts have such streams, so every listener may learn of a deletion. */
const timelines = (deps: PublicTimelineDeps, keys: ReadonlyArray<string>): PostSender.Destination => ({
  streams: (item) =>
    item?.rendered.post.media.length === 0 ? keys.filter((key) => !StreamNames.isOnlyMedia(key)) : keys,
  recipients: (clients, item) => Effect.succeed(item === undefined || Rules.isPromoted(item) ? clients : []),
  rule: offeredBy(deps)
})

/**
 * The event names the message's author and whom it mentions, and all of them may learn of its deletion. An edit must
 * not show what a recipient's policy or safety mode keeps away.
 */
const conversation = (deps: PublicTimelineDeps): PostSender.Destination => ({
  streams: () => ["direct"],
  recipients: (clients, item) =>
    item === undefined ? Effect.succeed(clients) : Effect.map(
      deps.conversations.recipientsOfEdit(item.rendered.id, clients.map(({ account }) => account.id)),
      (recipients) => clients.filter(({ account }) => recipients.has(account.id))
    ),
  rule: offeredBy(deps)
})

const apply = (
  deps: PublicTimelineDeps,
  { kind, people, postId, topics }: PublicTimelineEvent
): Effect.Effect<void> => {
  const id = BigInt(postId)
  if (kind !== "update") {
    deps.hydration.dropPost(id)
    deps.retries.postChanged(id, kind === "delete")
  }
  if (people.length > 0) {
    return deps.retries.send(
      people.flatMap((account) => directClients(deps, account)),
      kind === "update"
        ? (attempt) => sendConversations(deps, id, attempt)
        : PostSender.attempt(deps, kind, id, conversation(deps))
    )
  }
  const isRemote = deps.isRemote(id)
  const keys = topics.flatMap((timeline) => StreamNames.ofPublicTimeline(timeline, isRemote))
  const clients = keys.flatMap((key) => [...deps.subscriptions.get(key) ?? []])
  return deps.retries.send(clients, PostSender.attempt(deps, kind, id, timelines(deps, keys)))
}

/** Closes the streams that get their events through this module. */
const closeStreams = ({ people, retries, subscriptions }: PublicTimelineDeps): Effect.Effect<void> =>
  Effect.gen(function*() {
    // Copies leave out the people and keys that are added meanwhile, so that the loops end.
    const [shared, connected] = [[...subscriptions], [...people.byNo.values()]]
    yield* Slices.forEach(shared, ([key, clients]) => {
      const isOther = (StreamNames.listOf(key) ?? StreamNames.groupOf(key) ?? StreamNames.postsOf(key)) !== undefined
      if (!isOther) retries.close(clients)
    })
    yield* Slices.forEach(connected, (person) => {
      retries.close(People.clientsOf(person).filter((client) => Subscriptions.listens(client, "direct")))
    })
  })

const listenOnce = (bus: Bus["Service"], deps: PublicTimelineDeps, recent: Set<string>) =>
  Effect.scoped(Effect.gen(function*() {
    const deliveries = yield* bus.subscribe(publicTimelineSubject, { bufferMax: waitingMax })
    // Streams that are open already have missed the events before this subscription.
    yield* closeStreams(deps)
    yield* Stream.runForEach(deliveries, (delivery) => {
      if (delivery._tag !== "Message") return closeStreams(deps)
      return decodePublicTimelineEvent(utf8.decode(delivery.data)).pipe(
        Effect.flatMap((event) =>
          event.kind === "update" && RecentKeys.isRepeat(recent, event.postId, recentMax)
            ? Effect.void
            : apply(deps, event)
        ),
        Effect.catchCause((cause) => Effect.logWarning(Logs.names.busMessageBroken, cause))
      )
    }).pipe(Jobs.listening)
  }))

/** Listens for as long as the scope is open; subscribes again when the subscription fails or ends. */
export const listen = (bus: Bus["Service"], deps: PublicTimelineDeps): Effect.Effect<void, never, Scope.Scope> =>
  Jobs.start({ name: "public-streams", everyMillis: 500, isQuiet: true }, listenOnce(bus, deps, new Set()))
