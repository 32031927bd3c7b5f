/** What a moderator does to the report in a request's path. Mastodon's admin API and our own share these. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { AuditInfo } from "@rookery/store/moderation/ModerationStore"
import type { Report } from "@rookery/store/moderation/reports/ReportStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { ApiError } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import type { Request } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import { actOf, decodeReason } from "../AdminAccess.ts"
import * as ReportAccess from "./ReportAccess.ts"
import * as ReportInput from "./ReportInput.ts"

type Needs = ReportAccess.Needs & Pick<Deps, "settings">

type Result<A> = Effect.Effect<A, ApiError | StoreError>

/** Returns the changed report. */
export type Change = (deps: Needs, request: Request, me: Account, role: Role) => Result<Report>

const change =
  (write: (deps: Needs, report: Report, audit: AuditInfo, request: Request) => Result<unknown>): Change =>
  (deps, request, me, role) =>
    Effect.gen(function*() {
      const report = yield* ReportAccess.changeable(deps, request, me, role)
      yield* write(deps, report, yield* actOf(request, me), request)
      return yield* ReportAccess.readable(deps, request, me)
    })

const decodeClassification = Input.decoder(Schema.Struct(ReportInput.fields))

export const changes = {
  resolve: change(({ moderation }, { id }, audit) => moderation.setResolved(id, true, audit)),
  reopen: change(({ moderation }, { id }, audit) => moderation.setResolved(id, false, audit)),
  assign: change(({ moderation }, report, audit) => moderation.assignReport(report, audit.by, audit)),
  unassign: change(({ moderation }, report, audit) => moderation.assignReport(report, null, audit)),
  classify: change(Effect.fnUntraced(function*({ moderation, settings }, report, audit, request) {
    const input = yield* decodeClassification(request.fields)
    const { category, rules } = yield* ReportInput.classificationOf(settings, input, report)
    // Writing back what was read would undo another moderator's change.
    if (category === report.category && rules.join() === report.rules.join()) return
    yield* moderation.classifyReport(report, { category, rules }, audit)
  }))
}

/** Returns the decoders that a change calls. */
export const inputOf = (one: Change): ReadonlyArray<Input.Reader> =>
  one === changes.classify ? [decodeClassification, decodeReason] : [decodeReason]
