/**
 * `npm run cluster`: runs three cells on this machine, behind one address. Each has its own Postgres, Redis and NATS,
 * and every runner and front is a separate process. `--runners 2 --fronts 1` runs a single cluster instead. It
 * accepts operator commands on its terminal and, for `npm run rookery -- cluster …`, on a loopback port. It restarts
 * crashed servers and members, and stops everything when it ends.
 */
import "@rookery/cluster/programs/NodeVersion"
import * as NodeServices from "@effect/platform-node/NodeServices"
import { AdminError } from "@rookery/cluster/admin/AdminError"
import { clusterFolder } from "@rookery/cluster/admin/Database"
import * as CellFolder from "@rookery/cluster/local/CellFolder"
import type * as ClusterFile from "@rookery/cluster/local/ClusterFile"
import type * as ControlServer from "@rookery/cluster/local/ControlServer"
import * as DataFolder from "@rookery/cluster/local/DataFolder"
import * as FolderAccess from "@rookery/cluster/local/FolderAccess"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import { datacentersMax } from "@rookery/cluster/local/LocalDatacenters"
import * as Operator from "@rookery/cluster/local/Operator"
import { memberEntry, say, startConsole } from "@rookery/cluster/local/OperatorConsole"
import * as Main from "@rookery/cluster/programs/Main"
import { version } from "@rookery/cluster/programs/Version"
import { builds } from "@rookery/cluster/programs/Welcome"
import { ensureServers } from "@rookery/cluster/servers/Debian"
import * as PostgresBuild from "@rookery/cluster/servers/PostgresBuild"
import type { ServerError } from "@rookery/cluster/servers/ServerProcess"
import * as Paths from "@rookery/config/Paths"
import { Deferred, Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"
import { existsSync } from "node:fs"
import { join, resolve } from "node:path"
import * as Datacenters from "./local/Datacenters.ts"

const count = (name: string, minimum: number, maximum: number, description: string) =>
  Flag.Int(name).pipe(
    Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum, maximum }))),
    Flag.optional,
    Flag.map(Option.getOrUndefined),
    Flag.withDescription(description)
  )

const flags = {
  cells: count(
    "cells",
    2,
    datacentersMax,
    `cells behind one address, 2 to ${datacentersMax}; 3 if no other number is given`
  ),
  runners: count("runners", 0, 32, "runners to start, 0 to 32; 2 by default, and 1 in each cell"),
  fronts: count("fronts", 0, 32, "fronts to start, 0 to 32; 1 by default"),
  datacenters: count(
    "datacenters",
    1,
    datacentersMax,
    `complete datacenters, 1 to ${datacentersMax}, each with these numbers of runners and fronts`
  ),
  latencyMillis: Flag.Int("latency-ms").pipe(
    Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 10_000 }))),
    Flag.withDefault(0),
    Flag.withDescription("latency between datacenters in ms, one way")
  ),
  loss: Flag.Finite("loss").pipe(
    Flag.withSchema(Schema.Finite.check(Schema.isBetween({ minimum: 0, maximum: 0.5 }))),
    Flag.withDefault(0),
    Flag.withDescription(
      "share of lost packets between datacenters, 0 to 0.5; a lost packet causes a delay, as with TCP"
    )
  ),
  folder: Flag.String("data").pipe(
    Flag.withDefault(process.env["DATA_DIR"] ?? ".data"),
    Flag.withDescription("folder for data and cluster.json (DATA_DIR)")
  )
}

type Given = Command.Command.Config.Infer<typeof flags>

/** A folder that has the data of a single cluster goes on with it. */
const optionsOf = ({ cells, datacenters, fronts, runners, ...rest }: Given, folder: string): Datacenters.Options => {
  const isPlain = [datacenters, fronts, runners].every((one) => one === undefined) && !existsSync(clusterFolder(folder))
  const areCells = cells !== undefined || isPlain
  return {
    ...rest,
    areCells,
    datacenters: areCells ? cells ?? 3 : datacenters ?? 1,
    runners: runners ?? (areCells ? 1 : 2),
    fronts: fronts ?? 1
  }
}

