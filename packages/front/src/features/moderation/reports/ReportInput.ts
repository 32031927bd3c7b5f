/** The category of a report, and the rules that it cites. */
import * as Moderation from "@rookery/domain/moderation/Moderation"
import { citedRulesMax } from "@rookery/domain/moderation/Reports"
import type { Classification } from "@rookery/store/moderation/reports/ReportStore"
import { Effect, Schema } from "effect"
import type { ApiError } from "../../../http/Errors.ts"
import { refuse } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import type { FrontSettings } from "../../../Settings.ts"
import * as Rules from "../../community/Rules.ts"

export const fields = {
  category: Input.maybe(Schema.Literals([...Moderation.categories, ""])),
  rule_ids: Input.maybe(Input.listOf(Input.orBlank(Input.Id), citedRulesMax))
}

/**
 * A report that cites rules is a `violation`, and a `violation` cites at least one. What the input leaves out comes
 * from `before`, whose rules may have been deleted since.
 */
export const classificationOf = (
  settings: FrontSettings,
  input: Schema.Struct.Type<typeof fields>,
  before: Classification = { category: "other", rules: [] }
): Effect.Effect<Classification, ApiError> => {
  const given = [...new Set(Input.nonBlank<bigint>(input.rule_ids))]
  const category = given.length > 0 ? "violation" : input.category || before.category
  if (category !== "violation") return Effect.succeed({ category, rules: [] })
  const rules = input.rule_ids === undefined || input.rule_ids === null ? before.rules : given
  const known = new Set([...before.rules, ...Rules.inForce(settings).map(({ id }) => id)])
  return rules.length > 0 && rules.every((id) => known.has(id))
    ? Effect.succeed({ category, rules })
    : refuse("Rules do not refer to valid rules", "unknown_choice")
}
