/** Starts the installed server, and reads what it says. */
import { setTimeout as delay } from "node:timers/promises"
import { AdminError } from "../admin/AdminError.ts"
import { type Machine, read } from "./Machine.ts"
import { UNIT } from "./SystemFiles.ts"

/** With `--fronts`, systemd waits only for the runner. The fronts get this many seconds more. */
const START_SECONDS = 300

export interface Started {
  /** Undefined if the server has an owner. */
  readonly setupLink: string | undefined
  /** The file with the rows from before a migration, if this start made one. */
  readonly savedRows: string | undefined
}

const journal = (machine: Machine, ...filter: ReadonlyArray<string>): Promise<string> =>
  machine.run("journalctl", "--no-pager", "--output=cat", ...filter)

const show = async (machine: Machine, property: string): Promise<string> =>
  (await machine.run("systemctl", "show", `--property=${property}`, "--value", UNIT)).trim()

/** Whether the server runs, and not from the package in `folder`. */
export const runsOtherThan = async (machine: Machine, folder: string): Promise<boolean> =>
  (await show(machine, "ActiveState")) === "active" &&
  (await read(machine, `/proc/${await show(machine, "MainPID")}/cmdline`))?.includes(`${folder}/`) === false

/** Reads only this start's lines, since the links of earlier ones may have ended. */
const awaitWelcome = async (machine: Machine): Promise<string> => {
  const id = await show(machine, "InvocationID")
  for (let second = 0; second < START_SECONDS; second++) {
    const said = await journal(machine, `_SYSTEMD_INVOCATION_ID=${id}`)
    if (said.includes("Metrics, for operators")) return said
    if ((await show(machine, "InvocationID")) !== id) throw new Error("it ended before it was ready")
    await delay(1_000)
  }
  throw new Error(`it was not ready within ${START_SECONDS} s`)
}

export const restart = async (machine: Machine): Promise<Started> => {
  const since = `--since=@${Math.floor(Date.now() / 1_000)}`
  const said = await machine.run("systemctl", "restart", UNIT).then(() => awaitWelcome(machine)).catch(
    async ({ message }: Error) => {
      const last = await journal(machine, `--unit=${UNIT}`, since, "--lines=30")
      throw new AdminError({ message: `the server did not start: ${message}\nThe end of its log:\n${last}` })
    }
  )
  return {
    setupLink: said.split(/\s/).find((word) => word.includes("/setup?key=")),
    savedRows: / restore --replace (\S{1,500})/.exec(said)?.[1]
  }
}

/**
 * Asks this machine's Caddy, since not every network lets a machine reach its own public address. The certificate shows
 * that the internet can. Waits about a minute for it, and returns the problem if there is one.
 */
export const checkHttps = (machine: Machine, domain: string): Promise<string | undefined> =>
  machine.run(
    "curl",
    "--fail",
    "--silent",
    "--show-error",
    "--noproxy",
    "*",
    "--max-time",
    "10",
    "--retry",
    "6",
    "--retry-all-errors",
    "--resolve",
    `${domain}:443:127.0.0.1`,
    `https://${domain}/ready`
  ).then(() => undefined, ({ message }: Error) => message.slice(Math.max(0, message.lastIndexOf("curl: "))))
