/** Sends `account_changed` to a person's web apps after a write on another device, so that they read again. */
import * as Jobs from "@rookery/observe/Jobs"
import type { PersonWrote } from "@rookery/protocol/BusMessages"
import { type OAuthStore, webAppClientId } from "@rookery/store/auth/OAuthStore"
import { Effect, Latch, type Scope } from "effect"
import * as Invalidations from "../../../cache/Invalidations.ts"
import type { Deps } from "../../../Deps.ts"
import type { Route } from "../../../http/Route.ts"
import * as Client from "../Client.ts"
import * as Frames from "../Frames.ts"
import * as People from "../People.ts"
import * as Subscriptions from "../Subscriptions.ts"

/** A write is not announced if its path contains one of these. */
const quietParts = [
  // Frequent writes, and those that change no list.
  ...["favourite", "reblog", "/reaction", "/votes", "/markers", "/groups/:id/read", "/seen"],
  ...["/media", "/presence", "/push"],
  // These have their own events.
  ...["/filters", "/notifications/"],
  // Some of these only read, so two devices would make each other reload for ever.
  "/admin/"
]

/** New, edited and deleted posts have their own events. */
const postPatterns = ["/api/v1/statuses", "/api/v1/statuses/:id"]

const isAnnounced = ({ method, pattern }: Route): boolean =>
  method !== "GET" && pattern.startsWith("/api/") && !postPatterns.includes(pattern) &&
  !quietParts.some((part) => pattern.includes(part))

/** Tells all fronts of a successful write with a person's own token. */
export const announceWrites = (deps: Pick<Deps, "bus">) => (route: Route): Route =>
  !isAnnounced(route) ? route : {
    ...route,
    handle: (request) => {
      const { identity } = request
      if (identity?.account === undefined || (identity.key ?? identity.batchOf) !== undefined) {
        return route.handle(request)
      }
      const { account, tokenHash } = identity
      return Effect.tap(
        route.handle(request),
        () => Invalidations.publish(deps, { _tag: "PersonWrote", accountId: String(account.id), tokenHash })
      )
    }
  }

interface Needs {
  readonly bufferMax: number
  readonly oauth: OAuthStore["Service"]
  readonly people: People.People
}

/** The writes of this time cause one event. */
const gatherMillis = 1_000

/** Returns the function that takes the announcements. */
export const start = Effect.fnUntraced(function*(
  { bufferMax, oauth, people }: Needs
): Effect.fn.Return<(write: typeof PersonWrote.Type) => void, never, Scope.Scope> {
  const waiting = new Set<Client.Client>()
  const due = Latch.makeUnsafe(false)
  let webApp: bigint | undefined

  const round = Effect.gen(function*() {
    yield* Effect.sleep(gatherMillis)
    webApp ??= (yield* oauth.appByClientId(webAppClientId))?.id
    for (const client of waiting) {
      if (client.oauthApp === webApp) Client.send(client, Frames.accountChanged, "user", bufferMax)
    }
    waiting.clear()
  })
  yield* Jobs.start(
    { name: "other-devices", everyMillis: Infinity, isDelayed: true, retryMillis: "backoff", due },
    round
  )

  return ({ accountId, tokenHash }) => {
    const person = people.byId.get(BigInt(accountId))
    for (const client of person === undefined ? [] : People.clientsOf(person)) {
      // The tabs of one login tell each other of their writes.
      if (client.tokenHash === tokenHash || client.wake !== undefined) continue
      if (!Subscriptions.listens(client, "user")) continue
      waiting.add(client)
      due.openUnsafe()
    }
  }
})
