/** Starts the real processes of a layout. All databases share one Postgres, which counts their statements. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LinkedNats from "@rookery/cluster/local/LinkedNats"
import * as LinkNetwork from "@rookery/cluster/local/LinkNetwork"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import { namesOf } from "@rookery/cluster/local/LocalDatacenters"
import * as MemberProcess from "@rookery/cluster/local/MemberProcess"
import * as StateFile from "@rookery/cluster/local/StateFile"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { Effect, Scope } from "effect"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import type { Cell } from "../cells/Cell.ts"
import { serverSettings } from "../cells/Settings.ts"
import { connect, query } from "../clients/Query.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"

export interface RunningCell extends Cell {
  readonly database: string
  readonly frontPorts: ReadonlyArray<number>
  readonly processes: ReadonlyArray<MemberProcess.MemberProcess>
}

export interface Layout {
  readonly postgresUrl: string
  readonly cells: ReadonlyArray<RunningCell>
}

export interface Site extends Layout {
  readonly postgresPid: number
  /** With these settings, a command of `rookery` runs in the first cell. */
  readonly env: Readonly<Record<string, string>>
}

const postgresSettings = {
  fsync: "off",
  max_connections: "500",
  shared_preload_libraries: "pg_stat_statements",
  "pg_stat_statements.max": "20000",
  "pg_stat_statements.track_utility": "off"
}

const runners = 2
const machinesEach = 16

/** One cell with two runners and this many fronts. */
export const fronts = Effect.fnUntraced(function*(count: number) {
  const cluster = yield* LocalCluster.make({
    folder: yield* temporaryFolder,
    postgresSettings,
    env: serverSettings,
    onLine: (member, line) => console.error(`${member}: ${line}`)
  })
  yield* Effect.replicateEffect(cluster.startRunner(), runners, { concurrency: 2 })
  const started = yield* Effect.replicateEffect(cluster.startFront(), count, { concurrency: 2 })
  const frontPorts = started.map(({ url }) => Number(new URL(url).port))
  const sql = yield* connect(cluster.postgresUrl)
  const cell = { database: "postgres", sql, port: frontPorts[0]!, frontPorts, processes: cluster.members() }
  return { postgresUrl: cluster.postgresUrl, cells: [cell] } satisfies Layout
})

/** Starts a NATS server for each cell. Returns the settings with which each cell joins the site. */
const linkCells = Effect.fnUntraced(function*(folder: string, ports: ReadonlyArray<number>) {
  const names = namesOf(ports.length)
  const nats = yield* LinkedNats.make((name) => join(folder, name, "nats"), LinkNetwork.make({ datacenters: names }))
  const datacenters = names.map((name, i) => ({
    name,
    site: "main",
    machines: { first: machinesEach * i, last: machinesEach * (i + 1) - 1 },
    nats: { url: nats.get(name)!.url, leafUrl: nats.get(name)!.leafUrl },
    fronts: [`http://127.0.0.1:${ports[i]}`]
  }))
  const topology = join(folder, "topology.json")
  yield* Effect.promise(() => StateFile.write(topology, { datacenters }))
  return yield* Effect.forEach(
    nats.values(),
    Effect.fnUntraced(function*({ credentials, name, start }) {
      const links = join(folder, name, "links.json")
      yield* start
      yield* Effect.promise(() => StateFile.write(links, credentials))
      return { DATACENTER: name, TOPOLOGY: topology, LINK_CREDENTIALS: links }
    })
  )
})

/** Each cell is one `rookery start`. A single cell is a server without a topology. */
export const cells = Effect.fnUntraced(function*(count: number) {
  const folder = yield* temporaryFolder
  const names = namesOf(count)
  const postgres = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres"), settings: postgresSettings })
  const ports = yield* Effect.replicateEffect(findFreePort, count)
  const links = count === 1 ? [] : yield* linkCells(folder, ports)
  const processScope = yield* Scope.fork(yield* Effect.scope, "parallel")
  const start = Effect.fnUntraced(function*(name: string, i: number) {
    yield* query(postgres.url, `CREATE DATABASE ${name}`)
    const databaseUrl = Object.assign(new URL(postgres.url), { pathname: name }).href
    const port = ports[i]!
    const env = {
      ...serverSettings,
      ...links[i],
      DATA_DIR: join(folder, name),
      DATABASE_URL: databaseUrl,
      PUBLIC_URL: `http://127.0.0.1:${ports[0]}`,
      PORT: `${port}`,
      OPS_PORT: `${yield* findFreePort}`
    }
    let isReady = false
    // Leaves out the greeting. A failed start shows its output anyway.
    const onLine = (line: string): void => void (isReady && console.error(`${name}: ${line}`))
    const command = { name, program: Program.rookery(), args: ["start"], env, onLine }
    const server = yield* Scope.provide(MemberProcess.start(command), processScope)
    isReady = true
    return { database: name, sql: yield* connect(databaseUrl), port, frontPorts: [port], processes: [server], env }
  })
  const started = yield* Effect.forEach(names, start, { concurrency: 2 })
  return { postgresUrl: postgres.url, postgresPid: postgres.pid, cells: started, env: started[0]!.env } satisfies Site
})
