/** `RemotePosts` for programs that were written against a release. */
import { Bus } from "@rookery/bus/internal/Bus"
import { Effect, Option, Scope, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as PostContents from "../src/posts/PostContents.ts"
import * as Live from "../src/posts/RemotePosts.ts"

export * from "../src/posts/RemotePosts.ts"

/** Up to 0.7 it needed no bus. Without one it gets no change feed, and reloads remote posts every few seconds. */
const silentBus = Bus.of({
  publish: () => Effect.void,
  subscribe: () => Effect.succeed(Stream.never),
  ping: Effect.void
})

/** @public Up to 0.3 it needed no database and no scope. Without them it reads as if all rows were stored here. */
export const make = Effect.fnUntraced(function*(...[topology, lifetimes]: Parameters<typeof Live.make>) {
  const services = Option.all([
    yield* Effect.serviceOption(SqlClient.SqlClient),
    yield* Effect.serviceOption(Scope.Scope)
  ])
  if (Option.isNone(services)) return Live.of(topology, yield* PostContents.make(topology, Live.waitMillis))
  const [sql, scope] = services.value
  return yield* Live.make(topology, lifetimes).pipe(
    Effect.provideService(SqlClient.SqlClient, sql),
    Effect.provideService(Bus, Option.getOrElse(yield* Effect.serviceOption(Bus), () => silentBus)),
    Scope.provide(scope)
  )
})
