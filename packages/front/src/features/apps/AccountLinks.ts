/** Finds an app's accounts by its own ids, in whichever cell they are. */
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

const cellAway = unavailable("The cell of this account cannot be reached at the moment, try again shortly", 1)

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
