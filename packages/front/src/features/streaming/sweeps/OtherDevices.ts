/**
 * Sends `account_changed` or `interactions_changed` to a person's web apps after a write on another device, so that
 * they read again.
 */
import * as Jobs from "@rookery/observe/Jobs"
import type { PersonWrote } from "@rookery/protocol/BusMessages"
import { Array as Arrays, Effect, Latch, type Scope } from "effect"
import * as Invalidations from "../../../cache/Invalidations.ts"
import type { Deps } from "../../../Deps.ts"
import * as Input from "../../../http/input/Input.ts"
import type { Request, Route } from "../../../http/Route.ts"
import * as Client from "../Client.ts"
import * as Frames from "../Frames.ts"
import * as People from "../People.ts"
import * as Subscriptions from "../Subscriptions.ts"

/** A write is not announced if its path contains one of these. */
const quietParts = [
  // Frequent writes, and those that change no list.
  ...["/markers", "/groups/:id/read", "/seen", "/media", "/presence", "/push", "/reactions/"],
  // These have their own events.
  ...["/filters", "/notifications/"],
  // Some of these only read, so two devices would make each other reload for ever.
  "/admin/"
]

const interactionEnds = ["favourite", "reblog", "/reaction", "/votes"]

const isAnnounced = ({ method, pattern }: Route): boolean =>
  method !== "GET" && pattern.startsWith("/api/") && !quietParts.some((part) => pattern.includes(part))

const readTime = Input.texts("scheduled_at")

/** New, edited and deleted posts have their own events. Scheduled posts have none. */
const hasPostEvent = ({ pattern }: Route, { fields }: Request): boolean =>
  pattern === "/api/v1/statuses/:id" || (pattern === "/api/v1/statuses" && readTime(fields).scheduled_at === "")

type Write = typeof PersonWrote.Type

/** Writes during this pause share the next message. Otherwise every front would get a message for each like. */
const pauseMillis = 100
/** A write takes up to 150 bytes, and a message may have 64 kB. */
const writesPerMessage = 256

/** Returns the function that tells all fronts of a write. */
export const startAnnouncing = Effect.fnUntraced(function*(
  deps: Pick<Deps, "bus">
): Effect.fn.Return<(write: Write) => void, never, Scope.Scope> {
  const waiting: Array<Write> = []
  const due = Latch.makeUnsafe(false)
  const round = Effect.gen(function*() {
    for (const writes of Arrays.chunksOf(waiting.splice(0), writesPerMessage)) {
      yield* Invalidations.publish(deps, { _tag: "PeopleWrote", writes })
    }
    yield* Effect.sleep(pauseMillis)
  })
  yield* Jobs.start({ name: "announce-writes", everyMillis: Infinity, isDelayed: true, due }, round)
  return (write) => {
    waiting.push(write)
    due.openUnsafe()
  }
})

/** Announces each successful write with a person's own token. */
export const announceWrites = (enqueue: (write: Write) => void) => (route: Route): Route =>
  !isAnnounced(route) ? route : {
    ...route,
    handle: (request) => {
      const { identity } = request
      if (
        identity?.account === undefined || (identity.key ?? identity.batchOf) !== undefined ||
        hasPostEvent(route, request)
      ) {
        return route.handle(request)
      }
      const { account, tokenHash } = identity
      const isInteraction = interactionEnds.some((end) => route.pattern.endsWith(end))
      const write = { accountId: String(account.id), tokenHash, isInteraction }
      return Effect.tap(route.handle(request), () => Effect.sync(() => enqueue(write)))
    }
  }

interface Needs {
  readonly bufferMax: number
  readonly people: People.People
}

/** The writes of this time cause one event. */
const gatherMillis = 1_000

/** Returns the function that takes the announcements. */
export const start = Effect.fnUntraced(function*(
  { bufferMax, people }: Needs
): Effect.fn.Return<(write: Write) => void, never, Scope.Scope> {
  const waiting = new Map(
    [Frames.accountChanged, Frames.interactionsChanged].map((frame) => [frame, new Set<Client.Client>()])
  )
  const due = Latch.makeUnsafe(false)

  const round = Effect.gen(function*() {
    yield* Effect.sleep(gatherMillis)
    for (const [frame, clients] of waiting) {
      for (const client of clients) Client.send(client, frame, "user", bufferMax)
      clients.clear()
    }
  })
  yield* Jobs.start(
    { name: "other-devices", everyMillis: Infinity, isDelayed: true, due },
    round
  )

  return ({ accountId, isInteraction, tokenHash }) => {
    const person = people.byId.get(BigInt(accountId))
    for (const client of person === undefined ? [] : People.clientsOf(person)) {
      // The tabs of one login tell each other of their writes.
      if (client.tokenHash === tokenHash || client.wake !== undefined) continue
      if (!client.isWebApp || !Subscriptions.listens(client, "user")) continue
      waiting.get(isInteraction ? Frames.interactionsChanged : Frames.accountChanged)!.add(client)
      due.openUnsafe()
    }
  }
})
