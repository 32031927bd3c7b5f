/**
 * Streams of public timelines, hashtags and conversations. Events from the bus become frames for the clients that
 * listen here. If the bus may have lost an event, their streams are closed.
 */
import type { Bus } from "@rookery/bus/internal/Bus"
import { PostId } from "@rookery/domain/internal/ids/Ids"
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import * as Jobs from "@rookery/observe/internal/Jobs"
import * as Logs from "@rookery/observe/internal/Logs"
import {
  decodePublicTimelineEvent,
  type PublicTimelineEvent,
  publicTimelineSubject
} from "@rookery/protocol/internal/BusMessages"
import type { ConversationStore } from "@rookery/store/internal/conversations/ConversationStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect, type Scope, Stream } from "effect"
import type { Hydrated, Hydration } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { Account } from "../auth/Identity.ts"
import * as ConversationJson from "../conversations/ConversationJson.ts"
import { versionsOf } from "../streaming/channels/VersionGuard.ts"
import * as Client from "../streaming/Client.ts"
import * as EventRetries from "../streaming/EventRetries.ts"
import * as Frames from "../streaming/Frames.ts"
import * as People from "../streaming/People.ts"
import * as StreamNames from "../streaming/StreamNames.ts"
import * as Subscriptions from "../streaming/Subscriptions.ts"

export interface PublicTimelineDeps {
  readonly people: People.People
  readonly subscriptions: Subscriptions.Subscriptions
  readonly conversations: ConversationStore["Service"]
  readonly conversationDeps: Parameters<typeof ConversationJson.entities>[0]
  readonly hydration: Hydration
  readonly viewerStates: ViewerStates
  readonly relations: Rules.Relations
  /** Whether the post comes from another site. */
  readonly isRemote: (id: bigint) => boolean
  readonly retries: EventRetries.EventRetries
  readonly bufferMax: number
}

const utf8 = new TextDecoder()

/** People for whom rules and viewer states are loaded at the same time. */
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

/**
 * Returns the clients that listen to the event's timelines or conversation, each with the keys of its matching streams.
 */
const listeners = (
  deps: PublicTimelineDeps,
  { people, postId, topics }: PublicTimelineEvent
): Map<Client.Client, Array<string>> => {
  const found = new Map<Client.Client, Array<string>>()
  const isRemote = deps.isRemote(BigInt(postId))
  for (const key of topics.flatMap((timeline) => StreamNames.ofPublicTimeline(timeline, isRemote))) {
    for (const client of deps.subscriptions.get(key) ?? []) found.set(client, [...(found.get(client) ?? []), key])
  }
  for (const client of people.flatMap((id) => directClients(deps, id))) found.set(client, ["direct"])
  return found
}

/** Removes streams that show only posts with pictures, if the post has none. */
const wanting = (item: Hydrated, found: Map<Client.Client, Array<string>>): Map<Client.Client, Array<string>> =>
  item.rendered.post.media.length > 0 ?
    found :
    new Map(
      Array.from(found, ([client, keys]) => [client, keys.filter((key) => !StreamNames.isOnlyMedia(key))] as const)
        .filter(([, keys]) => keys.length > 0)
    )

const send = (
  deps: PublicTimelineDeps,
  found: ReadonlyArray<readonly [Client.Client, ReadonlyArray<string>]>,
  frame: Frames.Frame
): void => {
  for (const [client, keys] of found) {
    for (const key of keys) if (Subscriptions.listens(client, key)) Client.send(client, frame, key, deps.bufferMax)
  }
}

