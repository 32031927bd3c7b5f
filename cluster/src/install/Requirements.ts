/** What a machine needs before `rookery install` changes anything. */
import { existsSync } from "node:fs"
import { readdir } from "node:fs/promises"
import * as Machine from "./Machine.ts"
import { type Choices, UNITS } from "./SystemFiles.ts"

/** The units and the installer are not written for earlier ones. */
const OLDEST_SYSTEMD = 254

const missingPackages = (machine: Machine.Machine, { fronts, settings }: Choices): ReadonlyArray<string> => {
  const programs = [
    "systemctl",
    "curl",
    "caddy",
    ...fronts > 0 && !settings["REDIS_URL"] ? ["redis-server"] : [],
    ...fronts > 0 && !settings["NATS_URL"] ? ["nats-server"] : []
  ]
  return programs.filter((name) => !Machine.hasProgram(machine, name))
    .map((name) => name === "systemctl" ? "systemd" : name)
}

const problemOfSystemd = async (machine: Machine.Machine): Promise<string | undefined> => {
  if (!existsSync(Machine.locate(machine, "/run/systemd/system"))) {
    return "systemd does not run this machine: docs/operations/install.md has other ways"
  }
  const version = Number.parseInt((await machine.run("systemctl", "--version")).split(" ")[1] ?? "")
  return version < OLDEST_SYSTEMD
    ? `systemd is version ${version}, and must be ${OLDEST_SYSTEMD} or newer, as in Debian 13`
    : undefined
}

/** Returns all that stands in the way, each with what to do. */
export const problemsOf = async (machine: Machine.Machine, choices: Choices): Promise<ReadonlyArray<string>> => {
  const missing = missingPackages(machine, choices).join(" ")
  const enabled = await Machine.unlessMissing(readdir(Machine.locate(machine, `${UNITS}/multi-user.target.wants`)))
  const member = enabled?.find((name) => name.startsWith("rookery-") && name.includes("@"))
  return [
    missing === "" ? undefined : `packages are missing: run "apt-get install --no-install-recommends ${missing}"`,
    machine.isRunning ? await problemOfSystemd(machine) : undefined,
    member && `this machine runs ${member} of a cluster: upgrade it as docs/operations/upgrade.md says`
  ].filter((problem) => problem !== undefined)
}
