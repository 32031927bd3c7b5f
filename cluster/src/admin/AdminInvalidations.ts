/**
 * Tells running servers what the CLI changed: a cluster over NATS, a single process through Postgres, since its bus is
 * in memory. If a message cannot be sent, the members of a cluster drop their caches.
 */
import { PgClient } from "@effect/sql-pg"
import { Bus } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import { Invalidation, invalidationSubject } from "@rookery/protocol/BusMessages"
import * as LostInvalidations from "@rookery/store/cache/LostInvalidations"
import { Effect, Layer, Queue, Schema } from "effect"
import { PREFIX } from "../dependencies/Prefix.ts"

const CHANNEL = "rookery_invalidations"
const SEND_LIMIT = "5 seconds"

const encode = Schema.encodeSync(Schema.fromJsonString(Invalidation))

/** Never fails. If sending fails, it logs a warning. */
export const announce = (message: Invalidation, natsUrl: string | undefined) => {
  const text = encode(message)
  const overPostgres = Effect.flatMap(PgClient.PgClient, (sql) => sql.notify(CHANNEL, text))
  const overNats = (url: string) =>
    Effect.flatMap(
      Bus,
      (bus) => Effect.andThen(bus.publish(invalidationSubject, new TextEncoder().encode(text)), bus.ping)
    ).pipe(
      Effect.provide(
        Layer.unwrap(
          Effect.promise(async () =>
            (await import("@rookery/bus/nats/BusNats")).layer({ url, name: "rookery cli", prefix: PREFIX })
          )
        )
      )
    )
  return Effect.andThen(overPostgres, natsUrl === undefined ? Effect.void : overNats(natsUrl)).pipe(
    Effect.timeout(SEND_LIMIT),
    Effect.tapError(() => Effect.timeout(Effect.flatMap(PgClient.PgClient, LostInvalidations.report), SEND_LIMIT)),
    Effect.catch((error) =>
      Effect.logWarning("Running servers were not notified; they notice the change within a minute", error)
    )
  )
}

/** Forwards messages from the CLI to the bus of this process. */
export const layerListener: Layer.Layer<never, never, Bus | PgClient.PgClient> = Layer.effectDiscard(
  Effect.gen(function*() {
    const bus = yield* Bus
    const sql = yield* PgClient.PgClient
    const listen = Effect.scoped(Effect.gen(function*() {
      const invalidations = yield* sql.listen(CHANNEL)
      yield* Queue.take(invalidations).pipe(
        Effect.flatMap(({ payload }) => bus.publish(invalidationSubject, new TextEncoder().encode(payload))),
        Effect.forever,
        Jobs.listening
      )
    }))
    const failure = "Listening for changes by the CLI failed; trying again"
    yield* Jobs.start({ name: "cli-changes", everyMillis: 500, isQuiet: true, failure }, listen)
  })
)
