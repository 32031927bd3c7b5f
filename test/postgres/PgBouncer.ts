/** A real PgBouncer in front of a Postgres server. */
import { requireServer } from "@rookery/cluster/servers/Debian"
import { awaitReady, onPort } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import { chmod, writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"

/** Starts it with its defaults and `lines`, until the scope closes. Returns `databaseUrl` with its port. */
export const start = Effect.fnUntraced(function*(databaseUrl: string, lines: ReadonlyArray<string> = []) {
  const program = yield* requireServer("pgbouncer")
  const folder = yield* Program.folder
  const url = new URL(databaseUrl)
  const configuration = (port: number) => [
    "[databases]",
    `* = host=127.0.0.1 port=${url.port}`,
    "[pgbouncer]",
    "listen_addr = 127.0.0.1",
    `listen_port = ${port}`,
    "unix_socket_dir =",
    "auth_type = scram-sha-256",
    "auth_file = users",
    // It refuses to run as root.
    ...(process.getuid?.() === 0 ? ["user = nobody"] : []),
    ...lines
  ]
  const port = yield* onPort("PgBouncer", undefined, (free) =>
    Effect.gen(function*() {
      yield* Effect.promise(async () => {
        await chmod(folder, 0o755)
        await writeFile(join(folder, "users"), `"${url.username}" "${url.password}"\n`)
        await writeFile(join(folder, "pgbouncer.ini"), configuration(free).join("\n"))
      })
      const server = yield* spawn({
        ...program,
        name: "PgBouncer",
        args: ["pgbouncer.ini"],
        cwd: folder,
        stop: [["SIGQUIT", 1_000]]
      })
      yield* awaitReady(server, async () => server.output().includes("process up"), 15_000)
      return free
    }))
  url.port = String(port)
  return url.href
})
