/** Finds settings that would stop the server, or that would have no effect. */
import { similarKey } from "@rookery/config/JsonFile"
import { checkEach } from "@rookery/config/Load"
import { settings as known } from "@rookery/config/Settings"
import { readdir } from "node:fs/promises"
import { differing } from "./CommandSettings.ts"
import * as Machine from "./Machine.ts"
import { PATH, type Settings } from "./SettingsFile.ts"
import { UNIT, UNITS } from "./SystemFiles.ts"

const names = Object.values(known).map(({ name }) => name)

/** A restart with one of these would take the running server down. */
export const problemsOf = async (settings: Settings): Promise<ReadonlyArray<string>> =>
  (await checkEach(settings)).map(({ allowed, name, value }) =>
    `${name} in ${PATH} is ${JSON.stringify(value)}; allowed is ${allowed}`
  )

const inDropIns = async (machine: Machine.Machine): Promise<ReadonlyArray<string>> => {
  const folder = `${UNITS}/${UNIT}.d`
  const files = await Machine.unlessMissing(readdir(Machine.locate(machine, folder))) ?? []
  const warnings: Array<string> = []
  for (const path of files.filter((name) => name.endsWith(".conf")).map((name) => `${folder}/${name}`)) {
    if (!/^Environment(File)?=/m.test(await Machine.read(machine, path) ?? "")) continue
    warnings.push(
      `Warning: commands, such as backup and restore, do not get the settings in ${path}. Move them to ${PATH}.`
    )
  }
  return warnings
}

/** Both may be meant, as in a title. The value is not shown, since it may be a secret. */
const inValue = (name: string, value = ""): ReadonlyArray<string> => [
  .../\s#/.test(value)
    ? [`Warning: a comment after ${name} in ${PATH} is part of its value. Give it a line of its own.`]
    : [],
  .../^[“”„‘’«]/.test(value) ? [`Warning: the curly quotes around ${name} in ${PATH} are part of its value.`] : []
]

export const warningsOn = async (machine: Machine.Machine, settings: Settings, shell: Settings) => {
  const ofShell = differing(shell, settings).filter((name) => names.includes(name))
  return [
    ...Object.keys(settings).flatMap((name) => {
      const meant = similarKey(name, names) ?? name
      return meant === name ? [] : [`Warning: ${name} in ${PATH} is no setting. Did you mean ${meant}?`]
    }),
    ...Object.entries(settings).flatMap(([name, value]) => inValue(name, value)),
    ...ofShell.length === 0
      ? []
      : [`Warning: ${ofShell.join(", ")} of this shell had no effect. Settings go into ${PATH}.`],
    ...await inDropIns(machine)
  ]
}
