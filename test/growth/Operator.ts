/** An operator in an empty folder, who types the commands of the manual. */
import { assert } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import * as Terminal from "../docs/Terminal.ts"

/** The child processes of one, on Linux. */
export const childrenOf = (pid: number): ReadonlyArray<number> =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter((one) => one !== "").map(Number)

export const makeOperator = Effect.gen(function*() {
  yield* Effect.all([requireServer("redis-server"), requireServer("nats-server")])
  const folder = yield* Program.folder
  const port = yield* findFreePort
  // Only the ports differ from the manual, and a busy machine must not shed load.
  const common = { ROOKERY_COMMAND: "npx rookery", OPS_PORT: "0", REQUEST_WAIT_MILLIS_MAX: "0" }

  const type = (line: string, more: Record<string, string> = {}) => {
    const command = line.replace("npx rookery", `'${process.execPath}' '${Program.rookery()}'`)
    const env = { ...common, ...!line.includes("DATA_DIR=") && { PORT: `${port}` }, ...more }
    return Terminal.start(command, env, { cwd: folder })
  }
  const run = Effect.fnUntraced(function*(line: string, code = 0, more: Record<string, string> = {}) {
    const ended = yield* (yield* type(line, more)).ended
    assert.strictEqual(ended.code, code, `${line}\n${ended.output}`)
    return ended.output
  }, Effect.scoped)
  const start = Effect.fnUntraced(function*(line: string, more: Record<string, string> = {}) {
    const server = yield* type(line, more)
    const { 1: url, input: said } = yield* server.says(/is running at (http:\S+)[^]*Ctrl-C stops/, 240_000)
    const stop = Effect.gen(function*() {
      server.kill("SIGINT")
      const { code, output } = yield* server.ended
      assert.strictEqual(code, 0, output)
    })
    return { ...server, url: url!, said, stop }
  })
  /** The settings and credentials of all cells. */
  const siteFiles = () =>
    Object.fromEntries(
      globSync([".data/cell.env", ".data/site/*.*", ".data/site/*/*.{env,json,conf}"], { cwd: folder })
        .map((file) => [file, readFileSync(join(folder, file), "utf8")])
    )
  return { folder, url: `http://127.0.0.1:${port}`, type, run, start, siteFiles }
})
