/** Three database machines and HAProxy, as in `cluster/deploy/patroni/`. */
import { requireServer } from "@rookery/cluster/servers/Debian"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import assert from "node:assert/strict"
import { chmodSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import { queryAt } from "../../postgres/PostgresGroup.ts"
import { eventually } from "./Await.ts"
import * as Example from "./Example.ts"
import * as Machine from "./Machine.ts"
import type { Programs } from "./Programs.ts"

export type Patroni = Effect.Success<ReturnType<typeof start>>

interface Member {
  readonly name: string
  readonly role: string
}

const requestMillis = 2_000
const switchoverMillis = 60_000

/** Starts everything until the scope closes. `keep` gets the logs at the end. */
export const start = Effect.fnUntraced(function*(programs: Programs, keep: (log: string) => void) {
  const folder = yield* Program.folder
  chmodSync(folder, 0o755)
  const example = yield* Example.make(folder, programs.postgres)
  const { password, ports } = example
  const machines = yield* Effect.forEach(
    ["db1", "db2", "db3"] as const,
    (name) => Machine.make(name, example, programs)
  )
  writeFileSync(join(folder, "haproxy.cfg"), example.fill("haproxy.cfg", "db1"))
  const haproxy = yield* spawn({
    ...yield* requireServer("haproxy"),
    name: "HAProxy",
    args: ["-db", "-f", "haproxy.cfg"],
    cwd: folder,
    stop: [["SIGTERM", 5_000]]
  })
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => keep([...machines.map(({ logs }) => logs()), "--- HAProxy", haproxy.output()].join("\n")))
  )

  const api = ({ address }: Machine.Machine, path: string, init: RequestInit = {}) =>
    Effect.tryPromise(async () => {
      const url = `http://${address}:${ports[8008]}${path}`
      const response = await fetch(url, { signal: AbortSignal.timeout(requestMillis), ...init })
      return { status: response.status, text: await response.text() }
    })
  const hostOf = ({ address }: Machine.Machine) => `${address}:${ports[5432]}`
  const query = <Row extends object>(machine: Machine.Machine, text: string) =>
    queryAt<Row>(`postgres://postgres:${password}@${hostOf(machine)}/postgres`, text)

  /** Waits until one of these machines is the primary. */
  const primaryAmong = (candidates: ReadonlyArray<Machine.Machine>) =>
    eventually(
      `one of ${candidates.map(({ name }) => name).join(", ")} is the primary`,
      Effect.firstSuccessOf(
        candidates.map((machine) =>
          Effect.flatMap(
            api(machine, "/primary"),
            ({ status, text }) => status === 200 ? Effect.succeed(machine) : Effect.fail(text)
          )
        )
      )
    )

  /** Waits until both standbys stream, and Patroni may promote one of them. Returns that one and the primary. */
  const whole = Effect.gen(function*() {
    const primary = yield* primaryAmong(machines)
    const synchronous = yield* eventually(
      `${primary.name} has two standbys, one of them synchronous`,
      Effect.gen(function*() {
        const { members } = JSON.parse((yield* api(primary, "/cluster")).text) as { members: ReadonlyArray<Member> }
        const chosen = members.find(({ role }) => role === "sync_standby" || role === "quorum_standby")
        if (chosen === undefined) return undefined
        const streaming = yield* query(primary, "SELECT pid FROM pg_stat_replication WHERE state = 'streaming'")
        return streaming.length === 2 && machines.find(({ name }) => name === chosen.name)
      })
    )
    return { primary, synchronous }
  })

  const switchOver = Effect.fnUntraced(function*(from: Machine.Machine, to: Machine.Machine) {
    const { status, text } = yield* api(from, "/switchover", {
      method: "POST",
      headers: { authorization: `Basic ${btoa(`patroni:${password}`)}` },
      body: JSON.stringify({ leader: from.name, candidate: to.name }),
      signal: AbortSignal.timeout(switchoverMillis)
    })
    assert.equal(status, 200, text)
  })

  /**
   * When a new primary was promoted, and when its first standby connected, in milliseconds since 1970. PostgreSQL
   * writes the history file of its new timeline just before it accepts writes.
   */
  const timesOf = (primary: Machine.Machine) =>
    eventually(
      `${primary.name} has a standby`,
      Effect.map(
        query<{ timeline: string; standbyAt: number }>(
          primary,
          `SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8) AS timeline,
             extract(epoch FROM backend_start)::float8 * 1000 AS "standbyAt"
           FROM pg_stat_replication WHERE state = 'streaming' ORDER BY backend_start LIMIT 1`
        ),
        ([row]) =>
          row && {
            promotedAt: statSync(join(primary.data, "pg_wal", `${row.timeline}.history`)).mtimeMs,
            standbyAt: row.standbyAt
          }
      )
    )

  const { primary } = yield* whole
  yield* query(primary, `CREATE ROLE rookery LOGIN PASSWORD '${password}'`)
  /** Creates a database of an ordinary user, and returns its URL. */
  const createDatabase = (name: string, hosts: string) =>
    Effect.as(
      query(primary, `CREATE DATABASE ${name} OWNER rookery`),
      `postgres://rookery:${password}@${hosts}/${name}`
    )
  const hosts = { all: machines.map(hostOf).join(","), haproxy: `127.0.0.1:${ports[5000]}` }
  return { createDatabase, hosts, machines, primaryAmong, switchOver, timesOf, whole }
})
