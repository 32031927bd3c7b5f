/**
 * Chooses the settings of a command under systemd. They are the server's, and not those of root's shell, which may be
 * meant for other programs. None is left out without a word.
 */
import { settings } from "@rookery/config/Settings"
import { resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import type { Settings } from "./EnvironmentFile.ts"
import { dataDirOf, HOME, PATH } from "./SettingsFile.ts"

/** With those of Node and of the launcher that the manual names. */
const names = [...Object.values(settings).map(({ name }) => name), "NODE_EXTRA_CA_CERTS", "ROOKERY_NODE", "TMPDIR"]

/** They lead to the data of the server, so they do not apply to another data folder. */
const placesOfServer = ([
  "databaseUrl",
  "databaseReplicaUrls",
  "redisUrl",
  "natsUrl",
  "mediaStore",
  "mediaFolder",
  "mediaBaseUrl",
  "backupTo",
  "topology",
  "datacenter",
  "linkCredentials",
  "linkNatsConfig"
] as const).map((key) => settings[key].name)

/** Other commands only warn of a `DATABASE_URL` in the shell, since scripts may have one for another program. */
const isRestore = ([first, second]: ReadonlyArray<string>): boolean =>
  first === "restore" || first === "bring-back" || (first === "site" && second === "restore")

/** The names of the settings to which `shell` gives another value than `server` has. */
export const differing = (shell: Settings, server: Settings): ReadonlyArray<string> =>
  names.filter((name) => shell[name] && shell[name] !== (name === "DATA_DIR" ? dataDirOf(server) : server[name]))

const isAssignment = (argument: string): boolean => /^[A-Z][A-Z\d_]{0,100}=/.test(argument)

/** Returns the value of `start --data-dir`, which chooses another server just as `DATA_DIR` does. */
const dataDirFlag = (args: ReadonlyArray<string>): string | undefined => {
  const at = args.findIndex((one) => one === "--data-dir" || one.startsWith("--data-dir="))
  return at === -1 ? undefined : args[at]!.slice("--data-dir=".length) || args[at + 1]
}

/** `all` are the arguments. As with sudo, the first ones may be settings. `notes` are for standard error. */
export const choose = (all: ReadonlyArray<string>, shell: Settings, server: Settings) => {
  const first = all.findIndex((argument) => !isAssignment(argument))
  const assignments = first === -1 ? all : all.slice(0, first)
  const args = all.slice(assignments.length)
  const given: Settings = Object.fromEntries(
    assignments.map((one) => [one.slice(0, one.indexOf("=")), one.slice(one.indexOf("=") + 1)])
  )
  const unknown = Object.keys(given).find((name) => !names.includes(name))
  if (unknown !== undefined) throw new AdminError({ message: `${unknown} is no setting: "rookery config" lists them` })

  const dataDir = resolve(HOME, dataDirFlag(args) || given["DATA_DIR"] || shell["DATA_DIR"] || dataDirOf(server))
  const isOther = dataDir !== dataDirOf(server)
  const leftOut = isOther ? placesOfServer.filter((name) => server[name] && !(name in given)) : []
  const kept = Object.entries(server).filter(([name]) => /^\w{1,200}$/.test(name) && !leftOut.includes(name))
  const chosen: Settings = { ...Object.fromEntries(kept), ...given, DATA_DIR: dataDir }

  const ignored = differing(shell, chosen).filter((name) => name !== "DATA_DIR" && !(name in given))
  const example = (name: string) => `"rookery ${name}=… ${args[0] ?? ""} …"`
  if (ignored.includes("DATABASE_URL") && isRestore(args)) {
    throw new AdminError({
      message: `this shell has another DATABASE_URL than ${PATH}, so it is unclear which database you mean. ` +
        `Unset it for the server's, or use it with ${example("DATABASE_URL")}`
    })
  }
  const notes = [
    isOther &&
    `this uses DATA_DIR=${dataDir} instead of the server's ${dataDirOf(server)}${
      leftOut.length === 0 ? "" : `, and so not its ${leftOut.join(", ")}`
    }`,
    ignored.length > 0 && `warning: commands have the settings of ${PATH}, and ignore ${ignored.join(", ")} of this ` +
      `shell. To use one, write ${example(ignored[0]!)}`
  ].filter((note) => note !== false)
  return { args, notes, settings: chosen }
}
