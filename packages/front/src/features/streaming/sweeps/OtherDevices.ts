/** Sends `account_changed` or `interactions_changed` to a person's web apps after a write on another device, so that they read again. */
import * as Jobs from "@rookery/observe/Jobs"
import type { PersonWrote } from "@rookery/protocol/BusMessages"
import { Effect, Latch, type Scope } from "effect"
import * as Invalidations from "../../../cache/Invalidations.ts"
import type { Deps } from "../../../Deps.ts"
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

/** New, edited and deleted posts have their own events. Scheduled posts have none. */
const hasPostEvent = ({ pattern }: Route, { fields }: Request): boolean =>
  pattern === "/api/v1/statuses/:id" || (pattern === "/api/v1/statuses" && !fields["scheduled_at"])

/** Tells all fronts of a successful write with a person's own token. */
export const announceWrites = (deps: Pick<Deps, "bus">) => (route: Route): Route =>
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
      const write = { _tag: "PersonWrote", accountId: String(account.id), tokenHash, isInteraction } as const
      return Effect.tap(route.handle(request), () => Invalidations.publish(deps, write))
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
): Effect.fn.Return<(write: typeof PersonWrote.Type) => void, never, Scope.Scope> {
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
