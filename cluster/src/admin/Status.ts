/** Reads the state of a cluster: its members, their shards, and the outbox backlog. */
import { AccountStore } from "@rookery/store/internal/accounts/AccountStore"
import { OutboxStore } from "@rookery/store/internal/outbox/OutboxStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { get, type IncomingMessage } from "node:http"
import { text } from "node:stream/consumers"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import { MEMBERS_PREFIX } from "../dependencies/Prefix.ts"
import * as ProcessName from "../dependencies/ProcessName.ts"

const ANSWER_LIMIT_MS = 2000

export interface MemberStatus {
  readonly address: string
  readonly healthy: boolean
  readonly kind: "runner" | "front"
  /** Shard locks that it holds, according to the database. */
  readonly shards: number
  readonly heartbeatSeconds: number
  /** URL of its metrics, if the member published it. */
  readonly opsUrl: string | undefined
}

/** A runner that starts or stops has no groups, like a front, but its weight is 0. */
const kindOf = (entry: string): MemberStatus["kind"] => {
  const { groups, weight } = JSON.parse(entry) as { readonly groups: ReadonlyArray<string>; readonly weight: number }
  return groups.length === 0 && weight > 0 ? "front" : "runner"
}

/**
 * Lists the registered members with their locks. A lock belongs to a database session, and the session's name says
 * which process it is (`dependencies/ProcessName.ts`).
 */
export const members = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [table] = yield* sql<
    { exists: boolean }
  >`SELECT to_regclass(${`${MEMBERS_PREFIX}_runners`}) IS NOT NULL AS exists`
  if (!table?.exists) return []
  const rows = yield* sql<
    { address: string; healthy: boolean; runner: string; age: number; name: string | null; shards: bigint }
  >`
    SELECT r.address, r.healthy, r.runner, extract(epoch FROM now() - r.last_heartbeat)::float8 AS age, s.name, coalesce(s.shards, 0) AS shards
    FROM ${sql(`${MEMBERS_PREFIX}_runners`)} r
    LEFT JOIN (
      SELECT a.application_name AS name, count(l.objid) AS shards
      FROM pg_stat_activity a LEFT JOIN pg_locks l ON l.pid = a.pid AND l.locktype = 'advisory' AND l.objsubid = 2 AND l.granted
      WHERE a.datname = current_database() GROUP BY 1
    ) s ON s.name LIKE 'rookery % ' || r.address || ' %'
    ORDER BY r.address`
  return rows.map((row): MemberStatus => ({
    address: row.address,
    healthy: row.healthy,
    kind: kindOf(row.runner),
    shards: Number(row.shards),
    heartbeatSeconds: row.age,
    opsUrl: row.name === null ? undefined : ProcessName.parse(row.name)?.opsUrl
  }))
})

/**
 * Finds the single process that serves the database, if there is one. It does not register as a member, and it owns
 * every shard.
 */
export const singleProcess = Effect.map(
  DatabaseLock.singleProcessSession,
  (session) => session === undefined ? undefined : { opsUrl: ProcessName.parse(session)?.opsUrl }
)

/** Reads the metrics of a member, by series. Empty if the member does not answer. */
export const metrics = (opsUrl: string): Effect.Effect<ReadonlyMap<string, number>> =>
  Effect.tryPromise(async () => {
    // The first `fetch` of a process is slow: it compiles its HTTP parser.
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get(`${opsUrl}/metrics`, { agent: false, signal: AbortSignal.timeout(ANSWER_LIMIT_MS) }, resolve).on(
        "error",
        reject
      )
    })
    const lines = (await text(response)).split("\n").filter((line) => line !== "" && !line.startsWith("#"))
    return new Map(lines.map((line) => {
      const at = line.lastIndexOf(" ")
      return [line.slice(0, at), Number(line.slice(at + 1))]
    }))
  }).pipe(Effect.orElseSucceed(() => new Map<string, number>()))

/** @public Reads one gauge or counter of a member. Undefined if the member does not answer. */
export const metric = (opsUrl: string, name: string): Effect.Effect<number | undefined> =>
  Effect.map(metrics(opsUrl), (all) => all.get(name))

/**
 * Whether the process accepts a connection but gives no answer, as a frozen one does. False if a firewall is in the
 * way.
 */
export const hangs = (opsUrl: string): Effect.Effect<boolean> =>
  Effect.callback((resume) => {
    const request = get(`${opsUrl}/health`, { agent: false, timeout: ANSWER_LIMIT_MS })
    const settle = (answer: boolean) => {
      resume(Effect.succeed(answer))
      request.destroy()
    }
    request.on("response", () => settle(false)).on("error", () => settle(false)).on(
      "timeout",
      () => settle(request.socket?.connecting === false)
    )
  })

export const backlog = Effect.flatMap(OutboxStore.make, (outbox) => outbox.backlog)
export const totals = Effect.flatMap(AccountStore.make, (accounts) => accounts.totals)
