/** What earlier runs of `rookery install` wrote. It tells their work from a person's changes. */
import { Option, Schema } from "effect"
import { AdminError } from "../admin/AdminError.ts"
import * as Machine from "./Machine.ts"

export const PATH = "/etc/rookery/installed.json"

const Ledger = Schema.Struct({
  /** The SHA-256 of each file, by its path. */
  files: Schema.Record(Schema.String, Schema.String),
  /** The settings that were added or found. One that is missing now was removed on purpose. */
  settings: Schema.Array(Schema.String),
  /** The package from before an upgrade, until the new one has started. */
  previous: Schema.optional(Schema.String)
})
export type Ledger = typeof Ledger.Type

export const read = async (machine: Machine.Machine): Promise<Ledger> => {
  const text = await Machine.read(machine, PATH)
  if (text === undefined) return { files: {}, settings: [] }
  return Option.getOrThrowWith(
    Schema.decodeOption(Schema.fromJsonString(Ledger))(text),
    () => new AdminError({ message: `${PATH} is damaged: delete it. Files that differ then count as changed by you` })
  )
}

export const write = (machine: Machine.Machine, ledger: Ledger): Promise<void> =>
  Machine.write(machine, PATH, `${JSON.stringify(ledger, undefined, 2)}\n`)
