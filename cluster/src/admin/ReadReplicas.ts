/** Read replicas for an operator's command. Both parts need the database. */
import { load } from "@rookery/config/Load"
import * as Replicas from "@rookery/store/replicas/Replicas"
import { Effect, Layer, Redacted } from "effect"
import { addressOf } from "../dependencies/AwaitDependency.ts"

const layer = Layer.unwrap(Effect.map(load, ({ databaseReplicaUrls }) =>
  Replicas.layer({
    urls: databaseReplicaUrls.map((url) => Redacted.make(url)),
    maxConnections: 2,
    applicationName: "rookery cli",
    hasLimits: false
  })))

/** For commands that read whole tables. */
export const withReplicas = <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.provide(effect, layer)

const describeOne = (url: string, index: number) =>
  Effect.map(
    Replicas.check(Redacted.make(url)),
    ({ kind, reason }) =>
      `replica ${index + 1} at ${addressOf(url)} takes ${kind === "ready" ? "reads" : "no reads"}: ${reason}`
  )

/** Returns one line for each replica. */
export const describe = Effect.flatMap(
  load,
  ({ databaseReplicaUrls }) => Effect.forEach(databaseReplicaUrls, describeOne, { concurrency: "unbounded" })
)
