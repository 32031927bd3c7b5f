/**
 * Follows the change log in Postgres, and passes its keys to the listeners of the bus. The bus is faster, but the log
 * also has what a lost message, a command or plain SQL has changed.
 */
import * as Jobs from "@rookery/observe/Jobs"
import type { CacheChanges, InstanceStore, LogPosition } from "@rookery/store/instance/InstanceStore"
import { Effect, type Scope } from "effect"
import type { Listener, NotificationChanges } from "./Invalidations.ts"
import type { Renewal } from "./Renewal.ts"

/** After so long without a read, the log can no longer show a change within 3 s. */
const lateMillis = 2_000
/** An import empties several caches. Its batches do so at most this often. */
const importMillis = 10_000

const apply = (
  to: Listener,
  { account, all, counters, marker, post, token, usernames, viewer }: CacheChanges["keys"]
): void => {
  if (all) return to.clear()
  if (account) to.AccountChanged?.({ _tag: "AccountChanged", accountIds: account })
  if (viewer) to.RelationChanged?.({ _tag: "RelationChanged", accountIds: viewer })
  if (post) to.PostChanged?.({ _tag: "PostChanged", postIds: post, by: [] })
  if (counters) to.onCounters?.(counters)
  if (marker) to.onMarkers?.(marker)
  if (usernames) to.onUsernames?.(usernames)
  token?.forEach((tokenHash) => to.TokenRevoked?.({ _tag: "TokenRevoked", tokenHash }))
}

const accountsIn = (keys: ReadonlyArray<string> = []): ReadonlyArray<string> => keys.flatMap((key) => key.split(" "))

const notificationChanges = (keys: CacheChanges["keys"]): NotificationChanges => ({
  notified: accountsIn(keys.notified),
  changed: accountsIn(keys.notifications),
  isEverybody: (keys.all ?? keys.allNotifications) !== undefined
})

/** While the log is read on time, a listener that it serves completely keeps its entries during an outage of the bus. */
export const sparedInOutages = (renewal: Renewal) => (listener: Listener): Listener =>
  listener.isLogged !== true ? listener : {
    ...listener,
    onOutage: () => {
      if (performance.now() - renewal.renewedAt > lateMillis) (listener.onOutage ?? listener.clear)()
    }
  }

/** Calls the listeners in their order, until the scope closes. The first read clears all caches. */
export const follow = (
  store: Pick<InstanceStore["Service"], "cacheChanges">,
  renewal: Renewal,
  listeners: ReadonlyArray<Listener>,
  everyMillis: number
): Effect.Effect<void, never, Scope.Scope> => {
  let position: LogPosition | undefined
  const imports = { isPending: false, appliedAt: -Infinity }
  const read = Effect.suspend(() => {
    const began = performance.now()
    return Effect.map(store.cacheChanges(position), (changes) => {
      const ofNotifications = notificationChanges(changes.keys)
      for (const listener of listeners) {
        apply(listener, changes.keys)
        listener.onNotifications?.(ofNotifications)
      }
      imports.isPending ||= changes.keys.imported !== undefined
      if (imports.isPending && began - imports.appliedAt >= importMillis) {
        for (const listener of listeners) listener.Imported?.({ _tag: "Imported" })
        imports.isPending = false
        imports.appliedAt = began
      }
      position = changes.position
      renewal.renewedAt = began
    })
  })
  return Jobs.start({ name: "change-log", everyMillis, failure: "the change log could not be read" }, read)
}
