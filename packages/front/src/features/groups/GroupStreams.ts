/**
 * Streams of groups. A group's `Author` announces new, edited and deleted posts to every front, as a person's does for
 * the streams of lists. If an announcement may be lost, the streams are closed.
 */
import { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { notFound } from "../../http/Errors.ts"
import { visiting, withRoles } from "../../read/Relationships.ts"
import * as Rules from "../../read/Rules.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { ListStreams } from "../lists/ListStreams.ts"
import { type Versions, versionsOf } from "../streaming/channels/VersionGuard.ts"
import * as Client from "../streaming/Client.ts"
import * as EventRetries from "../streaming/EventRetries.ts"
import * as Frames from "../streaming/Frames.ts"
import * as StreamNames from "../streaming/StreamNames.ts"
import * as Subscriptions from "../streaming/Subscriptions.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "follows" | "groups" | "hydration"> {
  readonly subscriptions: Subscriptions.Subscriptions
  readonly viewerStates: ViewerStates
  readonly retries: EventRetries.EventRetries
  readonly bufferMax: number
  readonly run: (effect: Effect.Effect<void>) => void
}

/** Older posts are not new: they come from an outage. Milliseconds. */
const liveMillis = 60_000

/** Number of sent posts that are remembered, since a post may be announced twice. */
const recentMax = 4_096

/** People for whom rules and viewer states are loaded at the same time. */
const peopleAtOnce = 64

/** Returns those of the people who may read the group now. */
const readersAmong = Effect.fnUntraced(function*({ groups }: Needs, id: AccountId, people: ReadonlyArray<AccountId>) {
  const group = yield* groups.find(id)
  if (group === undefined) return new Set<AccountId>()
  return new Set(group.visibility === "public" ? people : yield* groups.store.membersAmong(id, people))
})

/** Ends the streams of clients who may not read the group, and returns the other clients. */
const admitted = Effect.fnUntraced(function*(deps: Needs, group: AccountId, clients: ReadonlyArray<Client.Client>) {
  const readers = yield* readersAmong(deps, group, clients.map(({ account }) => account.id))
  for (const client of clients.filter(({ account }) => !readers.has(account.id))) {
    Subscriptions.remove(deps.subscriptions, client, StreamNames.ofGroup(group))
    Client.answer(client, Frames.error(notFound().error), deps.bufferMax)
  }
  return clients.filter(({ account }) => readers.has(account.id))
})

type Event = "update" | "status.update" | "delete"

const send = Effect.fnUntraced(
  function*(
    deps: Needs,
    group: AccountId,
    event: Event,
    post: bigint,
    attempt: EventRetries.Attempt
  ): Effect.fn.Return<EventRetries.Outcome, StoreError> {
    const stream = StreamNames.ofGroup(group)
    const sendTo = (clients: ReadonlyArray<Client.Client>, frame: Frames.Frame, versions?: Versions): void => {
      for (const client of clients) {
        if (attempt.claim(client, post, versions)) Client.send(client, frame, stream, deps.bufferMax)
      }
    }
    const [item] = event === "delete" ? [] : yield* deps.hydration.posts([post])
    if (event !== "delete" && item === undefined) return EventRetries.ofMissing(deps.hydration, post)
    const clients = yield* admitted(deps, group, attempt.clients.filter((one) => Subscriptions.listens(one, stream)))
    if (event === "delete" || item === undefined) {
      sendTo(clients, Frames.deleted(post))
      return "done"
    }
    const versions = versionsOf(item)
    const shared = Frames.status(event, item, new Map())
    const follows = new Set([group])
    const sendToPerson = Effect.fnUntraced(function*(own: ReadonlyArray<Client.Client>) {
      const viewer = own[0]!.account
      const blocksAndMutes = yield* deps.blocksAndMutes.of(viewer, () => Rules.authorsOf(item))
      const viewpoint = { viewer: visiting(viewer, group), follows, blocksAndMutes, readsRepliesTo: () => true }
      if (!Rules.isShown("profile", yield* withRoles(deps, viewpoint, [item]), item)) return
      const states = yield* deps.viewerStates.of(viewer, [item])
      sendTo(own, states.size === 0 ? shared : Frames.status(event, item, states), versions)
    })
    const people = Map.groupBy(clients, ({ account }) => account.id).values()
    yield* Effect.forEach(people, sendToPerson, { concurrency: peopleAtOnce, discard: true })
    return "done"
  }
)

/** Returns the streams of lists together with those of groups. Both follow the announcements of accounts. */
export const addTo = (lists: ListStreams, deps: Needs): ListStreams => {
  const recent = new Set<bigint>()
  const announce = (group: bigint, event: Event, post: bigint): void => {
    const clients = [...deps.subscriptions.get(StreamNames.ofGroup(group)) ?? []]
    deps.run(deps.retries.send(clients, (attempt) => send(deps, AccountId.make(group), event, post, attempt)))
  }
  const isWatched = (account: bigint): boolean =>
    deps.subscriptions.size > 0 && deps.subscriptions.has(StreamNames.ofGroup(account))
  return {
    ...lists,
    check: (person, stream) => {
      const group = StreamNames.groupOf(stream)
      return group === undefined ? lists.check(person, stream) : Effect.flatMap(
        readersAmong(deps, group, [person.id]),
        (readers) => readers.size > 0 ? Effect.void : Effect.fail(notFound())
      )
    },
    start: (client, stream) => {
      const group = StreamNames.groupOf(stream)
      if (group === undefined) lists.start(client, stream)
      else deps.run(deps.retries.send([client], () => Effect.as(admitted(deps, group, [client]), "done")))
    },
    posted: (account, post) => {
      lists.posted(account, post)
      if (!isWatched(account) || Snowflake.millisOf(post) < Date.now() - liveMillis) return
      if (!RecentKeys.isRepeat(recent, post, recentMax)) announce(account, "update", post)
    },
    changed: (kind, account, post) => {
      lists.changed(kind, account, post)
      if (isWatched(account)) announce(account, kind === "edit" ? "status.update" : kind, post)
    },
    reload: (list) => {
      lists.reload(list)
      if (list !== undefined) return
      for (const [key, clients] of deps.subscriptions) {
        if (StreamNames.groupOf(key) !== undefined) deps.retries.close(clients)
      }
    }
  }
}
