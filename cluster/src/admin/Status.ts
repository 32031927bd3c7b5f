/** Reads the state of a cluster: its members, their shards, and the outbox backlog. */
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as Members from "@rookery/store/cluster/Members"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { get, type IncomingMessage } from "node:http"
import { text } from "node:stream/consumers"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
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

/** Lists the registered members with their locks. */
export const members = Effect.map(
  Effect.flatMap(SqlClient.SqlClient, Members.read),
  (all) => all.map(({ address, healthy, heartbeatSeconds, kind, session, shards }): MemberStatus => ({
    address,
    healthy,
    heartbeatSeconds,
    kind,
    shards: shards.length,
    opsUrl: session === null ? undefined : ProcessName.parse(session)?.opsUrl
  }))
)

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
