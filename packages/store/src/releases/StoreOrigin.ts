/** Lets a store remember the services that it was made with. `LaterStores.ts` makes further stores from them. */
import { type Context, Effect } from "effect"
import type { SqlClient } from "effect/sql"

type Origin = Context.Context<SqlClient.SqlClient>

/** A property, unlike an entry of a WeakMap, is kept when a program copies the store to replace a method. */
const key = Symbol("origin")

export const remember = <Store extends object>(store: Store): Effect.Effect<Store, never, SqlClient.SqlClient> =>
  Effect.map(Effect.context<SqlClient.SqlClient>(), (origin) => ({ ...store, [key]: origin }))

export const of = (store: object | undefined): Origin | undefined => store && Reflect.get(store, key)
