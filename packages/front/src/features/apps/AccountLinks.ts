/** Finds an app's accounts and groups by its own ids, in whichever cell they are. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { App, AppStore } from "@rookery/store/apps/AppStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Predicate } from "effect"
import { orUnavailable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, unavailable } from "../../http/Errors.ts"

interface Needs extends Pick<Deps, "registry"> {
  readonly apps: AppStore["Service"]
}

const cellAway = unavailable("A cell that may know this id cannot be reached at the moment, try again shortly", 1)

/** Returns null for a deleted account, and no entry for an unknown id. The caller bounds the number of ids. */
export const find = Effect.fnUntraced(function*(
  { apps, registry: { appCells } }: Needs,
  app: App,
  externalIds: ReadonlyArray<string>
): Effect.fn.Return<ReadonlyMap<string, AccountId | null>, ApiError | StoreError> {
  const known = yield* apps.accountsOf(app.id, externalIds)
  const lacking = externalIds.filter((id) => !known.get(id))
  if (lacking.length === 0 || appCells === undefined) return known
  // An account may be so new that only its own cell has the link.
  const all = { concurrency: "unbounded" } as const
  const cells = yield* orUnavailable(Effect.forEach(lacking, (id) => appCells.find(app, id, false), all))
  const copied = yield* Effect.forEach(new Set(cells.filter(Predicate.isNotUndefined)), appCells.copyLinks, all)
  return yield* copied.includes(false) ? Effect.fail(cellAway) : apps.accountsOf(app.id, externalIds)
})

/** A group may be so new that only the app's cell has its link. */
export const findGroup = Effect.fnUntraced(function*(
  { apps, registry: { appCells } }: Needs,
  app: App,
  externalId: string
): Effect.fn.Return<AccountId | undefined, ApiError | StoreError> {
  const known = yield* apps.groupOf(app.id, externalId)
  if (known !== undefined || appCells === undefined || app.isOwn) return known
  return yield* (yield* appCells.copyLinks(app.datacenter)) ? apps.groupOf(app.id, externalId) : Effect.fail(cellAway)
})
