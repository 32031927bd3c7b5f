/**
 * Streams of list timelines. Every front gets the announcements of new, edited and deleted posts (StreamChanges.ts). It
 * sends posts that belong in a list to the streams of the list's owner. If an announcement may be lost, the streams
 * are closed.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import type { Account } from "../auth/Identity.ts"
import * as Client from "../streaming/Client.ts"
import * as Frames from "../streaming/Frames.ts"
import * as PostSender from "../streaming/PostSender.ts"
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
  /** For a reply, `threadPost` is a post by which its thread can be found. */
  readonly posted: (author: bigint, post: bigint, threadPost?: bigint) => void
  readonly changed: (kind: "edit" | "delete", author: bigint, post: bigint) => void
  /** Loads the members of a list again. Without an id, announcements may have been lost: it closes all their streams. */
  readonly reload: (list?: bigint) => void
}

interface ListStreamDeps extends Pick<Deps, "reader">, PostSender.Needs {
  readonly listCache: ListCache
  readonly subscriptions: Subscriptions.Subscriptions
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

  /** A list gets a post if its timeline has the post now. */
  const destinationOf = (list: WatchedList, author: bigint, post: bigint): PostSender.Destination => ({
    streams: () => [list.stream],
    recipients: (clients, item) =>
      item !== undefined
        ? Effect.succeed(clients)
        : Effect.map(deps.listCache.couldShow(list.owner, author, post), (could) => could ? clients : []),
    rule: (owner, item) =>
      deps.listCache.of(list.owner, list.id).pipe(
        Effect.flatMap((cached) => cached ? ListTimeline.find(deps, owner, cached, post) : Effect.undefined),
        Effect.map((found) => found ? !isRepostedAgain(item) : deps.hydration.isUnavailable(post) && "unavailable")
      )
  })

  /** Sends the event to each list that may contain the author. Forgets lists without streams. */
  const announce = (kind: PostSender.Kind, author: bigint, post: bigint): void => {
    if (watched.size === 0) return
    const found: Array<WatchedList> = []
    for (const [key, list] of watched) {
      if (!deps.subscriptions.has(list.stream)) watched.delete(key)
      else if (list.members?.has(author) !== false) found.push(list)
    }
    if (found.length === 0) return
    const sendTo = (list: WatchedList) =>
      deps.retries.send(clientsOf(list), PostSender.attempt(deps, kind, post, destinationOf(list, author, post)))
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
      announce("update", author, post)
    },
    changed: (kind, author, post) => {
      deps.retries.postChanged(post, kind !== "edit")
      announce(kind, author, post)
    },
    reload: (only) => {
      for (const list of watched.values()) {
        if (only === undefined) deps.retries.close(clientsOf(list))
        if (only === undefined || list.id === only) load(list)
      }
    }
  }
}
