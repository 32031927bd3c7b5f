/** Reads and checks a sanction that the staff wants to impose. */
import { type AccountId, PostId } from "@rookery/domain/ids/Ids"
import { reportedPostsMax } from "@rookery/domain/moderation/Moderation"
import * as Sanctions from "@rookery/domain/moderation/Sanctions"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import type { NewSanction } from "@rookery/store/moderation/sanctions/SanctionStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { ApiError } from "../../../http/Errors.ts"
import { optionalText, refuse } from "../../../http/input/Checks.ts"
import type { Fields } from "../../../http/input/Fields.ts"
import * as Input from "../../../http/input/Input.ts"
import { found } from "../../RouteSteps.ts"

export interface Needs extends Pick<Deps, "hydration" | "settings"> {
  readonly moderation: ModerationStore["Service"]
}

export const terms = {
  text: Input.maybe(Input.Text),
  duration: Input.maybe(Schema.Union([Schema.Literal(""), Input.WholeNumber]))
}

export const termsOf = Effect.fnUntraced(function*({ duration, text }: Schema.Struct.Type<typeof terms>) {
  const seconds = Number(duration ?? 0)
  if (seconds < 0 || seconds > Sanctions.secondsMax) {
    return yield* refuse(`Duration must be from 0 to ${Sanctions.secondsMax} seconds`)
  }
  return { text: yield* optionalText("Text", text ?? "", Sanctions.textMax), seconds: seconds === 0 ? null : seconds }
})

export const decode = Input.decoder(Schema.Struct({
  type: Input.maybe(Schema.Literals(Sanctions.kinds)),
  ...terms,
  report_id: Input.MaybeId,
  resolve_reports: Input.maybe(Input.Flag),
  warning_preset_id: Input.MaybeId,
  send_email_notification: Input.maybe(Input.Flag),
  status_ids: Schema.optionalKey(Input.listOf(Input.Id, reportedPostsMax)),
  rule_ids: Schema.optionalKey(Input.listOf(Input.Id, Sanctions.rulesMax))
}))

/** `reported` are the posts of the report, which may be deleted by now. */
const postsOf = (deps: Needs, account: AccountId, ids: ReadonlyArray<bigint>, reported: ReadonlyArray<bigint>) =>
  Effect.gen(function*() {
    const others = ids.filter((id) => !reported.includes(id))
    const items = yield* deps.hydration.posts(others)
    const wrong = others.find((_, i) => items[i]?.author.row.id !== account)
    if (wrong !== undefined) return yield* refuse(`Status ${wrong} is not a post of this account`)
    return [...new Set(ids)].map((id) => PostId.make(id))
  })

const rulesOf = ({ settings }: Needs, ids: ReadonlyArray<bigint>) =>
  Effect.forEach(new Set(ids), (id) => {
    const rule = settings.rules?.().find((one) => one.id === id)
    return rule === undefined ? refuse(`Rule ${id} does not exist`) : Effect.succeed(rule.text)
  })

/** The posts and rules are those of the report, unless the request names its own. */
export const read = (
  deps: Needs,
  account: AccountId,
  fields: Fields
): Effect.Effect<NewSanction, ApiError | StoreError> =>
  Effect.gen(function*() {
    const input = yield* decode(fields)
    if (Input.idOf(input.warning_preset_id) !== undefined) return yield* refuse("This server has no warning presets")
    const { seconds, text } = yield* termsOf(input)
    const reportId = Input.idOf(input.report_id)
    const report = reportId === undefined
      ? undefined
      : yield* Effect.flatMap(deps.moderation.reportById(reportId), found)
    if (report !== undefined && report.target !== account) return yield* refuse("The report is about another account")
    const reported = report?.posts ?? []
    return {
      account,
      kind: input.type ?? "none",
      text,
      report: reportId ?? null,
      posts: yield* postsOf(deps, account, Input.asList<bigint>(input.status_ids ?? reported), reported),
      rules: yield* rulesOf(deps, Input.asList<bigint>(input.rule_ids ?? report?.rules)),
      seconds,
      mail: input.send_email_notification ?? true,
      resolvesAllReports: input.resolve_reports === true
    }
  })
