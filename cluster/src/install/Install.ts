/**
 * `rookery install`: makes a machine with systemd a server, or upgrades it. It plans all steps before it changes anything,
 * and each compares what is with what should be. So running it again completes a run that was interrupted.
 */
import { AdminError } from "../admin/AdminError.ts"
import * as Ledger from "./Ledger.ts"
import * as Machine from "./Machine.ts"
import * as Releases from "./Releases.ts"
import * as Requirements from "./Requirements.ts"
import * as Services from "./Services.ts"
import * as SettingsFile from "./SettingsFile.ts"
import * as SystemFiles from "./SystemFiles.ts"

const { CADDYFILE, UNIT } = SystemFiles

/** What is undefined stays as it is installed. */
export interface Options {
  readonly domain?: string | undefined
  /** 0 for one process. */
  readonly fronts?: number | undefined
  readonly isDryRun?: boolean
}

const makePlan = async (machine: Machine.Machine, source: Releases.Package, options: Options) => {
  const ledger = await Ledger.read(machine)
  const { domain, names, settings, steps } = await SettingsFile.plan(machine, ledger, options.domain)
  const choices = { domain, settings, fronts: options.fronts ?? await SystemFiles.installedFronts(machine) }
  const release = await Releases.plan(machine, source)
  const files = await SystemFiles.plan(
    machine,
    ledger,
    { source: source.folder, installed: release.installed },
    choices
  )
  const noted = { files: files.hashes, settings: names }
  const noting: ReadonlyArray<Machine.Step> = JSON.stringify(noted) === JSON.stringify(ledger)
    ? []
    : [{ text: `write ${Ledger.PATH}`, apply: () => Ledger.write(machine, noted) }]
  const inRoot = machine.isRunning ? [] : [`--root=${machine.root}`]
  const run = (program: string, ...args: ReadonlyArray<string>) => Machine.command(machine, program, ...inRoot, ...args)
  return {
    ...choices,
    previous: release.previous,
    toMerge: files.toMerge,
    problems: await Requirements.problemsOf(machine, choices),
    beforeStart: [
      ...release.copying,
      ...steps,
      ...files.steps,
      ...noting,
      run("systemd-sysusers", "rookery.conf"),
      run("systemd-tmpfiles", "--create", "rookery.conf"),
      ...release.switching,
      run("systemctl", "enable", UNIT, "caddy.service"),
      ...machine.isRunning
        ? [run("systemctl", "daemon-reload"), run("systemctl", "reload-or-restart", "caddy.service")]
        : []
    ],
    afterStart: release.cleanUp
  }
}

type Plan = Awaited<ReturnType<typeof makePlan>>

const wayBack = (previous: string, started: Services.Started | undefined): string =>
  started?.notSaved ?? [
    `To go back to the previous version${started?.savedRows ? ", and lose what is written from now on" : ""}:\n`,
    `  systemctl stop ${UNIT}`,
    `  ln -sfn ${previous} ${Releases.CURRENT}`,
    ...started?.savedRows ? [`  rookery restore --replace ${started.savedRows}`] : [],
    `  systemctl start ${UNIT}`
  ].join("\n")

const adviceOn = ({ previous, settings, toMerge }: Plan, started: Services.Started | undefined): Array<string> => [
  ...toMerge.map((path) => `Merge ${path}.new into ${path}, delete it, and run "rookery install" again.`),
  ...SystemFiles.otherFolders(settings).map((folder) =>
    `The user rookery must be able to write to ${folder}, which cannot be in /home, /root or /tmp.`
  ),
  ...previous === undefined || started === undefined ? [] : [wayBack(previous, started)],
  `Keep a copy of ${SettingsFile.PATH} on another machine: it has the encryption key, which no backup has.`,
  !settings["BACKUP_TO"]
    ? `This server makes no backups: set BACKUP_TO in ${SettingsFile.PATH}.`
    : settings["BACKUP_TO"].startsWith("/")
    ? `Backups go to ${settings["BACKUP_TO"]} every night. Copy them to another machine too, apart from the key.`
    : "Backups go to BACKUP_TO every night. Keep the key apart from them.",
  "The firewall is as it was. The internet must reach the ports 80 and 443.",
  ...started?.setupLink === undefined
    ? []
    : [`Open this link to become the server's owner. It works once, within 24 hours:\n\n  ${started.setupLink}`]
]

export const install = async (
  machine: Machine.Machine,
  source: Releases.Package,
  options: Options,
  say: (line: string) => void
): Promise<void> => {
  const plan = await makePlan(machine, source, options)
  let started: Services.Started | undefined
  let httpsProblem: string | undefined
  const starting: ReadonlyArray<Machine.Step> = [
    { text: `run systemctl restart ${UNIT}`, apply: async () => started = await Services.restart(machine) },
    {
      text: `wait for https://${plan.domain}`,
      apply: async () => httpsProblem = await Services.checkHttps(machine, plan.domain)
    }
  ]
  const steps = [...plan.beforeStart, ...machine.isRunning ? starting : [], ...plan.afterStart]
  if (options.isDryRun === true) say(["Without --dry-run, this would:", ...steps.map(({ text }) => text)].join("\n  "))
  if (plan.problems.length > 0) {
    throw new AdminError({ message: ["nothing was changed:", ...plan.problems].join("\n  ") })
  }
  if (options.isDryRun === true) return

  for (const { apply, text } of steps) {
    say(text)
    await apply?.()
  }
  const result = machine.isRunning
    ? `runs for https://${plan.domain}`
    : `is installed in ${machine.root}, and not started`
  say(["", `Rookery ${source.version} ${result}.`, ...adviceOn(plan, started)].join("\n\n").slice(1))
  if (httpsProblem === undefined) return
  throw new AdminError({
    message:
      `https://${plan.domain} does not answer yet (${httpsProblem}). The domain must point to this machine, and ` +
      `${CADDYFILE} must have it. Caddy keeps trying to get a certificate: see "journalctl -u caddy"`
  })
}
