/** A front: serves clients. It holds no shards and no data that must not be lost. */
import { load } from "@rookery/config/Load"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { withPorts } from "../local/freePort.ts"
import * as MemberExits from "../layers/MemberExits.ts"
import * as WebApp from "../layers/WebApp.ts"
import type { OtherDatacenters } from "../layers/OtherDatacenters.ts"
import * as derive from "./derive.ts"
import { serveClients } from "./serveClients.ts"
import * as logs from "./logs.ts"
import * as member from "./member.ts"

export const program = Effect.gen(function*() {
  const configuration = yield* Effect.flatMap(load, withPorts)
  const settings = derive.front(configuration, member.addressOf(configuration))
  const web = yield* Effect.provide(WebApp.load(configuration), logs.layer(configuration))
  const serve = Effect.fnUntraced(function*(others: OtherDatacenters) {
    const ended = Stream.provideService(MemberExits.stream, SqlClient.SqlClient, yield* SqlClient.SqlClient)
    const { readiness } = yield* serveClients(settings, yield* others.connectFront(settings), ended, web)
    return readiness
  })
  yield* member.run(configuration, "front", serve)
})
