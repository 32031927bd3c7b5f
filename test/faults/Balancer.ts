/** HAProxy in front of some fronts, as in docs/operations/network.md, but with faster health checks and shorter timeouts. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { answers, awaitReady } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import { temporaryFolder } from "../bench/harness/TemporaryFolder.ts"

const readyMillis = 30_000

const configuration = (port: number, fronts: ReadonlyArray<string>, connectionsMax: number): string => `
global
  maxconn ${connectionsMax}
defaults
  mode http
  timeout connect 2s
  timeout client 60s
  timeout server 60s
  retries 3
  option redispatch 1
  retry-on conn-failure empty-response
frontend clients
  bind 127.0.0.1:${port}
  default_backend fronts
backend fronts
  balance roundrobin
  http-request disable-l7-retry unless METH_GET
  http-response set-header x-front %s
  option httpchk GET /ready
  http-check expect status 200
  default-server check inter 500ms fall 2 rise 1 weight 100 slowstart 5s
${fronts.map((url, i) => `  server front${i + 1} ${new URL(url).host}`).join("\n")}
`

/** Starts a load balancer that runs until the scope closes. Returns its address. */
export const start = Effect.fnUntraced(function*(fronts: ReadonlyArray<string>, connectionsMax = 256) {
  const folder = yield* temporaryFolder
  const port = yield* findFreePort
  const { env, file } = yield* requireServer("haproxy")
  yield* Effect.promise(() => writeFile(join(folder, "haproxy.cfg"), configuration(port, fronts, connectionsMax)))
  const server = yield* spawn({
    name: "HAProxy",
    file,
    args: ["-db", "-f", "haproxy.cfg"],
    cwd: folder,
    env,
    stop: [["SIGTERM", 5_000]]
  })
  yield* awaitReady(server, () => answers(port, "GET /health HTTP/1.0\r\n\r\n", "200 OK"), readyMillis)
  return `http://127.0.0.1:${port}`
})
