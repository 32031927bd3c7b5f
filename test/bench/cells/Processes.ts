/** Cells as real clusters: each has a runner and a front as processes, and its own Postgres, Redis and NATS. */
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import * as Client from "@rookery/store/db/Client"
import { Context, Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import type { Cell } from "./Cell.ts"
import { postgresSettings, serverSettings } from "./Settings.ts"

/** All end with the scope. */
export const start = Effect.fnUntraced(function*(count: number) {
  const { datacenters } = yield* LocalDatacenters.make({
    folder: yield* temporaryFolder,
    datacenters: LocalDatacenters.namesOf(count),
    postgresSettings,
    env: serverSettings,
    onLine: (datacenter, member, line) => console.error(`${datacenter} ${member}: ${line}`)
  })
  return yield* Effect.forEach(datacenters, (datacenter) =>
    Effect.gen(function*() {
      yield* datacenter.start({ runners: 1, fronts: 1 })
      const url = Redacted.make(datacenter.env()!["DATABASE_URL"]!)
      const pool = yield* Layer.build(Layer.fresh(Client.operatorLayer({ url, applicationName: "rookery bench" })))
      const front = datacenter.cluster()!.members().find(({ kind }) => kind === "front")!
      return { port: Number(new URL(front.url).port), sql: Context.get(pool, SqlClient.SqlClient) } satisfies Cell
    }), { concurrency: 2 })
})
