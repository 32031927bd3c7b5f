/** `rookery status` */
import { load } from "@rookery/config/Load"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import { Clock, Console, Effect } from "effect"
import { Command } from "effect/cli"
import { SqlClient } from "effect/sql"
import * as adminLayer from "../admin/AdminLayer.ts"
import * as JobStatus from "../admin/JobStatus.ts"
import * as LevelReport from "../admin/LevelReport.ts"
import * as ReadReplicas from "../admin/ReadReplicas.ts"
import * as status from "../admin/Status.ts"
import * as TopologyReport from "../admin/TopologyReport.ts"

const number = (value: number | undefined): string => value === undefined ? "?" : value.toLocaleString("en-US")

type Metrics = JobStatus.Source["metrics"]

const metricsOf = (opsUrl: string | undefined): Effect.Effect<Metrics> =>
  opsUrl === undefined ? Effect.succeed(new Map()) : status.metrics(opsUrl)

const residentsIn = (metrics: Metrics): number | undefined => metrics.get("rookery_resident_timelines")

const holds = (shards: number, residents: number | undefined): string =>
  `${number(shards).padStart(4)} shards  ${number(residents)} resident timelines`

/** The heartbeat also shows a silent member whose `OPS_PORT` cannot be reached from here. */
const healthOf = Effect.fnUntraced(function*({ healthy, heartbeatSeconds, opsUrl }: status.MemberStatus) {
  if (!healthy) return "gone"
  const isLate = heartbeatSeconds * 1000 > 2 * (yield* load).shardLockRefreshMillis
  return isLate || (opsUrl !== undefined && (yield* status.hangs(opsUrl))) ? "silent" : "healthy"
})

const describe = (member: status.MemberStatus, health: string, residents: number | undefined): string =>
  [
    member.kind.padEnd(7),
    member.address.padEnd(22),
    health.padEnd(8),
    `heartbeat ${member.heartbeatSeconds.toFixed(1)} s ago`.padEnd(22),
    member.kind === "runner" ? holds(member.shards, residents) : "",
    member.opsUrl ?? ""
  ].join(" ")

const describeSingleProcess = Effect.fnUntraced(function*({ opsUrl }: { readonly opsUrl: string | undefined }) {
  const metrics = yield* metricsOf(opsUrl)
  const residents = residentsIn(metrics)
  // A single process owns every shard but holds no shard locks to count.
  const held = holds((yield* load).shardsPerGroup, residents).trimStart()
  const unread = opsUrl === undefined ? "the address of its metrics is unknown" : `${opsUrl}/metrics does not answer`
  const line = `a single process serves this database: ${held} ${residents === undefined ? `(${unread})` : opsUrl}`
  return { line, metrics, address: "the single process" }
})

const show = Effect.gen(function*() {
  const singleProcess = yield* status.singleProcess
  // Killed members stay registered until a runner removes them.
  const members = singleProcess === undefined ? yield* status.members : []
  const processes = [
    ...(singleProcess === undefined ? [] : [yield* describeSingleProcess(singleProcess)]),
    ...(yield* Effect.forEach(
      members,
      (member) =>
        Effect.all([healthOf(member), metricsOf(member.opsUrl)], { concurrency: 2 }).pipe(
          Effect.map(([health, metrics]) => ({
            line: describe(member, health, residentsIn(metrics)),
            metrics,
            address: member.address
          }))
        ),
      { concurrency: 8 }
    ))
  ]
  const backlog = yield* status.backlog
  const totals = yield* status.totals
  yield* Console.log([
    ...(processes.length === 0 ? ["nothing serves this database"] : processes.map(({ line }) => line)),
    ...(yield* TopologyReport.describe),
    ...LevelReport.describe(yield* LevelReport.read),
    ...(yield* SqlClient.SqlClient.use(OnlineChanges.report)),
    ...(yield* ReadReplicas.describe),
    `fan-out backlog: ${number(backlog.rows)} rows, the oldest ${(backlog.oldestMillis / 1000).toFixed(1)} s old`,
    `${number(totals.accounts)} accounts, ${number(totals.posts)} posts`,
    ...JobStatus.describe(processes, yield* Clock.currentTimeMillis)
  ].join("\n"))
})

export const command = Command.make("status", {}, () => adminLayer.withDatabase(show)).pipe(
  Command.withDescription(
    "Show runners and fronts, their shards and timelines, the fan-out backlog, and background jobs"
  )
)
