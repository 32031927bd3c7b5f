/** Lets a datacenter rejoin the others after a restore. */
import { load } from "@rookery/config/Load"
import * as Rejoin from "@rookery/datacenters/rejoin/Rejoin"
import * as Restored from "@rookery/datacenters/rejoin/Restored"
import * as Topology from "@rookery/datacenters/Topology"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { Console, Deferred, Effect, Layer } from "effect"
import * as DatabaseLock from "../../dependencies/DatabaseLock.ts"
import * as OtherDatacenters from "../../dependencies/OtherDatacenters.ts"
import { AdminError } from "../AdminError.ts"
import * as otherDatacenters from "./OtherDatacenters.ts"

/** New NATS servers need some seconds to find each other. */
export const waitMillis = 15_000

const inUse = new AdminError({
  message: "a server uses this database: stop all runners and fronts of this datacenter first"
})

/** Keeps servers off the database while `effect` runs. */
export const withoutServers = Effect.fnUntraced(function*<A, E, R>(effect: Effect.Effect<A, E, R>) {
  const lost = yield* Deferred.make<never, AdminError>()
  yield* Effect.mapError(
    Layer.build(DatabaseLock.layer("alone", () => Effect.asVoid(Deferred.fail(lost, inUse)))),
    () => inUse
  )
  return yield* Effect.raceFirst(effect, Deferred.await(lost))
})

/**
 * `without` names datacenters that are lost too. The result names those that this one has not compared itself with since
 * its restore, and those that have not compared themselves with this one.
 */
export const rejoin = Effect.fnUntraced(function*(without: ReadonlyArray<string>, acceptOldBackup: boolean) {
  const linked = yield* otherDatacenters.requireLinks
  const lost = yield* Effect.forEach(without, (name) => otherDatacenters.numberOf(linked, name))
  const others = Topology.others(linked).filter((other) => !lost.includes(other))
  const configuration = yield* load
  const context = yield* OtherDatacenters.gossipContext(
    configuration,
    linked,
    yield* OtherDatacenters.remotePostCache(configuration)
  )
  const { shardOf } = yield* ShardDirectory.make
  return yield* Effect.gen(function*() {
    const summary = yield* Rejoin.run(context, { others, waitMillis, acceptOldBackup, shardOf, report: Console.log })
    const behind = (yield* Rejoin.behind(context, others)).map((other) => Topology.nameOf(linked, other))
    return { ...summary, unasked: yield* Restored.unaskedNames, behind }
  }).pipe(Effect.mapError(otherDatacenters.explainFailure), withoutServers)
}, Effect.scoped)
