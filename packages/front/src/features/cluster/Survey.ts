/** Finds out, on request, how the processes and servers of this cell are. */
import type { Process, Server } from "@rookery/domain/cluster/ClusterView"
import * as Outages from "@rookery/observe/Outages"
import type { ClusterStore, Member } from "@rookery/store/cluster/ClusterStore"
import type { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import { Effect, Latch } from "effect"
import type { Deps } from "../../Deps.ts"
import { inTime, partMillis } from "./Deadlines.ts"
import * as Processes from "./Processes.ts"
import * as Reports from "./Reports.ts"

export interface Needs extends Pick<Deps, "bus" | "directory" | "settings"> {
  readonly cluster: ClusterStore["Service"]
  /** Undefined if the front has no Redis. */
  readonly describeRedis: SnapshotStore["Service"]["describeServer"]
}

export interface Survey {
  readonly processes: ReadonlyArray<Process>
  readonly servers: ReadonlyArray<Server>
}

/** The fronts of a cluster hold no shards. */
export const isSingleProcess = ({ directory }: Pick<Deps, "directory">): boolean => directory.holdsLock(1)

/** Ends when all members have reported, or at the deadline. */
const processesOf = Effect.fnUntraced(function*(needs: Needs) {
  const { bus, cluster, directory, settings } = needs
  const own = Reports.own({ address: settings.frontId, version: settings.version, directory })
  if (isSingleProcess(needs)) return [{ ...own, address: "", kind: "single", health: "healthy" } satisfies Process]
  // As in `rookery status`.
  const lateSeconds = 2 * (settings.heartbeatMillis ?? 2_000) / 1_000
  const reports = new Map([[own.address, own]])
  const complete = Latch.makeUnsafe()
  let members: ReadonlyArray<Member> | undefined
  const check = (): void => {
    const isAwaited = (member: Member) => Processes.mayReport(member, lateSeconds) && !reports.has(member.address)
    if (members?.some(isAwaited) === false) complete.openUnsafe()
  }
  const asked = Reports.ask(bus, (report) => {
    reports.set(report.address, report)
    check()
  })
  const listed = Effect.map(inTime(cluster.members), (found) => {
    members = found
    check()
  })
  // If the bus fails, `natsOf` says so.
  yield* Effect.all([Effect.andThen(Effect.ignore(asked), complete.await), listed], { concurrency: 2 }).pipe(
    Effect.timeoutOption(partMillis),
    Effect.scoped
  )
  return Processes.of(members, reports, lateSeconds)
})

const silent = (name: Server["name"]): Server => ({ name, health: "silent", version: null })

const postgresOf = ({ cluster }: Needs): Effect.Effect<ReadonlyArray<Server>> =>
  Effect.map(inTime(cluster.server), (found) => {
    if (found === undefined) return [silent("Postgres")]
    const { version, ...connections } = found
    return [{ name: "Postgres", health: "healthy", version, connections }]
  })

const redisOf = ({ describeRedis }: Needs): Effect.Effect<ReadonlyArray<Server>> =>
  describeRedis === undefined ? Effect.succeed([]) : Effect.map(inTime(describeRedis), (found) => {
    // A Redis that is full or read-only still describes itself, and one that forbids `INFO` still works.
    if (Outages.isDown("Redis") || found === undefined) return [silent("Redis")]
    const { memoryBytes, operationsPerSecond, version } = found
    const load = version === undefined ? {} : { memory_bytes: memoryBytes, operations_per_second: operationsPerSecond }
    return [{ name: "Redis", health: "healthy", version: version ?? null, ...load }]
  })

const natsOf = ({ bus: { ping, serverVersion } }: Needs): Effect.Effect<ReadonlyArray<Server>> =>
  serverVersion === undefined ? Effect.succeed([]) : Effect.map(
    inTime(Effect.as(ping, true)),
    (answers) => [answers ? { name: "NATS", health: "healthy", version: serverVersion() ?? null } : silent("NATS")]
  )

export const take = (needs: Needs): Effect.Effect<Survey> =>
  Effect.map(
    Effect.all([processesOf(needs), postgresOf(needs), redisOf(needs), natsOf(needs)], { concurrency: "unbounded" }),
    ([processes, postgres, redis, nats]) => {
      const sent = processes.reduce((sum, { figures }) => sum + (figures?.bus_messages_per_second ?? 0), 0)
      const withLoad = nats.map((one) => one.health === "healthy" ? { ...one, operations_per_second: sent } : one)
      return { processes, servers: [...postgres, ...redis, ...withLoad] }
    }
  )
