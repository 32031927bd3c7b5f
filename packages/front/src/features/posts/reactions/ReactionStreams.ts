/**
 * The stream `reactions`: a client names the posts that it shows, and gets their reactions when these change. Changed
 * posts are read once a second. So a like costs nearly nothing here, however many people react or watch.
 */
import * as Slices from "@rookery/domain/structures/Slices"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Hydrated } from "../../../read/Hydration.ts"
import * as Rules from "../../../read/Rules.ts"
import * as Client from "../../streaming/Client.ts"
import * as Frames from "../../streaming/Frames.ts"
import * as StreamNames from "../../streaming/StreamNames.ts"
import * as Subscriptions from "../../streaming/Subscriptions.ts"
import * as ReactionJson from "./ReactionJson.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "follows" | "hydration" | "remotePosts" | "settings"> {
  readonly subscriptions: Subscriptions.Subscriptions
  readonly bufferMax: number
}

export interface ReactionStreams {
  /** For a stream of reactions, watches its posts in place of those that the client named before. */
  readonly start: (client: Client.Client, stream: string) => void
  /** These posts may have changed, or any post if there are no ids. */
  readonly changed: (ids?: ReadonlyArray<string>) => void
}

/** The clients that watch a post, each with the reactions that it last got, as JSON. */
type Watchers = Map<Client.Client, string>

interface Change {
  readonly item: Hydrated
  readonly reactions: string
  readonly frame: Frames.Frame
}

/** Most posts that one round reads. The others wait for the next. */
const postsPerRound = 1_000
/** Nobody tells a sparse datacenter of likes of remote posts, so these are read again after so many rounds. */
const remoteRounds = 5
/** Clients whose rules are loaded at the same time. */
const clientsAtOnce = 64

const none = "[]"

const changeOf = ({ settings }: Needs, item: Hydrated): Change => {
  const { id, likes, reactions: counts } = item.rendered.post
  const reactions = JSON.stringify(ReactionJson.entities(counts, settings))
  const payload = `{"status_id":"${id}","favourites_count":${likes},"reactions":${reactions}}`
  return { item, reactions, frame: Frames.make("status.reactions", payload) }
}

export const make = Effect.fnUntraced(function*(deps: Needs) {
  const streams = new Map<Client.Client, string>()
  const watched = new Map<bigint, Watchers>()
  const due = new Set<bigint>()
  let rounds = 0

  const unwatch = (client: Client.Client, ids: ReadonlyArray<bigint>): void => {
    for (const id of ids) {
      const clients = watched.get(id)
      if (clients?.delete(client) !== true || clients.size > 0) continue
      watched.delete(id)
      due.delete(id)
    }
  }

  const forgetEnded = (): void => {
    for (const [client, stream] of streams) {
      if (deps.subscriptions.get(stream)?.has(client) === true) continue
      streams.delete(client)
      unwatch(client, StreamNames.postsOf(stream)!)
    }
  }

  /** Who may see a post is decided for each event, since that can change while the stream is open. */
  const send = ([client, changes]: readonly [Client.Client, ReadonlyArray<Change>]) =>
    Effect.map(Rules.visible(deps, client.account, changes.map(({ item }) => item), "named", null), (shown) => {
      for (const { frame, item, reactions } of changes) {
        const clients = watched.get(item.rendered.id)
        if (clients?.has(client) !== true || !shown.includes(item)) continue
        clients.set(client, reactions)
        Client.send(client, frame, "reactions", deps.bufferMax)
      }
    })

  const sendChanges = Effect.fnUntraced(function*(ids: ReadonlyArray<bigint>) {
    const byClient = new Map<Client.Client, Array<Change>>()
    for (const item of yield* deps.hydration.posts(ids)) {
      if (item === undefined) continue
      const change = changeOf(deps, item)
      for (const [client, sent] of watched.get(item.rendered.id) ?? []) {
        if (sent !== change.reactions) (byClient.get(client) ?? byClient.set(client, []).get(client)!).push(change)
      }
    }
    yield* Slices.forEachEffect(byClient, send, clientsAtOnce)
  })

  const markDue = (ids: Iterable<bigint>): void => {
    for (const id of ids) if (watched.has(id)) due.add(id)
  }

  const round = Effect.suspend(() => {
    forgetEnded()
    if (++rounds % remoteRounds === 0) markDue([...watched.keys()].filter((id) => deps.remotePosts.isRemote(id)))
    const ids = [...due].slice(0, postsPerRound)
    for (const id of ids) due.delete(id)
    return ids.length === 0 ? Effect.void : Effect.onError(sendChanges(ids), () => Effect.sync(() => markDue(ids)))
  })
  yield* Jobs.start({ name: "reactions", everyMillis: 1_000, isDelayed: true }, round)

  const made: ReactionStreams = {
    start: (client, stream) => {
      const [ids, before] = [StreamNames.postsOf(stream), streams.get(client)]
      if (ids === undefined || before === stream) return
      if (before !== undefined) {
        Subscriptions.remove(deps.subscriptions, client, before)
        unwatch(client, StreamNames.postsOf(before)!.filter((id) => !ids.includes(id)))
      }
      streams.set(client, stream)
      for (const id of ids) {
        const clients = watched.get(id) ?? watched.set(id, new Map()).get(id)!
        if (clients.has(client)) continue
        // Its copy of the post may be old, so it gets the reactions that the post has now.
        clients.set(client, none)
        due.add(id)
      }
    },
    changed: (ids) => {
      if (watched.size > 0) markDue(ids?.map(BigInt) ?? watched.keys())
    }
  }
  return made
})
