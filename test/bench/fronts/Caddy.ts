/** Runs Caddy with the shipped Caddyfile, on loopback and without TLS. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { awaitReady } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"

/** The Caddyfile routes by token. */
export type Routing = "token" | "round robin"

const replace = (text: string, [from, to]: readonly [string, string]): string => {
  if (!text.includes(from)) throw new Error(`the Caddyfile lacks ${from}`)
  return text.replace(from, to)
}

/** Writes the configuration into `cwd`, and returns the command. Each of `fronts` is `host:port`. */
export const configure = Effect.fnUntraced(
  function*(cwd: string, port: number, fronts: ReadonlyArray<string>, routing: Routing = "token") {
    const changes: Array<readonly [string, string]> = [
      ["\n{\n", "\n{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\nservers {\nprotocols h1 h2 h2c\n}\n"],
      ["http://{$DOMAIN:social.example}", `http://127.0.0.1:${yield* findFreePort}`],
      ["https://{$DOMAIN:social.example}", `http://127.0.0.1:${port}`]
    ]
    if (routing === "round robin") changes.push(["lb_policy header Rookery-Person", "lb_policy round_robin"])
    const shipped = readFileSync(new URL("../../../cluster/deploy/Caddyfile", import.meta.url), "utf8")
    writeFileSync(join(cwd, "Caddyfile"), changes.reduce(replace, shipped))
    const { env, file } = yield* requireServer("caddy")
    const folders = { HOME: cwd, XDG_DATA_HOME: cwd, XDG_CONFIG_HOME: cwd }
    return { file, args: ["run"], env: { ...env, ...folders, FRONTS: fronts.join(" ") } }
  }
)

/** Returns the port of a Caddy that runs until the scope closes. */
export const start = Effect.fnUntraced(function*(fronts: ReadonlyArray<string>, routing: Routing) {
  const [cwd, port] = [yield* temporaryFolder, yield* findFreePort]
  const command = yield* configure(cwd, port, fronts, routing)
  const caddy = yield* spawn({ ...command, name: "caddy", cwd, stop: [["SIGKILL", 5_000]] })
  yield* awaitReady(caddy, () => fetch(`http://127.0.0.1:${port}/health`).then(({ ok }) => ok, () => false), 30_000)
  return port
})
