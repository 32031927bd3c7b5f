/** A front: serves clients. It holds no shards and no data that must not be lost. */
import { load } from "@rookery/config/Load"
import { ExtraHost, IsPortShared } from "@rookery/front/http/Listeners"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as DemoFronts from "../demo/cells/DemoFronts.ts"
import * as CacheSizes from "../dependencies/CacheSizes.ts"
import type { OtherDatacenters } from "../dependencies/OtherDatacenters.ts"
import * as WebApp from "../dependencies/WebApp.ts"
import * as CheckJob from "../health/CheckJob.ts"
import { withPorts } from "../local/FreePort.ts"
import * as MemberExits from "../sharding/MemberExits.ts"
import * as Logs from "../telemetry/Logs.ts"
import * as Derive from "./Derive.ts"
import * as Member from "./Member.ts"
import { serveClients } from "./ServeClients.ts"
import * as ServerDefaults from "./ServerDefaults.ts"
import * as StartWarnings from "./StartWarnings.ts"

const logSetupLink = (setupLink: Effect.Effect<string | undefined, StoreError>): Effect.Effect<void> =>
  Effect.matchEffect(setupLink, {
    onSuccess: (link) =>
      link === undefined
        ? Effect.void
        : Effect.annotateLogs(
          Effect.logInfo("this server has no owner; the link sets it up, once and within 24 hours"),
          { link }
        ),
    onFailure: (error) => Effect.logWarning("no set-up link could be made", error)
  })

export const program = Effect.gen(function*() {
  const configuration = yield* Effect.flatMap(load, withPorts)
  const { isPartOfServer } = ServerDefaults
  const derived = {
    ...(isPartOfServer ? ServerDefaults : Derive).front(configuration, Member.addressOf(configuration)),
    ...yield* Effect.promise(DemoFronts.variant)
  }
  const web = yield* Effect.provide(WebApp.load(configuration), Logs.layer(configuration))
  const serve = Effect.fnUntraced(function*(others: OtherDatacenters) {
    const ended = Stream.provideService(MemberExits.stream, SqlClient.SqlClient, yield* SqlClient.SqlClient)
    const settings = CacheSizes.withDefault(derived, configuration, ServerDefaults.frontCount)
    const ports = yield* others.connectFront(settings)
    const { readiness, setupLink } = yield* serveClients(settings, ports, ended, web)
    yield* Effect.forkScoped(StartWarnings.log(configuration))
    yield* CheckJob.start(configuration, "front", ports)
    // The parent puts the link into its start message.
    if (isPartOfServer) process.send?.({ setupLink: yield* setupLink })
    // Other datacenters are asked whether they have an owner, and the start of a cluster never waits for them.
    else yield* Effect.forkScoped(logSetupLink(setupLink))
    return readiness
  })
  yield* Member.run(configuration, "front", serve).pipe(
    Effect.provideService(IsPortShared, isPartOfServer),
    Effect.provideService(ExtraHost, configuration.extraHost)
  )
})