const run = Effect.fnUntraced(function*(given: Given) {
  if (given.cells !== undefined && given.datacenters !== undefined) {
    return yield* new AdminError({ message: "give either --cells or --datacenters" })
  }
  const folder = resolve(Paths.expand(given.folder))
  if (CellFolder.isCell(folder)) {
    return yield* new AdminError({ message: `${folder} is the data folder of a cell: choose another with --data` })
  }
  const options = optionsOf(given, folder)
  yield* FolderAccess.close(folder, undefined)
  yield* DataFolder.lock(folder)
  yield* ensureServers(["redis-server", "nats-server"], say)
  const lost = yield* Deferred.make<never, ServerError>()
  const onGivenUp = (error: ServerError) => Effect.andThen(Main.exitWithError(error), Deferred.fail(lost, error))
  const supervised = { ...options, folder, supervision: { attemptsMax: 10, pauseMillis: 500, onGivenUp } }
  yield* Effect.raceFirst(
    options.datacenters > 1 ? Datacenters.run(supervised) : runOne(supervised),
    Deferred.await(lost)
  )
})

const runOne = Effect.fnUntraced(function*(options: Datacenters.Supervised) {
  const { folder } = options
  say("Starting PostgreSQL, Redis and NATS …")
  const cluster = yield* LocalCluster.make({
    folder: clusterFolder(folder),
    supervision: options.supervision,
    onLine: (member, line) => say(`[${member}] ${line}`)
  })
  const operatorConsole = yield* startConsole({
    folder,
    execute: (line) => Operator.execute(cluster, line),
    members: () => cluster.members().map((member) => ({ name: member.name, member })),
    entry: (control) => entryOf(cluster, control)
  })
  yield* startMembers(cluster, options)
  yield* operatorConsole.announce
  say(describe(cluster, join(folder, "cluster.json")))
  yield* operatorConsole.untilQuit
})

const entryOf = (cluster: LocalCluster.LocalCluster, control: ControlServer.Control): ClusterFile.ClusterEntry => ({
  pid: process.pid,
  postgresUrl: cluster.postgresUrl,
  redisUrl: cluster.redisUrl,
  natsUrl: cluster.natsUrl,
  control,
  members: cluster.members().map(memberEntry)
})

const startMembers = (
  cluster: LocalCluster.LocalCluster,
  options: { readonly runners: number; readonly fronts: number }
) => {
  const many = <A, E>(times: number, effect: Effect.Effect<A, E>) =>
    Effect.all(Array.from({ length: times }, () => effect), { concurrency: 2 })
  return Effect.andThen(many(options.runners, cluster.startRunner()), many(options.fronts, cluster.startFront()))
}

const describe = (cluster: LocalCluster.LocalCluster, file: string): string => {
  const front = cluster.members().find((member) => member.kind === "front")
  return [
    "",
    "The cluster runs.",
    `  Postgres  ${cluster.postgresUrl}`,
    `  Redis     ${cluster.redisUrl}`,
    `  NATS      ${cluster.natsUrl}`,
    ...cluster.members().map((member) => `  ${Operator.describe(member)}`),
    `  All addresses are in ${file}`,
    `  ${builds(cluster.servers && PostgresBuild.describe(cluster.servers.postgres.build))}`,
    "",
    ...(front === undefined ? [] : [`Try: curl ${front.url}/api/v2/instance`]),
    'Type "help" for a list of commands. Ctrl-C stops everything.',
    ""
  ].join("\n")
}

const command = Command.make("cluster", flags, (options) => Effect.scoped(run(options))).pipe(
  Command.withDescription(
    "Run a real cluster on this machine, in separate processes. It chooses free ports and prints them; PORT has no effect"
  )
)

Main.run(Command.run(command, { version }).pipe(Effect.provide(NodeServices.layer)))
