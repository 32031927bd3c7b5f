/**
 * Boots Debian with a real systemd in a container, which has only a loopback network. It needs root, `mmdebstrap`,
 * `systemd-nspawn`, and a host with hybrid cgroups.
 */
import { assert } from "@effect/vitest"
import { findBinary } from "@rookery/cluster/servers/Binaries"
import { DOWNLOADS } from "@rookery/cluster/servers/Downloads"
import { Effect, Schedule } from "effect"
import { execFileSync } from "node:child_process"
import * as fs from "node:fs"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"

const BASE = join(DOWNLOADS, "root-trixie")
const PACKAGES = "systemd,systemd-sysv,procps,dbus,curl,ca-certificates,caddy"
const CGROUPS = ["systemd", "unified"].map((hierarchy) => `/sys/fs/cgroup/${hierarchy}/trial`)

export const run = Effect.fnUntraced(function*(command, ...args) {
  const ended = yield* (yield* Program.startCommand(command, args, {})).ended
  assert.strictEqual(ended.code, 0, ended.output)
  return ended.stdout
}, Effect.scoped)

/** With those that the container has made within it. */
const removeCgroup = (folder) => {
  for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) removeCgroup(join(folder, entry.name))
  }
  fs.rmdirSync(folder)
}

/** Says why this machine cannot do it. Undefined if it can. */
export const refusal = () => {
  if (process.getuid?.() !== 0) return "a container needs root"
  if (["apt-get", "mmdebstrap", "systemd-nspawn", "unshare"].some((name) => findBinary(name) === undefined)) {
    return 'a container needs "apt-get install mmdebstrap systemd-container"'
  }
  try {
    for (const folder of CGROUPS) {
      if (!fs.existsSync(join(folder, "../cgroup.procs"))) return "a container needs hybrid cgroups"
      fs.mkdirSync(folder)
      fs.rmdirSync(folder)
    }
    execFileSync(findBinary("unshare"), ["--mount", "--net", "--pid", "--fork", "true"], { stdio: "pipe" })
    return undefined
  } catch (error) {
    return `this machine refuses a container: ${error.message}`
  }
}

/** From the source that apt already uses. It is kept for later runs. */
const makeBase = Effect.gen(function*() {
  if (fs.existsSync(BASE)) return
  yield* run("apt-get", "update")
  const [mirror] = (yield* run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian")).split("\n")
  const draft = `${BASE}.new`
  yield* run("rm", "-rf", "--one-file-system", draft)
  fs.mkdirSync(DOWNLOADS, { recursive: true })
  yield* run("mmdebstrap", "--variant=apt", `--include=${PACKAGES}`, "trixie", draft, mirror)
  fs.renameSync(draft, BASE)
})

/** A machine with the guide's packages. `shared` is its /root/shared, read-only. */
export const makeRoot = Effect.fnUntraced(function*(root, shared) {
  yield* makeBase
  yield* run("cp", "-a", BASE, root)
  const at = (path) => join(root, path)
  fs.writeFileSync(at("/etc/hosts"), "127.0.0.1 localhost trial\n")
  fs.writeFileSync(at("/etc/resolv.conf"), "")
  const nspawn = [
    ...["-D", root, "-M", "trial", "--boot", "--private-network", "--register=no", "--keep-unit", "--link-journal=no"],
    ...["--resolv-conf=off", "--timezone=off", "--console=read-only", `--bind-ro=${shared}:/root/shared`]
  ]
  const enterCgroups = `for one in ${CGROUPS.join(" ")}; do echo $$ > $one/cgroup.procs; done; exec "$@"`

  /** Runs until the scope closes. Returns a function that types commands as root, and checks their exit code. */
  const boot = Effect.gen(function*() {
    for (const folder of CGROUPS) {
      yield* Effect.acquireRelease(
        Effect.sync(() => fs.mkdirSync(folder)),
        () =>
          Effect.orDie(
            Effect.retry(Effect.try(() => removeCgroup(folder)), { schedule: Schedule.spaced(200), times: 50 })
          )
      )
    }
    const container = yield* Program.startCommand("sh", ["-ec", enterCgroups, "sh", "systemd-nspawn", ...nspawn], {
      SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: "1"
    })
    // It then shuts the machine down in order.
    yield* Effect.addFinalizer(() => Effect.andThen(Effect.sync(() => container.kill("SIGTERM")), container.ended))
    yield* container.says(/Reached target/, 600_000)
    const init = (yield* run("pgrep", "-P", `${container.pid}`, "-x", "systemd")).trim()
    const environment = ["PATH=/usr/local/bin:/usr/sbin:/usr/bin", "HOME=/root"]
    const type = Effect.fnUntraced(function*(commands, code = 0) {
      const args = ["-t", init, "-a", "-r", "-w", "env", "-i", ...environment, "sh", "-ec", `cd; ${commands}`]
      const ended = yield* (yield* Program.startCommand("nsenter", args, {})).ended
      assert.strictEqual(ended.code, code, `${commands}\n${ended.output}`)
      return ended.output
    }, Effect.scoped)
    yield* type("timeout 600 sh -c 'until systemctl is-active multi-user.target; do sleep 1; done'")
    return type
  })
  return { at, boot }
})
