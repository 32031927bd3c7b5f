/** The server's rules, as a front has them in memory. Any feature reads them from the front's settings. */
import type { Rule } from "@rookery/domain/community/Rules"
import type { FrontSettings } from "../../Settings.ts"

type Settings = Pick<FrontSettings, "rules">

/** Returns the rules that apply, in their order. */
export const inForce = (settings: Settings): ReadonlyArray<Rule> =>
  settings.rules?.().filter(({ isDeleted }) => !isDeleted) ?? []

/** Returns the rules with these ids, also deleted ones. Leaves out unknown ids. */
export const named = (settings: Settings, ids: ReadonlyArray<bigint>): ReadonlyArray<Rule> =>
  settings.rules?.().filter(({ id }) => ids.includes(id)) ?? []

/** The `Rule` entity. */
export const entity = ({ hint, id, text }: Rule) => ({ id: String(id), text, hint, translations: {} })
