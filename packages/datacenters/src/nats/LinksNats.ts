/**
 * The links between datacenters over NATS. There is one connection to the local server for each datacenter's account,
 * including our own. Leaf connections join the servers, so this code does not know the addresses of other datacenters.
 */
import * as Connection from "@rookery/bus/nats/Connection"
import { Effect, Layer, Queue, Scope, Stream } from "effect"
import { type IncomingMessage, LinkError, Links } from "../links/DatacenterLinks.ts"
import { ackMillisDefault, checkMessages, checkQuestion, noSuchOrigin } from "../links/LinkBounds.ts"
import * as Asking from "./Asking.ts"
import * as linkNames from "./LinkNames.ts"
import * as LinkProbe from "./LinkProbe.ts"
import * as OwnStream from "./OwnStream.ts"
import * as Puller from "./Puller.ts"
import * as SplitHeader from "./SplitHeader.ts"
import * as StreamId from "./StreamId.ts"

export interface LinksNatsOptions {
  /** URL of the NATS server in this datacenter, or of the servers of its cluster. */
  readonly url: string
  /** Shown by the server. */
  readonly name: string
  readonly own: string
  readonly others: ReadonlyArray<string>
  /** Returns the splits that this process knows now (`KnownSplits.textOf`). Default: none. */
  readonly splits?: () => string
  readonly users: {
    readonly own: User
    /** Our users in the accounts of the other datacenters, by datacenter name. */
    readonly others: Readonly<Record<string, User>>
  }
  readonly tls?: Connection.ConnectionOptions["tls"]
  /** Must be the same in all processes of a datacenter. */
  readonly stream?: Partial<OwnStream.StreamOptions>
}

export interface User {
  readonly user: string
  readonly password: string
}

const openAs = (options: LinksNatsOptions, user: User | undefined) =>
  Connection.make(
    {
      url: options.url,
      name: options.name,
      user: user?.user,
      password: user?.password,
      tls: options.tls,
      inboxPrefix: linkNames.inboxPrefix(options.own)
    },
    (cause) => new LinkError({ reason: `cannot connect to the local NATS server as ${user?.user ?? "nobody"}`, cause })
  )

/** Creates the connection to the account of one other datacenter. */
const makePeer = (options: LinksNatsOptions, splits: SplitHeader.SplitHeader, origin: string, user: User | undefined) =>
  Effect.gen(function*() {
    const connection = yield* openAs(options, user)
    const state = yield* LinkProbe.run(connection, origin, options.own)
    const receive = Stream.unwrap(Effect.gen(function*() {
      const incoming = yield* Queue.unbounded<IncomingMessage>()
      for (const { name } of linkNames.consumers(options.own)) {
        yield* Puller.run(connection, origin, options.own, name, incoming, splits)
      }
      return Stream.fromQueue(incoming)
    }))
    const streamId = StreamId.read(connection, origin, options.own)
    return { state, receive, streamId, ask: Asking.asker(connection, origin, state, splits) }
  })

export interface LinksNats {
  readonly links: Links["Service"]
  /** Connects to the account of one more datacenter. It can be repeated, and changes nothing until `admit`. */
  readonly open: (datacenter: string, user: User) => Effect.Effect<void, LinkError>
  /** Begins to use a link that is open. */
  readonly admit: (datacenter: string) => void
  /** Fails unless the local server accepts the user. */
  readonly tryUser: (user: User) => Effect.Effect<void, LinkError>
  /** Empties the stream of this datacenter. */
  readonly purge: Effect.Effect<void, LinkError>
}

/** Like `layer`, for a process that takes in new datacenters. */
export const make = (options: LinksNatsOptions): Effect.Effect<LinksNats, LinkError, Scope.Scope> =>
  Effect.gen(function*() {
    const { own } = options
    const others = [...options.others]
    const scope = yield* Effect.scope
    const splits = SplitHeader.make(own, options.splits ?? (() => ""))
    const owner = yield* openAs(options, options.users.own)
    const stream = yield* OwnStream.make(owner, others, splits, {
      ackMillis: ackMillisDefault,
      ...OwnStream.streamDefaults,
      ...options.stream
    })
    const peers = new Map<string, Effect.Success<ReturnType<typeof makePeer>>>()
    const open = (origin: string, user: User | undefined) =>
      Effect.suspend(() =>
        peers.has(origin)
          ? Effect.void
          : Effect.map(
            Scope.provide(makePeer(options, splits, origin, user), scope),
            (peer) => void peers.set(origin, peer)
          )
      )
    yield* Effect.forEach(others, (origin) => open(origin, options.users.others[origin]), { concurrency: "unbounded" })
    const links: Links["Service"] = {
      own,
      datacenters: others,
      send: (messages) => Effect.andThen(checkMessages(messages, others), stream.send(messages)),
      receive: (origin) => peers.get(origin)?.receive ?? Stream.die(noSuchOrigin(origin)),
      ask: (datacenter, kind, data, timeoutMillis) =>
        Effect.andThen(
          checkQuestion(datacenter, kind, data, others),
          Effect.suspend(() => peers.get(datacenter)!.ask(kind, data, timeoutMillis))
        ),
      answer: Asking.answering(owner, own, others, splits),
      waitingFor: stream.waitingFor,
      streamId: (origin) => peers.get(origin)?.streamId ?? Effect.die(noSuchOrigin(origin)),
      state: (origin) => {
        const peer = peers.get(origin)
        if (peer === undefined) throw noSuchOrigin(origin)
        return peer.state()
      }
    }
    const tryUser = (user: User) => Effect.asVoid(Effect.scoped(openAs(options, user)))
    return { links, open, tryUser, purge: stream.purge, admit: (datacenter) => void others.push(datacenter) }
  })

/** Fails if the local server is unreachable or does not know the users. Later faults recover by themselves. */
export const layer = (options: LinksNatsOptions): Layer.Layer<Links, LinkError> =>
  Layer.effect(Links, Effect.map(make(options), ({ links }) => links))
