/**
 * `rookery install`: makes a machine with systemd a server, or upgrades it. It plans all steps before it changes anything,
 * and each compares what is with what should be. So running it again completes a run that was interrupted.
 */
import { AdminError } from "../admin/AdminError.ts"
import * as Folders from "./Folders.ts"
import * as Ledger from "./Ledger.ts"
import * as Machine from "./Machine.ts"
import * as Recovery from "./Recovery.ts"
import * as Releases from "./Releases.ts"
import * as Requirements from "./Requirements.ts"
import * as Services from "./Services.ts"
import * as SettingsChecks from "./SettingsChecks.ts"
import * as SettingsFile from "./SettingsFile.ts"
import * as SystemFiles from "./SystemFiles.ts"
import * as WayBack from "./WayBack.ts"

const { CADDYFILE, UNIT } = SystemFiles

/** What is undefined stays as it is installed. */
export interface Options {
  readonly domain?: string | undefined
  /** 0 for one process. */
  readonly fronts?: number | undefined
  readonly isDryRun?: boolean
  readonly restore?: Recovery.Options | undefined
  /** The environment of the operator's shell. It has no effect, and that is said. */
  readonly shell?: SettingsFile.Settings
}

type ReleasePlan = Awaited<ReturnType<typeof Releases.plan>>

/** An earlier version would refuse the database, and leave the server down. */
const refuseOlder = async (machine: Machine.Machine, release: ReleasePlan, settings: SettingsFile.Settings) => {
  const { copying, replaced, wanted } = release
  if (replaced === undefined || replaced.schema <= wanted.schema) return
  const advice = copying.length === 0
    ? await WayBack.commands(machine, wanted, { schema: replaced.schema, settings })
    : 'See "Roll back" in docs/operations/upgrade.md'
  throw new AdminError({ message: `this package is older than the installed ${replaced.description}. ${advice}` })
}

const planRelease = async (machine: Machine.Machine, source: Releases.Package, { previous }: Ledger.Ledger) => {
  // The operator may have corrected the cause, and started the new version without this command.
  const hasStarted = previous === undefined || !machine.isRunning || await Services.runsOtherThan(machine, previous)
  return await Releases.plan(machine, source, hasStarted ? undefined : previous)
}

const makePlan = async (machine: Machine.Machine, source: Releases.Package, options: Options) => {
  const { restore, shell = {} } = options
  const ledger = await Ledger.read(machine)
  const release = await planRelease(machine, source, ledger)
  const { installed, previous, wanted } = release
  const mayBeNew = installed === undefined && restore === undefined
  const { domain, found, names, settings, steps } = await SettingsFile.plan(machine, ledger, options.domain, mayBeNew)
  await refuseOlder(machine, release, settings)
  const dropIn = await SystemFiles.readOptions(machine)
  const choices = { domain, settings, fronts: options.fronts ?? SystemFiles.frontsIn(dropIn) }
  const files = await SystemFiles.plan(machine, ledger, { source: source.folder, installed }, choices)
  const recovery = restore &&
    await Recovery.plan(machine, restore, {
      isInstalled: installed !== undefined,
      release: wanted.folder,
      settings: found,
      installFlags: { domain: options.domain, fronts: options.fronts }
    })

  const noted = { files: files.hashes, settings: names }
  const whileStarting = { ...noted, previous: machine.isRunning ? previous?.folder : undefined }
  const noting = (before: Ledger.Ledger, after: Ledger.Ledger): ReadonlyArray<Machine.Step> =>
    JSON.stringify(before) === JSON.stringify(after)
      ? []
      : [{ text: `write ${Ledger.PATH}`, apply: () => Ledger.write(machine, after) }]
  const inRoot = machine.isRunning ? [] : [`--root=${machine.root}`]
  const run = (program: string, ...args: ReadonlyArray<string>) => Machine.command(machine, program, ...inRoot, ...args)
  return {
    ...choices,
    wanted,
    previous,
    undoFiles: await Machine.remember(machine, [...Object.keys(files.hashes), Ledger.PATH]),
    toMerge: files.toMerge,
    mayWantRecovery: mayBeNew && "PUBLIC_URL" in found,
    isRecovery: restore !== undefined,
    warnings: await SettingsChecks.warningsOn(machine, settings, shell),
    problems: [
      ...await Requirements.problemsOf(machine, choices),
      ...await SettingsChecks.problemsOf(settings),
      Folders.problemOf(machine, settings, restore !== undefined)
    ].filter((problem) => problem !== undefined),
    beforeStart: [
      ...release.copying,
      ...recovery?.checking ?? [],
      ...steps,
      ...files.steps,
      ...noting(ledger, whileStarting),
      run("systemd-sysusers", "rookery.conf"),
      run("systemd-tmpfiles", "--create", "rookery.conf"),
      ...await Folders.plan(machine, settings, dropIn),
      ...release.switching,
      ...recovery?.restoring ?? [],
      run("systemctl", "enable", UNIT, "caddy.service"),
      ...machine.isRunning
        ? [run("systemctl", "daemon-reload"), run("systemctl", "reload-or-restart", "caddy.service")]
        : []
    ],
    afterStart: [...noting(whileStarting, noted), ...release.cleanUp]
  }
}