/** Sends the status to each listener who may see it, with the viewer state of that person. */
const sendStatus = (
  deps: PublicTimelineDeps,
  found: Map<Client.Client, Array<string>>,
  kind: "update" | "edit",
  item: Hydrated,
  { claim }: EventRetries.Attempt
) => {
  const name = kind === "edit" ? "status.update" : "update"
  const byAccount = Map.groupBy(found, ([client]) => client.account.id)
  const versions = versionsOf(item)
  let plain: Frames.Frame | undefined
  return Effect.forEach(byAccount.values(), (own) => {
    const viewer: Account = own[0]![0].account
    return Effect.flatMap(
      Rules.visible(deps.relations, viewer, [item], "offered"),
      (seen) =>
        seen.length === 0 ?
          Effect.void :
          Effect.map(
            deps.viewerStates.of(viewer, [item]),
            (viewerStates) =>
              send(
                deps,
                own.filter(([client]) => claim(client, item.rendered.id, versions)),
                viewerStates.size === 0
                  ? plain ??= Frames.status(name, item, viewerStates)
                  : Frames.status(name, item, viewerStates)
              )
          )
    )
  }, { concurrency: peopleAtOnce, discard: true })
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
          const claimed = own.filter((client) => claim(client, row.lastPost, versions))
          send(deps, claimed.map((client) => [client, ["direct"]]), Frames.make("conversation", JSON.stringify(entity)))
          return "done" as const
        })
      }),
    { concurrency: peopleAtOnce }
  )
  return outcomes.includes("unavailable") ? "unavailable" : "done"
})

/** An edit must not show what a recipient's policy or safety mode keeps away. */
const receiversOf = (deps: PublicTimelineDeps, post: bigint, clients: ReadonlyArray<Client.Client>) =>
  Effect.map(
    deps.conversations.recipientsOfEdit(PostId.make(post), clients.map(({ account }) => account.id)),
    (recipients) => clients.filter(({ account }) => recipients.has(account.id))
  )

const apply = (deps: PublicTimelineDeps, event: PublicTimelineEvent): Effect.Effect<void> => {
  const { kind, people } = event
  const id = BigInt(event.postId)
  if (kind !== "update") {
    deps.hydration.dropPost(id)
    deps.retries.postChanged(id, kind === "delete")
  } else if (people.length > 0) {
    const clients = people.flatMap((account) => directClients(deps, account))
    return deps.retries.send(clients, (attempt) => sendConversations(deps, id, attempt))
  }
  if (kind === "delete") return Effect.sync(() => send(deps, [...listeners(deps, event)], Frames.deleted(id)))
  return deps.retries.send(
    [...listeners(deps, event).keys()],
    (attempt) =>
      Effect.flatMap(deps.hydration.posts([id]), ([item]): Effect.Effect<EventRetries.Outcome, StoreError> => {
        if (item === undefined) return Effect.succeed(EventRetries.ofMissing(deps.hydration, id))
        if (people.length === 0 && !Rules.isPromoted(item)) return Effect.succeed("done")
        // A waiting event must not keep the listeners who have it in memory.
        const found = listeners(deps, event)
        const clients: Effect.Effect<ReadonlyArray<Client.Client>, StoreError> = people.length === 0
          ? Effect.succeed(attempt.clients)
          : receiversOf(deps, id, attempt.clients)
        return Effect.flatMap(clients, (receivers) => {
          const lacking = new Map(receivers.map((client) => [client, found.get(client) ?? []]))
          return Effect.as(sendStatus(deps, wanting(item, lacking), kind, item, attempt), "done" as const)
        })
      })
  )
}

/** Closes the streams that get their events through this module. */
const closeStreams = ({ people, retries, subscriptions }: PublicTimelineDeps): void => {
  for (const [key, clients] of subscriptions) {
    const isOther = (StreamNames.listOf(key) ?? StreamNames.groupOf(key) ?? StreamNames.postsOf(key)) !== undefined
    if (!isOther) retries.close(clients)
  }
  for (const person of people.byNo.values()) {
    retries.close(People.clientsOf(person).filter((client) => Subscriptions.listens(client, "direct")))
  }
}

const listenOnce = (bus: Bus["Service"], deps: PublicTimelineDeps, recent: Set<string>) =>
  Effect.scoped(Effect.gen(function*() {
    const deliveries = yield* bus.subscribe(publicTimelineSubject, { bufferMax: waitingMax })
    // Streams that are open already have missed the events before this subscription.
    closeStreams(deps)
    yield* Stream.runForEach(deliveries, (delivery) => {
      if (delivery._tag !== "Message") return Effect.sync(() => closeStreams(deps))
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
