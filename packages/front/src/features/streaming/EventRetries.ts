/**
 * An open stream gets each event, or it is closed (I9). An event that cannot be loaded, because Postgres or the post's
 * datacenter is unavailable, waits here while later events go ahead. Only ids wait: each attempt loads the content and
 * applies the rules again. Beyond the limits, the event's streams are closed, so that their clients reload.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { Clock, Effect, Iterable as Iterables, type Scope } from "effect"
import type { Hydration } from "../../read/Hydration.ts"
import * as VersionGuard from "./channels/VersionGuard.ts"
import * as Client from "./Client.ts"

export interface Attempt {
  /** The clients that still lack the event. */
  readonly clients: ReadonlyArray<Client.Client>
  /** Call just before the write to a client, with the post and versions that the frame shows. False: do not write. */
  readonly claim: (client: Client.Client, post?: bigint, versions?: VersionGuard.Versions) => boolean
}

/** `done` also if the post is deleted, or nobody may see it. */
export type Outcome = "done" | "unavailable"

export type Send = (attempt: Attempt) => Effect.Effect<Outcome, unknown>

export interface EventRetries {
  /** Makes the first attempt, and keeps the event for the clients that it did not reach. */
  readonly send: (clients: ReadonlyArray<Client.Client>, send: Send) => Effect.Effect<void>
  /** Keeps an event whose first attempt was part of a batch. Events with the same key share their retries. */
  readonly keep: (key: string, clients: ReadonlyArray<Client.Client>, send: Send) => void
  /** Reports an edit or a deletion. A running retry must not send the older state after it (I3, I6). */
  readonly postChanged: (post: bigint, isDeleted?: boolean) => void
  /** Guards first attempts that are part of a batch. */
  readonly beginLoad: VersionGuard.VersionGuard["begin"]
  /** Closes streams that may have lost an event, a few at a time. */
  readonly close: (clients: Iterable<Client.Client>) => void
}

interface Waiting {
  readonly clients: Set<Client.Client>
  readonly send: Send
  readonly expiresAt: number
}

export const limits = {
  waitMillis: 120_000,
  events: 16_384,
  /** The sum over all waiting events. */
  clients: 262_144,
  /** Clients that all reload at once would overload the server. */
  closesPerRound: 100
} as const

const closeRoundMillis = 250
const retryRoundMillis = 500
const eventsPerRound = 256
const eventsAtOnce = 32
/** Attempts that hang are interrupted after this time. */
const roundMillisMax = 10_000

/** Removes the clients that need the event no longer. */
const attempt = (
  clients: Set<Client.Client>,
  send: Send,
  guard: VersionGuard.VersionGuard,
  isOutdated: (post: bigint) => boolean
): Effect.Effect<void, unknown> =>
  Effect.suspend(() => {
    let mustRepeat = false
    const admit = guard.begin()
    const claim: Attempt["claim"] = (client, post, versions = []) => {
      mustRepeat ||= (post !== undefined && isOutdated(post)) || !admit(versions)
      return !mustRepeat && clients.delete(client)
    }
    return Effect.map(send({ clients: [...clients], claim }), (outcome) => {
      if (outcome === "done" && !mustRepeat) clients.clear()
    })
  })

export const make: Effect.Effect<EventRetries, never, Scope.Scope> = Effect.gen(function*() {
  const clock = yield* Clock.Clock
  /** In the order of their next attempts. */
  const waiting = new Set<Waiting>()
  /** Events that further clients can join, since no retry has loaded their content yet. */
  const joinable = new Map<string, Waiting>()
  /** An upper bound, which each round makes exact. */
  let clientCount = 0
  /** Retries are slow, so any reported edit outdates them. The guard knows an edit only once a stream has sent it. */
  let changedInRound: Set<bigint> | undefined
  const guard = VersionGuard.make()
  const closing = new Set<Client.Client>()

  const close: EventRetries["close"] = (clients) => {
    for (const client of clients) closing.add(client)
  }

  const keep = (key: string | undefined, clients: ReadonlyArray<Client.Client>, send: Send): void => {
    if (clients.length === 0) return
    const known = key === undefined ? undefined : joinable.get(key)
    if (clientCount + clients.length > limits.clients) return close(clients)
    if (known === undefined && waiting.size >= limits.events) return close(clients)
    const event = known ?? { clients: new Set(), send, expiresAt: clock.currentTimeMillisUnsafe() + limits.waitMillis }
    for (const client of clients) event.clients.add(client)
    clientCount += clients.length
    waiting.add(event)
    if (key !== undefined) joinable.set(key, event)
  }

  const removeExpired = (): void => {
    const now = clock.currentTimeMillisUnsafe()
    clientCount = 0
    for (const event of waiting) {
      if (event.expiresAt > now) clientCount += event.clients.size
      else {
        waiting.delete(event)
        close(event.clients)
      }
    }
  }

  const retry = Effect.fnUntraced(function*(event: Waiting) {
    const { clients, send } = event
    waiting.delete(event)
    waiting.add(event)
    for (const client of clients) if (!Client.isOpen(client.socket)) clients.delete(client)
    if (clients.size > 0) yield* attempt(clients, send, guard, (post) => changedInRound?.has(post) === true)
    if (clients.size === 0) waiting.delete(event)
  }, Effect.catchCause((cause) => Effect.logDebug(Logs.names.liveEventDelayed, cause)))

  const retryRound = Effect.gen(function*() {
    joinable.clear()
    removeExpired()
    const due = [...Iterables.take(waiting, eventsPerRound)]
    if (due.length === 0) return undefined
    changedInRound = new Set()
    yield* Effect.timeoutOption(Effect.forEach(due, retry, { concurrency: eventsAtOnce }), roundMillisMax)
    changedInRound = undefined
    return due.some((event) => waiting.has(event)) ? undefined : Jobs.after(0)
  })
  yield* Jobs.start({ name: "stream-retries", everyMillis: retryRoundMillis }, retryRound)

  const closeRound = Effect.sync(() => {
    for (const client of Iterables.take(closing, limits.closesPerRound)) {
      closing.delete(client)
      Client.drop(client, Client.closeCodes.tryAgainLater, "missed events")
    }
  })
  yield* Jobs.start({ name: "stream-gaps", everyMillis: closeRoundMillis }, closeRound)

  return {
    keep,
    close,
    beginLoad: guard.begin,
    postChanged: (post, isDeleted = false) => {
      changedInRound?.add(post)
      if (isDeleted) guard.noteDeletion(post)
    },
    send: (clients, send) =>
      clients.length === 0 ? Effect.void : Effect.suspend(() => {
        const lacking = new Set(clients)
        return attempt(lacking, send, guard, () => false).pipe(
          Effect.catchCause((cause) => Effect.logWarning(Logs.names.liveEventDelayed, cause)),
          Effect.map(() => keep(undefined, [...lacking], send))
        )
      })
  }
})

/** The outcome for a post that was not found. Ask right after the load, since hydration soon forgets the cause. */
export const ofMissing = (hydration: Pick<Hydration, "isUnavailable">, post: bigint): Outcome =>
  hydration.isUnavailable(post) ? "unavailable" : "done"
