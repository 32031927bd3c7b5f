/**
 * Runs complete datacenters as processes for fault tests. It records the time of each fault, since a front may leave
 * requests unanswered then.
 */
import type { Kind, Member } from "@rookery/cluster/local/LocalCluster"
import type { LocalDatacenter, Members } from "@rookery/cluster/local/LocalDatacenter"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { join } from "node:path"
import { preparePostgres } from "../../cluster/Templates.ts"

export interface Fixture extends Omit<LocalDatacenters.LocalDatacenters, "datacenters"> {
  /** The cells that serve. */
  readonly names: Array<string>
  readonly members: Members
  /** The usual delay of links, one way. */
  readonly latencyMillis: number
  /**
   * The last time when a front or the whole datacenter was stopped, by `performance.now()`. Infinity while the fault
   * lasts.
   */
  readonly disruptedAt: Map<string, number>
  /** The last time when a datacenter lost the messages that it had sent, in milliseconds since 1970. */
  readonly streamLostAt: Map<string, number>
  /** The latest output of all members, for the error message of a failed test. */
  readonly recentLogs: () => string
}

export interface Size {
  readonly datacenters: number
  readonly runners: number
  readonly fronts: number
}

/** Rows of remote posts expire within a round. */
export const rowMillis = 27_000

/**
 * A few followers are enough for pull mode, so that authors change their mode during the test. Locks expire soon, so
 * that tests are short.
 */
const settingsFrom = (random: Seeded): Readonly<Record<string, string>> => ({
  LOG_LEVEL: "Warn",
  // All requests come from one address.
  RATE_LIMITS: "off",
  REQUEST_WAIT_MILLIS_MAX: "0",
  RATE_LIMIT_EXEMPT: "127.0.0.1",
  FANOUT_PUSH_THRESHOLD: String(2 + random.int(3)),
  REMOTE_PREFETCH_FOLLOWERS: String(random.pick([1, 2, 1_000])),
  REPAIR_INTERVAL_MILLIS: "2000",
  REMOTE_POST_DAYS: String(rowMillis / 86_400_000),
  SHARD_LOCK_EXPIRATION_MILLIS: "6000",
  SHARD_LOCK_REFRESH_MILLIS: "1500"
})

const linesKept = 200
const lineCharactersMax = 300
const latencyMillisMax = 40

/** Starts the cells of a site, except the last one: the fault `addCell` adds it. At least two are started. */
export const make = (folder: string, size: Size, random: Seeded) =>
  Effect.gen(function*() {
    const all = LocalDatacenters.namesOf(size.datacenters)
    const names = all.slice(0, Math.max(2, all.length - 1))
    const lines: Array<string> = []
    const latencyMillis = random.int(latencyMillisMax)
    for (const name of all) yield* preparePostgres(join(folder, name, "postgres"))
    const datacenters = yield* LocalDatacenters.make({
      folder,
      datacenters: [...names],
      site: "main",
      postgresSettings: UNSAFE_BUT_FAST,
      latencyMillis,
      loss: random.pick([0, 0, 0.005]),
      env: settingsFrom(random),
      onLine: (datacenter, member, line) => {
        if (
          lines.push(`${new Date().toISOString()} ${datacenter} ${member}: ${line.slice(0, lineCharactersMax)}`) >
          linesKept
        ) lines.shift()
      }
    })
    const members = { runners: size.runners, fronts: size.fronts }
    yield* Effect.forEach(names, (name) => datacenters.datacenter(name).start(members), {
      concurrency: "unbounded",
      discard: true
    })
    const fixture: Fixture = {
      ...datacenters,
      names,
      members,
      latencyMillis,
      disruptedAt: new Map(),
      streamLostAt: new Map(),
      recentLogs: () => lines.join("\n")
    }
    return fixture
  })

/** Time after a fault during which requests may still fail. */
const echoMillis = 3_000

/** True if a request to a front of `name`, sent at `sentAt`, may have no answer. */
export const mayLeaveUnanswered = ({ disruptedAt }: Fixture, name: string, sentAt: number): boolean =>
  (disruptedAt.get(name) ?? Number.NEGATIVE_INFINITY) + echoMillis > sentAt

/** Runs a fault. Until it ends, fronts of `name` may leave requests unanswered. */
export const disrupting = <A, E>({ disruptedAt }: Fixture, name: string, harm: Effect.Effect<A, E>) =>
  Effect.acquireUseRelease(
    Effect.sync(() => void disruptedAt.set(name, Number.POSITIVE_INFINITY)),
    () => harm,
    () => Effect.sync(() => void disruptedAt.set(name, performance.now()))
  )

export const membersOf = (datacenter: LocalDatacenter, kind: Kind): ReadonlyArray<Member> =>
  datacenter.cluster()?.members().filter((member) => member.kind === kind) ?? []

/** Kills a member with `kill -9` and starts another one. */
export const replace = (fixture: Fixture, name: string, kind: Kind, random: Seeded) =>
  Effect.gen(function*() {
    const datacenter = fixture.datacenter(name)
    yield* random.pick(membersOf(datacenter, kind)).kill("SIGKILL")
    const cluster = datacenter.cluster()!
    yield* kind === "runner" ? cluster.startRunner() : cluster.startFront()
  })
