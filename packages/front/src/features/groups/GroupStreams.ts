/**
 * Streams of groups. A group's `Author` announces new, edited and deleted posts to every front, as a person's does for
 * the streams of lists. If an announcement may be lost, the streams are closed.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { notFound } from "../../http/Errors.ts"
import { visiting, withRoles } from "../../read/Relationships.ts"
import * as Rules from "../../read/Rules.ts"
import type { ListStreams } from "../lists/ListStreams.ts"
import * as Client from "../streaming/Client.ts"
import * as Frames from "../streaming/Frames.ts"
import * as PostSender from "../streaming/PostSender.ts"
import * as StreamNames from "../streaming/StreamNames.ts"
import * as Subscriptions from "../streaming/Subscriptions.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "follows" | "groups">, PostSender.Needs {
  readonly subscriptions: Subscriptions.Subscriptions
  readonly run: (effect: Effect.Effect<void>) => void
}

/** Older posts are not new: they come from an outage. Milliseconds. */
export const liveMillis = 60_000

/** Number of sent posts that are remembered, since a post may be announced twice. */
const recentMax = 4_096

/** Returns those of the people who may read the group now. */
const readersAmong = Effect.fnUntraced(function*({ groups }: Needs, id: AccountId, people: ReadonlyArray<AccountId>) {
  const group = yield* groups.find(id)
  if (group === undefined) return new Set<AccountId>()
  return new Set(group.visibility === "public" ? people : yield* groups.store.membersAmong(id, people))
})

/**
 * Ends the streams of clients who may not read the group, and returns the other clients. A resumable stream cannot
 * subscribe again, so it only gets no events until its reader has joined.
 */
const admitted = Effect.fnUntraced(function*(deps: Needs, group: AccountId, clients: ReadonlyArray<Client.Client>) {
  const readers = yield* readersAmong(deps, group, clients.map(({ account }) => account.id))
  for (const client of clients.filter(({ account, wake }) => wake === undefined && !readers.has(account.id))) {
    Subscriptions.remove(deps.subscriptions, client, StreamNames.ofGroup(group))
    Client.answer(client, Frames.error(notFound().error), deps.bufferMax)
  }
  return clients.filter(({ account }) => readers.has(account.id))
})

const destinationOf = (deps: Needs, group: AccountId): PostSender.Destination => {
  const inGroup = { follows: new Set([group]), readsRepliesTo: () => true }
  return {
    streams: () => [StreamNames.ofGroup(group)],
    recipients: (clients) => admitted(deps, group, clients),
    rule: (viewer, item) =>
      deps.blocksAndMutes.of(viewer, () => Rules.authorsOf(item)).pipe(
        Effect.flatMap((blocksAndMutes) =>
          withRoles(deps, { ...inGroup, viewer: visiting(viewer, group), blocksAndMutes }, [item])
        ),
        Effect.map((viewpoint) => Rules.isShown("profile", viewpoint, item))
      )
  }
}

/** Returns the streams of lists together with those of groups. Both follow the announcements of accounts. */
export const addTo = (lists: ListStreams, deps: Needs): ListStreams => {
  const recent = new Set<bigint>()
  const announce = (group: bigint, kind: PostSender.Kind, post: bigint): void => {
    const clients = [...deps.subscriptions.get(StreamNames.ofGroup(group)) ?? []]
    deps.run(
      deps.retries.send(clients, PostSender.attempt(deps, kind, post, destinationOf(deps, AccountId.make(group))))
    )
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
      if (isWatched(account)) announce(account, kind, post)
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
