/** The keys of all apps, in the memory of a front. */
import type { KeyKind } from "@rookery/domain/apps/Apps"
import type { App, AppKey, AppStore } from "@rookery/store/apps/AppStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { WatchedTables } from "../../cache/WatchedTables.ts"

export interface Key extends Pick<AppKey, "id" | "requestsPerMinute" | "verifier"> {
  readonly kind: KeyKind
  readonly app: App
  readonly scopes: ReadonlySet<string>
  /** Milliseconds since 1970. Infinite for a key without an expiry. */
  readonly expiresAt: number
}

export interface Keys {
  /** Returns a key that is not revoked. It may have expired. */
  readonly peek: (id: string) => Key | undefined
  /** Like `peek`, but also finds a key that another process has made a moment ago. */
  readonly find: (id: string) => Effect.Effect<Key | undefined, StoreError>
  /** Shows a change of an app at once. */
  readonly reload: Effect.Effect<void, StoreError>
  /** Refuses a revoked key from now on, without waiting for the table. */
  readonly drop: (id: string) => void
}

const load = (store: AppStore["Service"]): Effect.Effect<ReadonlyMap<string, Key>, StoreError> =>
  Effect.map(Effect.all([store.keys, store.all]), ([keys, apps]) =>
    new Map(keys.flatMap((key) => {
      const app = apps.find(({ id }) => id === key.app)
      const expiresAt = key.expiresAt?.getTime() ?? Infinity
      return app === undefined ? [] : [[key.id, { ...key, app, expiresAt, scopes: new Set(key.scopes.split(" ")) }]]
    })))

export const make = (store: AppStore["Service"], tables: WatchedTables): Effect.Effect<Keys> =>
  Effect.gen(function*() {
    const dropped = new Set<string>()
    const keys = yield* tables.watch(
      ["apps", "app_datacenters", "app_keys", "app_placements", "app_switches"],
      load(store),
      (now) => {
        for (const id of dropped) if (!now.has(id)) dropped.delete(id)
      }
    )
    const peek = (id: string): Key | undefined => dropped.has(id) ? undefined : keys.current().get(id)
    return {
      peek,
      find: Effect.fnUntraced(function*(id) {
        if (!keys.current().has(id) && (yield* store.hasKey(id))) yield* keys.reload
        return peek(id)
      }),
      reload: keys.reload,
      drop: (id) => void dropped.add(id)
    }
  })
