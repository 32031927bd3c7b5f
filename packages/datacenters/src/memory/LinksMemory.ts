/**
 * Simulates links between datacenters in one process, for tests. Links can be cut. It behaves like the links over NATS,
 * but without network delays and losses. Times follow Effect's `Clock`.
 */
import { Clock, Effect, Layer, type Scope, Stream } from "effect"
import * as Answering from "../links/Answering.ts"
import {
  type AskError,
  type AskHandler,
  AskRefused,
  type IncomingMessage,
  LinkDown,
  type LinkError,
  Links,
  type OutgoingMessage
} from "../links/DatacenterLinks.ts"
import { ackMillisDefault, checkKind, checkMessages, checkQuestion, noSuchOrigin } from "../links/LinkBounds.ts"
import * as Mailbox from "./Mailbox.ts"

export interface Network {
  /** The links of one datacenter. Several simulated processes may build this layer. */
  readonly layer: (own: string) => Layer.Layer<Links>
  /**
   * Cuts one direction of a link. This stops all messages and requests between the two, since acknowledgements and
   * answers need both directions.
   */
  readonly cut: (from: string, to: string) => void
  readonly heal: (from: string, to: string) => void
  /** Deletes all stored messages of the origin's server. */
  readonly wipe: (origin: string) => void
}

export interface NetworkOptions {
  readonly ackMillis?: number
}

interface State {
  readonly datacenters: ReadonlyArray<string>
  readonly ackMillis: number
  /** Keyed by `origin>reader`. */
  readonly mailboxes: Map<string, Mailbox.Mailbox>
  /** Message ids that each origin has sent. They are remembered until the end of the test. */
  readonly sentIds: Map<string, Set<string>>
  /** How often each origin's stream was deleted. */
  readonly wipes: Map<string, number>
  readonly cuts: Set<string>
  /** When each link was last cut or healed. Keyed by both directions. */
  readonly changedAt: Map<string, number>
  /** Keyed by `datacenter/kind`. The first handler gets the next request, and then moves to the end. */
  readonly handlers: Map<string, Array<ReturnType<typeof Answering.bounded>>>
}

const pair = (from: string, to: string): string => `${from}>${to}`

const isDown = (state: State, one: string, other: string): boolean =>
  state.cuts.has(pair(one, other)) || state.cuts.has(pair(other, one))

const readersOf = (state: State, own: string, { to }: OutgoingMessage): ReadonlyArray<string> =>
  to._tag === "One" ? [to.datacenter] : state.datacenters.filter((name) => name !== own)

const send =
  (state: State, own: string) => (messages: ReadonlyArray<OutgoingMessage>): Effect.Effect<void, LinkError> => {
    const others = state.datacenters.filter((name) => name !== own)
    return Effect.andThen(
      checkMessages(messages, others),
      Effect.sync(() => {
        const sentIds = state.sentIds.get(own)!
        for (const message of messages.filter(({ id }) => !sentIds.has(id))) {
          sentIds.add(message.id)
          for (const reader of readersOf(state, own, message)) {
            Mailbox.put(state.mailboxes.get(pair(own, reader))!, message.data.slice())
          }
        }
      })
    )
  }

/** Acknowledgements are lost too while the link is cut. */
const toIncomingMessage = (
  state: State,
  origin: string,
  own: string,
  mailbox: Mailbox.Mailbox,
  item: Mailbox.Item
): IncomingMessage => {
  const finish = Effect.sync(() => {
    if (!isDown(state, origin, own)) Mailbox.finish(mailbox, item)
  })
  return { data: item.data.slice(), deliveries: item.deliveries, ack: finish, refuse: () => finish }
}

/** Waits for the next message that may be delivered. */
const next = (state: State, origin: string, own: string, mailbox: Mailbox.Mailbox): Effect.Effect<IncomingMessage> =>
  Effect.gen(function*() {
    for (;;) {
      const now = yield* Clock.currentTimeMillis
      const item = isDown(state, origin, own) ? undefined : Mailbox.take(mailbox, now, state.ackMillis)
      if (item !== undefined) return toIncomingMessage(state, origin, own, mailbox, item)
      yield* Mailbox.awaitChange(mailbox, now)
    }
  })

