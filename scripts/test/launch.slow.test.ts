/** Which Node runs a program. */
import { assert, it } from "@effect/vitest"
import { spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll } from "vitest"

const top = mkdtempSync(join(tmpdir(), "rookery-launch-"))
afterAll(() => rmSync(top, { recursive: true }))

const bin = fileURLToPath(new URL("../../node_modules/.bin", import.meta.url))
const npmCopy = realpathSync(join(bin, "node"))
const program = join(top, "program.ts")
writeFileSync(program, "const own: string = process.env.OWN ?? 'npm'; console.log(own, process.execArgv.join(' '))")

/** Makes a folder with a `node` that runs the shell commands `first`, and then a real Node. */
const nodeIn = (name, first = "") => {
  mkdirSync(join(top, name))
  writeFileSync(join(top, name, "node"), `#!/bin/sh\n${first}\nOWN=${name} exec "${npmCopy}" "$@"\n`, { mode: 0o755 })
  return join(top, name)
}

const versionIs = (version) => `[ "$1" = --version ] && echo ${version} && exit`
const current = nodeIn("current")
const old = nodeIn("old", versionIs("v22.3.0"))

/** Launches as npm does: with npm's copy first in PATH. */
const launch = (folder, ROOKERY_NODE = "") => {
  const code = `import { launch } from "${
    new URL("../launch.mjs", import.meta.url).href
  }"; launch(process.argv[1], [], {})`
  const env = { PATH: bin + delimiter + folder, ROOKERY_NODE }
  const { stderr, stdout } = spawnSync(npmCopy, ["--input-type=module", "-e", code, program], { env, encoding: "utf8" })
  return stdout + stderr
}

it("the user's own Node runs if it is suitable, and npm's copy otherwise", () => {
  assert.match(launch(current), /^current --max-semi-space-size/)
  assert.match(launch(old), /^npm --max-semi-space-size/)
  assert.match(launch(nodeIn("plain", '[ "$1" = --print ] && echo false && exit')), /^npm /)
  assert.match(launch(top), /^npm /)
})

it("a later Node runs without the flags that it no longer knows", () => {
  const flag = "--no-memory-reducer-favors-memory"
  const refuse = `case "$*" in *${flag}*) echo "node: bad option: ${flag}" >&2; exit 9;; esac`
  const output = launch(nodeIn("later", `${versionIs("v30.0.0")}\n${refuse}`))
  assert.match(output, /^later --max-semi-space-size/)
  assert.notInclude(output, flag)
})

it("ROOKERY_NODE chooses, and is refused if that Node does not fit", () => {
  assert.match(launch(current, "npm"), /^npm /)
  assert.match(launch(old, join(current, "node")), /^current /)
  assert.include(
    launch(current, join(old, "node")),
    `ROOKERY_NODE cannot be used: ${old}/node is v22.3.0, which is older`
  )
  assert.include(launch(current, join(top, "none")), "is no Node that runs here")
})

it("a program ends with a killed launcher that could not replace itself, as under Node 20", async () => {
  const lasting = fileURLToPath(new URL("lastingProgram.ts", import.meta.url))
  const code = `import { launch } from "${new URL("../launch.mjs", import.meta.url).href}"
    process.execve = undefined
    launch(process.argv[1], [], {})`
  const launcher = spawn(npmCopy, ["--input-type=module", "-e", code, lasting], {
    stdio: ["ignore", "pipe", "inherit"]
  })
  await once(launcher.stdout, "data")
  launcher.kill("SIGKILL")
  // The program has inherited the pipe, which closes when it ends.
  assert.deepStrictEqual((await launcher.stdout.toArray()).map(String), ["stopped\n"])
}, 60_000)
