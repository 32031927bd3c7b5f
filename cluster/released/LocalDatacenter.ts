/** `LocalDatacenter` for programs that were written against a release. */
import type { Datacenter } from "@rookery/config/internal/Topology"
import * as Live from "../src/local/LocalDatacenter.ts"

export * from "../src/local/LocalDatacenter.ts"

/** The form up to 0.3. */
interface Named extends Omit<Live.SharedParts, "entries"> {
  readonly names: ReadonlyArray<string>
  readonly machines: ReadonlyMap<string, Datacenter["machines"]>
}

/** @public */
export type SharedParts = Live.SharedParts | Named

const withEntries = (shared: SharedParts): Live.SharedParts =>
  "entries" in shared
    ? shared
    : { ...shared, entries: shared.names.map((name) => ({ name, machines: shared.machines.get(name)! })) }

type Rest = Parameters<typeof Live.make> extends [unknown, ...infer More] ? More : never

/** @public */
export const make = (shared: SharedParts, ...rest: Rest) => Live.make(withEntries(shared), ...rest)