const ask =
  (state: State, own: string) =>
  (datacenter: string, kind: string, data: Uint8Array, timeoutMillis: number): Effect.Effect<Uint8Array, AskError> =>
    Effect.gen(function*() {
      yield* checkQuestion(datacenter, kind, data, state.datacenters.filter((name) => name !== own))
      if (isDown(state, own, datacenter)) return yield* new LinkDown({ datacenter, reason: "down" })
      const handlers = state.handlers.get(`${datacenter}/${kind}`) ?? []
      const handler = handlers.shift()
      if (handler === undefined) return yield* new LinkDown({ datacenter, reason: "nobody" })
      handlers.push(handler)
      const answer = yield* handler(data.slice(), own).pipe(Effect.timeoutOrElse({
        duration: timeoutMillis,
        orElse: () => Effect.fail(new LinkDown({ datacenter, reason: "timeout" }))
      }))
      if (isDown(state, own, datacenter)) return yield* new LinkDown({ datacenter, reason: "timeout" })
      return answer._tag === "Ok" ? answer.data.slice() : yield* new AskRefused({ datacenter, reason: answer.reason })
    })

const answer =
  (state: State, own: string) => (kind: string, handler: AskHandler): Effect.Effect<void, LinkError, Scope.Scope> => {
    const key = `${own}/${kind}`
    const bounded = Answering.bounded(handler)
    const handlers = state.handlers.get(key) ?? []
    const join = Effect.sync(() => {
      handlers.push(bounded)
      state.handlers.set(key, handlers)
    })
    const leave = Effect.sync(() => void handlers.splice(handlers.indexOf(bounded), 1))
    return Effect.andThen(checkKind(kind), Effect.acquireRelease(join, () => leave))
  }

const linksOf = (state: State, own: string): Links["Service"] => {
  const others = state.datacenters.filter((name) => name !== own)
  return {
    own,
    datacenters: others,
    send: send(state, own),
    receive: (origin) => {
      const mailbox = others.includes(origin) ? state.mailboxes.get(pair(origin, own)) : undefined
      return mailbox === undefined
        ? Stream.die(noSuchOrigin(origin))
        : Stream.fromEffectRepeat(next(state, origin, own, mailbox))
    },
    ask: ask(state, own),
    answer: answer(state, own),
    streamId: (origin) => Effect.sync(() => String(state.wipes.get(origin) ?? 0)),
    state: (origin) => {
      const mailbox = others.includes(origin) ? state.mailboxes.get(pair(origin, own)) : undefined
      if (mailbox === undefined) throw noSuchOrigin(origin)
      const since = state.changedAt.get(pair(origin, own)) ?? 0
      return { connected: !isDown(state, origin, own), pending: Mailbox.size(mailbox), since }
    }
  }
}

export const make = (datacenters: ReadonlyArray<string>, options: NetworkOptions = {}): Network => {
  const pairs = datacenters.flatMap((origin) =>
    datacenters.filter((reader) => reader !== origin).map((reader) => pair(origin, reader))
  )
  const state: State = {
    datacenters,
    ackMillis: options.ackMillis ?? ackMillisDefault,
    mailboxes: new Map(pairs.map((name) => [name, Mailbox.make()])),
    sentIds: new Map(datacenters.map((name) => [name, new Set()])),
    wipes: new Map(),
    cuts: new Set(),
    changedAt: new Map(),
    handlers: new Map()
  }
  const setCut = (from: string, to: string, isCut: boolean) => {
    const wasDown = isDown(state, from, to)
    if (isCut) state.cuts.add(pair(from, to))
    else state.cuts.delete(pair(from, to))
    if (isDown(state, from, to) === wasDown) return
    for (const link of [pair(from, to), pair(to, from)]) state.changedAt.set(link, Date.now())
    if (wasDown) state.mailboxes.forEach(Mailbox.wake)
  }
  return {
    layer: (own) => Layer.sync(Links, () => linksOf(state, own)),
    cut: (from, to) => setCut(from, to, true),
    heal: (from, to) => setCut(from, to, false),
    wipe: (origin) => {
      state.wipes.set(origin, (state.wipes.get(origin) ?? 0) + 1)
      state.sentIds.get(origin)?.clear()
      for (const reader of datacenters) {
        const mailbox = state.mailboxes.get(pair(origin, reader))
        if (mailbox !== undefined) Mailbox.clear(mailbox)
      }
    }
  }
}
