/** Installs small packages into a folder, and records the programs instead of running them. */
import { assert, expect } from "@effect/vitest"
import { install } from "@rookery/cluster/install/Install"
import * as fs from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"

const deploy = join(import.meta.dirname, "../../deploy")
export const ENV = "/etc/rookery/rookery.env"
export const CADDYFILE = "/etc/caddy/Caddyfile"
export const UNITS = "/etc/systemd/system"
export const UNIT = `${UNITS}/rookery-single.service`
export const OPTIONS = `${UNIT}.d/install.conf`
export const LINK = "https://club.example/setup?key=abc"
export const domain = "club.example"
export const forFronts = ["systemctl", "curl", "caddy", "redis-server", "nats-server"]

export const put = (path, text, mode = 0o644) => {
  fs.mkdirSync(dirname(path), { recursive: true })
  fs.writeFileSync(path, text, { mode })
}

export const setUp = ({ onTestFinished }, programs = ["systemctl", "curl", "caddy"]) => {
  const top = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "rookery-install-")))
  onTestFinished(() => fs.rmSync(top, { recursive: true }))
  const root = join(top, "root")
  const at = (path) => join(root, path)
  const read = (path) => fs.readFileSync(at(path), "utf8")
  fs.mkdirSync(at("/run/systemd/system"), { recursive: true })
  for (const name of programs) put(at(`/usr/bin/${name}`), "", 0o755)

  /** As npm leaves it with the umask 077, beside a package that it does not need. */
  const release = (minor, change = (_deploy) => {}) => {
    const modules = join(top, `home-${minor}/node_modules`)
    const folder = join(modules, "rookery")
    const description = `0.${minor}.0 (build abc, schema 0${100 + minor}_some)`
    const manifest = (name, more) => put(join(modules, name, "package.json"), JSON.stringify(more), 0o600)
    manifest("rookery", { dependencies: { sharp: "1" }, optionalDependencies: { "for-another-platform": "1" } })
    manifest("sharp", { dependencies: { "@img/colour": "1" } })
    manifest("@img/colour", {})
    manifest("unrelated", {})
    put(join(folder, "dist/main.js"), description)
    for (const name of ["systemd", "Caddyfile", "rookery"]) {
      fs.cpSync(join(deploy, name), join(folder, "cluster/deploy", name), { recursive: true })
    }
    change(join(folder, "cluster/deploy"))
    return { folder, version: `0.${minor}.0`, description }
  }

  const ran = []
  const answers = {
    "systemctl --version": "systemd 257 (257.8-1)",
    "journalctl": `Open this link:\n\n  ${LINK}\n\nMetrics, for operators: …`
  }
  const run = async (program, ...args) => {
    const line = [program, ...args].join(" ")
    if (program.startsWith(root)) return fs.readFileSync(join(program, "../../../dist/main.js"), "utf8")
    ran.push(line)
    const answer = Object.entries(answers).find(([start]) => line.startsWith(start))?.[1] ?? ""
    const result = Array.isArray(answer) ? answer.shift() ?? "" : answer
    if (result instanceof Error) throw result
    return result
  }
  const first = release(6)
  const said = []
  const go = async (options = {}, source = first) => {
    said.length = ran.length = 0
    await install({ root, isRunning: true, run }, source, options, (line) => said.push(line))
    return said.join("\n")
  }
  const snapshot = () =>
    fs.globSync("**", { cwd: root, withFileTypes: true }).filter((entry) => !entry.isDirectory())
      .map((entry) => join(entry.parentPath, entry.name)).sort()
      .map((path) => `${path} ${fs.lstatSync(path).ino} ${fs.lstatSync(path).mtimeMs}`)
  const refuses = async (options, message, source = first) => {
    const before = snapshot()
    await expect(go(options, source)).rejects.toThrow(message)
    assert.deepStrictEqual(snapshot(), before)
    assert.deepStrictEqual(ran.filter((line) => line !== "systemctl --version"), [])
  }
  return { answers, at, first, go, ran, read, refuses, release, said, snapshot }
}