type Plan = Awaited<ReturnType<typeof makePlan>>

const start = (machine: Machine.Machine, plan: Plan, say: (line: string) => void): Promise<Services.Started> =>
  Services.restart(machine).catch((error: Error) => {
    const { previous } = plan
    if (previous === undefined) throw error
    return WayBack.afterFailure(machine, { ...plan, previous }, error, say)
  })

const wayBack = async (machine: Machine.Machine, plan: Plan, started: Services.Started | undefined) => {
  const { previous, settings, wanted: { schema } } = plan
  return previous === undefined || started === undefined
    ? []
    : [await WayBack.commands(machine, previous, { savedRows: started.savedRows, schema, settings })]
}

const adviceOn = (
  { isRecovery, mayWantRecovery, settings, toMerge, warnings }: Plan,
  started: Services.Started | undefined
): Array<string> => [
  ...warnings,
  ...toMerge.map((path) => `Merge ${path}.new into ${path}, delete it, and run "rookery install" again.`),
  ...Folders.adviceOn(settings),
  ...isRecovery
    ? ["If the server that made the backup still runs, stop it: both would send mail, pushes and webhooks."]
    : [],
  `Keep a copy of ${SettingsFile.PATH} on another machine: it has the encryption key, which no backup has.`,
  !settings["BACKUP_TO"]
    ? `This server makes no backups: set BACKUP_TO in ${SettingsFile.PATH}.`
    : settings["BACKUP_TO"].startsWith("/")
    ? `Backups go to ${settings["BACKUP_TO"]} every night. Copy them to another machine too, apart from the key.`
    : "Backups go to BACKUP_TO every night. Keep the key apart from them.",
  "The firewall is as it was. The internet must reach the ports 80 and 443.",
  ...started?.setupLink !== undefined && mayWantRecovery
    ? ['This server is new. To recover one from its backups instead, run "rookery install --restore PLACE".']
    : [],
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
    { text: `run systemctl restart ${UNIT}`, apply: async () => started = await start(machine, plan, say) },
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
  if (options.isDryRun === true) return plan.warnings.forEach((warning) => say(warning))

  for (const { apply, text } of steps) {
    say(text)
    await apply?.()
  }
  const result = machine.isRunning
    ? `runs for https://${plan.domain}`
    : `is installed in ${machine.root}, and not started`
  say(
    ["", `Rookery ${source.version} ${result}.`, ...await wayBack(machine, plan, started), ...adviceOn(plan, started)]
      .join("\n\n").slice(1)
  )
  if (httpsProblem === undefined) return
  throw new AdminError({
    message:
      `https://${plan.domain} does not answer yet (${httpsProblem}). The domain must point to this machine, and ` +
      `${CADDYFILE} must have it. Caddy keeps trying to get a certificate: see "journalctl -u caddy"`
  })
}
