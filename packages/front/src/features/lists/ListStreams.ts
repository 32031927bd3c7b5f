/**
 * Streams of list timelines. Every front gets the announcements of new, edited and deleted posts (StreamChanges.ts). It
 * sends posts that belong in a list to the streams of the list's owner. If an announcement may be lost, the streams
 * are closed.
 */
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { Account } from "../auth/Identity.ts"
import { versionsOf } from "../streaming/channels/VersionGuard.ts"
import * as Client from "../streaming/Client.ts"
import * as EventRetries from "../streaming/EventRetries.ts"
import * as Frames from "../streaming/Frames.ts"
import * as StreamNames from "../streaming/StreamNames.ts"
import * as Subscriptions from "../streaming/Subscriptions.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import type { ListCache } from "./ListCache.ts"
import * as ListTimeline from "./ListTimeline.ts"

export interface ListStreams {
  /** Fails with 404 for the stream of a list that the person does not have. */
  readonly check: (person: Account, stream: string) => Effect.Effect<void, ApiError | StoreError>
  /**
   * For the stream of a list, sends the list's posts to the client from now on. Ends the stream if the person has no
   * such list.
   */
  readonly start: (client: Client.Client, stream: string) => void
  readonly posted: (author: bigint, post: bigint) => void
  readonly changed: (kind: "edit" | "delete", author: bigint, post: bigint) => void
  /** Loads the members of a list again. Without an id, announcements may have been lost: it closes all their streams. */
  readonly reload: (list?: bigint) => void
}

interface ListStreamDeps extends Pick<Deps, "hydration" | "reader"> {
  readonly listCache: ListCache
  readonly subscriptions: Subscriptions.Subscriptions
  readonly viewerStates: ViewerStates
  readonly retries: EventRetries.EventRetries
  readonly bufferMax: number
  readonly run: (effect: Effect.Effect<void>) => void
}

/** A list that has streams at this front. */
interface WatchedList {
  readonly id: bigint
  readonly owner: Account["id"]
  readonly stream: string
  /** Undefined while they are loaded. Then every post may belong in the list. */
  members: ReadonlySet<bigint> | undefined
  /** Number of loads so far. Only the last one counts, since an older one may end later. */
  loads: number
}

type SendToList = (list: WatchedList, attempt: EventRetries.Attempt) => Effect.Effect<EventRetries.Outcome, StoreError>

/** Older posts are not new: they come from an outage, or an edit announced them again. Milliseconds. */
const liveMillis = 60_000

/** Number of sent posts that are remembered, since a post may be announced twice. */
const recentMax = 4_096

/** Maximum lists to which one post is sent at the same time. */
const listsAtOnce = 16

export const make = (deps: ListStreamDeps): ListStreams => {
  /** By owner and list. The owner is part of the key, since a client may ask for the list of another person. */
  const watched = new Map<string, WatchedList>()
  const recent = new Set<string>()
  const isRepostedAgain = HomeEvents.makeRepostedAgain()
  const keyOf = ({ id, owner }: Pick<WatchedList, "id" | "owner">): string => `${owner} ${id}`

  const clientsOf = ({ owner, stream }: WatchedList): ReadonlyArray<Client.Client> =>
    [...deps.subscriptions.get(stream) ?? []].filter(({ account }) => account.id === owner)

  const send = (list: WatchedList, frame: Frames.Frame, { claim }: EventRetries.Attempt, item?: Hydrated): void => {
    const versions = versionsOf(item)
    for (const client of clientsOf(list)) {
      if (claim(client, item?.rendered.id, versions)) Client.send(client, frame, list.stream, deps.bufferMax)
    }
  }

  /** Ends the streams of a list that does not exist. */
  const refuse = (list: WatchedList): void => {
    watched.delete(keyOf(list))
    for (const client of clientsOf(list)) {
      Subscriptions.remove(deps.subscriptions, client, list.stream)
      Client.answer(client, Frames.error(notFound().error), deps.bufferMax)
    }
  }

  /**
   * If the database does not answer, the members stay unknown until the next change or lost message. Then each post is
   * looked up.
   */
  const load = (list: WatchedList): void => {
    const load = ++list.loads
    list.members = undefined
    deps.run(Effect.ignore(Effect.map(deps.listCache.of(list.owner, list.id), (cached) => {
      if (load !== list.loads) return
      if (cached === undefined) refuse(list)
      else list.members = cached.members
    })))
  }

  /** Sends the post if the timeline of the list has it now. */
  const sendStatus = (event: "update" | "status.update", post: bigint): SendToList => (list, attempt) =>
    Effect.gen(function*() {
      const cached = yield* deps.listCache.of(list.owner, list.id)
      const [client] = clientsOf(list)
      if (cached === undefined || client === undefined) return "done"
      const [loaded] = yield* deps.hydration.posts([post])
      const item = loaded && (yield* ListTimeline.find(deps, client.account, cached, post))
      if (item === undefined) return EventRetries.ofMissing(deps.hydration, post)
      if (isRepostedAgain(item)) return "done"
      const states = yield* deps.viewerStates.of(client.account, [item])
      send(list, Frames.status(event, item, states), attempt, item)
      return "done"
    })

  /** Even the id of a post is only for those who could read it. */
  const sendDeletion = (author: bigint, post: bigint): SendToList => (list, attempt) =>
    Effect.map(deps.listCache.couldShow(list.owner, author, post), (could) => {
      if (could) send(list, Frames.deleted(post), attempt)
      return "done"
    })

  /** Runs `use` for each list that may contain the author. Forgets lists without streams. */
  const forLists = (author: bigint, use: SendToList): void => {
    if (watched.size === 0) return
    const found: Array<WatchedList> = []
    for (const [key, list] of watched) {
      if (!deps.subscriptions.has(list.stream)) watched.delete(key)
      else if (list.members?.has(author) !== false) found.push(list)
    }
    if (found.length === 0) return
    const sendTo = (list: WatchedList) => deps.retries.send(clientsOf(list), (attempt) => use(list, attempt))
    deps.run(Effect.forEach(found, sendTo, { concurrency: listsAtOnce, discard: true }))
  }

  return {
    check: (person, stream) => {
      const list = StreamNames.listOf(stream)
      if (list === undefined) return Effect.void
      return Effect.flatMap(
        deps.listCache.of(person.id, list),
        (cached) => cached === undefined ? Effect.fail(notFound()) : Effect.void
      )
    },
    start: ({ account: { id: owner } }, stream) => {
      const id = StreamNames.listOf(stream)
      if (id === undefined || watched.has(keyOf({ id, owner }))) return
      const list: WatchedList = { id, owner, stream, members: undefined, loads: 0 }
      watched.set(keyOf(list), list)
      load(list)
    },
    posted: (author, post) => {
      if (
        watched.size === 0 || Snowflake.millisOf(post) < Date.now() - liveMillis ||
        RecentKeys.isRepeat(recent, `${author} ${post}`, recentMax)
      ) return
      forLists(author, sendStatus("update", post))
    },
    changed: (kind, author, post) => {
      deps.retries.postChanged(post, kind !== "edit")
      forLists(author, kind === "edit" ? sendStatus("status.update", post) : sendDeletion(author, post))
    },
    reload: (only) => {
      for (const list of watched.values()) {
        if (only === undefined) deps.retries.close(clientsOf(list))
        if (only === undefined || list.id === only) load(list)
      }
    }
  }
}
