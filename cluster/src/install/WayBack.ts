/** Leads from an upgrade back to the version before it. */
import { existsSync } from "node:fs"
import { AdminError } from "../admin/AdminError.ts"
import { quote } from "../programs/CommandLine.ts"
import { hostOfFront } from "../programs/ServerDefaults.ts"
import * as SavedRows from "../upgrade/SavedRows.ts"
import * as Commands from "./Commands.ts"
import * as Machine from "./Machine.ts"
import * as Releases from "./Releases.ts"
import * as Services from "./Services.ts"
import { dataDirOf, type Settings } from "./SettingsFile.ts"
import { CADDYFILE, UNIT } from "./SystemFiles.ts"

/** The command `rookery` of 0.6 and earlier needs dbus. */
const lacksBus = async (machine: Machine.Machine, { folder }: Releases.Release): Promise<boolean> =>
  !existsSync(Machine.locate(machine, "/run/dbus/system_bus_socket")) &&
  (await Machine.read(machine, `${folder}/cluster/deploy/systemd/rookery`) ?? "").includes("exec systemd-run")

/** The fronts of 0.10 and earlier have no addresses of their own, so Caddy would reach none of them. */
const lacksFrontHosts = async (machine: Machine.Machine, { folder }: Releases.Release): Promise<boolean> => {
  const namesHosts = async (path: string) => (await Machine.read(machine, path) ?? "").includes(`${hostOfFront(1)}:`)
  return await namesHosts(CADDYFILE) && !await namesHosts(`${folder}/cluster/deploy/Caddyfile`)
}

const toSharedHost = String.raw`sed -i -E 's/(127\.0\.1\.[0-9]+(:[0-9]+) )+/127.0.0.1\2 /' ${CADDYFILE}`

/** The commands that go back to `previous` from a database with `schema`. `savedRows` is what the server has printed. */
export const commands = async (
  machine: Machine.Machine,
  previous: Releases.Release,
  { savedRows, schema, settings }: { savedRows?: string | undefined; schema: string; settings: Settings }
): Promise<string> => {
  const usual = SavedRows.fileOf(dataDirOf(settings), previous.schema)
  const file = existsSync(Machine.locate(machine, usual)) ? quote(usual) : savedRows
  const isMigrated = schema > previous.schema
  const identity = settings["BACKUP_PUBLIC_KEY"] ? " --identity KEY" : ""
  const restoring = [
    ...await lacksBus(machine, previous) ? ["  apt-get install -y dbus && systemctl start dbus"] : [],
    `  rookery ${SavedRows.restoreArguments(previous.schema, file ?? `FILE${identity}`)}`
  ]
  return [
    `To go back to the previous version${isMigrated ? ", and lose what was written since the upgrade" : ""}:\n`,
    `  systemctl stop ${UNIT}`,
    `  ln -sfn ${previous.folder} ${Releases.CURRENT}`,
    ...isMigrated ? restoring : [],
    `  systemctl start ${UNIT}`,
    ...await lacksFrontHosts(machine, previous) ? [`  ${toSharedHost} && systemctl reload caddy`] : [],
    ...isMigrated && file === undefined
      ? [
        '\nThe rows from before the upgrade are not saved. FILE is a backup from before it: see "rookery backups list".'
      ]
      : []
  ].join("\n")
}

export interface Upgrade {
  readonly previous: Releases.Release
  readonly wanted: Releases.Release
  readonly settings: Settings
  /** Puts back the files that this run has written. */
  readonly undoFiles: () => Promise<void>
}

/** Ends the restarts of a new version that does not start, and goes back if the database allows it. Always throws. */
export const afterFailure = async (
  machine: Machine.Machine,
  { previous, settings, undoFiles, wanted }: Upgrade,
  { message }: Error,
  say: (line: string) => void
): Promise<never> => {
  const failure = (outcome: string) => new AdminError({ message: `${message.trimEnd()}\n\n${outcome}` })
  await machine.run("systemctl", "stop", UNIT)
  // If the database cannot be asked, it does no harm to try: the previous version refuses a newer schema.
  const { schema = "" } = await Commands.askDatabase(machine, wanted.folder).catch(() => ({ schema: undefined }))
  if (schema > previous.schema) {
    throw failure(
      `The upgrade has failed after it had migrated the database to ${schema}, and the server is stopped. Correct the ` +
        `cause, and run "rookery install" again. ${await commands(machine, previous, { schema, settings })}`
    )
  }
  say(`go back to ${previous.folder}`)
  await undoFiles()
  await Releases.switchTo(machine, previous.folder)
  await machine.run("systemctl", "daemon-reload")
  const second = await Services.restart(machine).then(() => undefined, (error: Error) => error.message)
  await machine.run("systemctl", "reload-or-restart", "caddy.service")
  if (second === undefined) {
    throw failure("The upgrade has failed. The previous version runs again, and no data is lost.")
  }
  throw failure(
    `The upgrade has failed, and the previous version is back. But with it too, ${second.trimEnd()}\n\n` +
      "systemd keeps trying, so the server starts once the cause is corrected. If that is a newer schema: " +
      await commands(machine, previous, { schema: wanted.schema, settings })
  )
}
