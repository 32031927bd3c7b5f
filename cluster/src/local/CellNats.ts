/** Runs the NATS server for a cell's links, if `LINK_NATS_CONFIG` asks for that. */
import type { Configuration } from "@rookery/config/Load"
import * as Paths from "@rookery/config/Paths"
import { Deferred, Effect, Schedule } from "effect"
import { readFile } from "node:fs/promises"
import { resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import * as NatsServer from "../servers/NatsServer.ts"
import { ServerError } from "../servers/ServerProcess.ts"
import type { Supervision } from "../servers/Supervise.ts"
import { isFree } from "./FreePort.ts"

/** More often than processes read the topology, so that the server usually knows a new cell before they do. */
const readMillis = 500

const serverOf = ({ dataDir, linkNatsConfig: file, links }: Configuration) =>
  file === "" || links === undefined ? undefined : {
    options: { folder: resolve(dataDir, "links"), port: Number(new URL(links.natsUrl).port || 4_222) },
    read: Effect.tryPromise({
      try: () => readFile(file, "utf8"),
      catch: (cause) => new ServerError({ server: "NATS", reason: `${file}: ${Paths.failureOf(file, cause)}` })
    })
  }

/** Without a load balancer, the other cells reach such a cell only at the port that the topology has for it. */
export const requireOwnPort = ({ datacenter, datacenters, port }: Configuration): Effect.Effect<void, AdminError> => {
  const { fronts = [] } = datacenters.find(({ name }) => name === datacenter)!
  if (fronts.length === 0 || fronts.some((url) => Number(new URL(url).port || 80) === port)) return Effect.void
  const message = `PORT is ${port}, but the other cells reach ${datacenter} at ${fronts.join(", ")}: leave PORT out`
  return Effect.fail(new AdminError({ message }))
}

/** Runs it until the scope closes. Restarts it after a crash, and when its file changes, as it does for a new cell. */
export const keepRunning = Effect.fnUntraced(function*(configuration: Configuration, supervision: Supervision) {
  const server = serverOf(configuration)
  if (server === undefined) return
  const started = yield* Deferred.make<void, ServerError>()
  const untilChanged = Effect.scoped(Effect.gen(function*() {
    const text = yield* server.read
    yield* NatsServer.start({ ...server.options, configuration: text }, supervision)
    yield* Deferred.succeed(started, undefined)
    // An editor may remove the file for a moment.
    yield* Effect.orElseSucceed(server.read, () => text).pipe(
      Effect.repeat({ until: (now) => now !== text, schedule: Schedule.spaced(readMillis) })
    )
    yield* Effect.logInfo("the NATS server of the links restarts with its new configuration")
  }))
  yield* Effect.forever(untilChanged).pipe(
    Effect.catch((error) =>
      Effect.flatMap(Deferred.fail(started, error), (wasFirst) => wasFirst ? Effect.void : supervision.onGivenUp(error))
    ),
    Effect.forkScoped
  )
  yield* Deferred.await(started)
})

/** For commands: runs it until the scope closes, unless the cell's server does. */
export const startIfStopped = Effect.fnUntraced(function*(configuration: Configuration) {
  const server = serverOf(configuration)
  if (server === undefined || !(yield* Effect.promise(() => isFree(server.options.port)))) return
  yield* NatsServer.start({ ...server.options, configuration: yield* server.read })
})
