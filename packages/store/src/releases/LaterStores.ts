/**
 * For the adapters in `released/`. A program may provide just the stores that a function needed in its release. Those
 * that it needs today are made on the same database, since an empty stand-in would ignore locks and hidden replies.
 *
 * The database is that of the program's `ScheduledPostStore`, which the front and the runner of each release need, or
 * else its `SqlClient`.
 */
import { Context, Effect, Layer, type Scope } from "effect"
import { SqlClient } from "effect/sql"
import * as AllStores from "../db/AllStores.ts"
import { ScheduledPostStore } from "../posts/ScheduledPostStore.ts"
import * as StoreOrigin from "./StoreOrigin.ts"

type Supplied = Exclude<Layer.Success<typeof AllStores.stores>, ScheduledPostStore>

const missing: Effect.Effect<Context.Context<Supplied>, never, Scope.Scope> = Effect.gen(function*() {
  const given = yield* Effect.context<never>()
  const sql = Context.getOrUndefined(given, SqlClient.SqlClient)
  const origin = StoreOrigin.of(Context.getOrUndefined(given, ScheduledPostStore)) ??
    (sql && Context.make(SqlClient.SqlClient, sql))
  // A program that has written out its stores must have all of them.
  if (origin === undefined) return Context.makeUnsafe(new Map())
  const build = Layer.buildWithScope(Layer.fresh(AllStores.stores), yield* Effect.scope)
  const made = yield* Effect.provideContext(build, origin)
  return Context.makeUnsafe(new Map([...made.mapUnsafe].filter(([key]) => !given.mapUnsafe.has(key))))
})

/** The stores that the program has not provided. */
export const layer = (): Layer.Layer<Supplied> => Layer.effectContext(missing)

export const provide = <A, E, R>(
  effect: Effect.Effect<A, E, R>
): Effect.Effect<A, E, Exclude<R, Supplied> | Scope.Scope> =>
  Effect.flatMap(missing, (stores) => Effect.provideContext(effect, stores))
