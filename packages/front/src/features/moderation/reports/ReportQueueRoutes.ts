/** Rookery's own routes for the work on reports. Reading and resolving one is in AdminReportRoutes.ts. */
import { commentMax } from "@rookery/domain/moderation/Moderation"
import { notesMax, resolvedAtOnceMax } from "@rookery/domain/moderation/Reports"
import type { Note } from "@rookery/store/moderation/reports/ReportStore"
import { Effect, Schema } from "effect"
import * as Answer from "../../../http/Answer.ts"
import { notFound } from "../../../http/Errors.ts"
import { refuse, requiredText } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route } from "../../../http/Route.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import { idIn } from "../../RouteSteps.ts"
import { actOf, decodeReason, moderating } from "../AdminAccess.ts"
import { changeRoute } from "./AdminReportRoutes.ts"
import * as ReportAccess from "./ReportAccess.ts"
import { changes } from "./ReportActions.ts"
import * as ReportJson from "./ReportJson.ts"
import * as ReportSchemas from "./ReportSchemas.ts"

type Needs = ReportJson.Needs

const decodeIds = Input.decoder(Schema.Struct({ ids: Input.listOf(Input.Id, resolvedAtOnceMax) }))
const decodeNote = Input.decoder(Schema.Struct({ text: Input.Text }))

const count = (deps: Needs) =>
  moderating(deps, "GET", "reports/count", "admin:read:reports", {
    summary: "The number of open reports in my list. The overview counts only those that I may resolve",
    answer: Output.object({ count: Output.Count })
  }, (_, me) => Effect.map(deps.moderation.openReportCount(me.id), (open) => Answer.json({ count: open })))

const resolveMany = (deps: Needs) =>
  moderating(deps, "POST", "reports/resolve", "admin:write:reports", {
    summary: "Resolve several reports. If one is refused, none is resolved",
    input: [decodeIds, decodeReason],
    answer: Output.object({ count: Output.about(Output.Count, "How many of them were open") })
  }, (request, me, role) =>
    Effect.gen(function*() {
      const ids = Input.asList<bigint>((yield* decodeIds(request.fields)).ids)
      yield* ReportAccess.allChangeable(deps, me, role, ids)
      return Answer.json({ count: yield* deps.moderation.resolveReports(ids, yield* actOf(request, me)) })
    }))

const noteEntities = (deps: Needs, notes: ReadonlyArray<Note>) =>
  Effect.map(
    ReportJson.accountsOf(deps, notes.map(({ author }) => author)),
    (rows) =>
      notes.map(({ author, createdAt, id, text }) => ({
        id: String(id),
        text,
        created_at: new Date(createdAt).toISOString(),
        account: rows.has(author) ? AccountJson.entity(rows.get(author)!, deps.settings) : null
      }))
  )

const notes = (deps: Needs) =>
  moderating(deps, "GET", "reports/:id/notes", "admin:read:reports", {
    summary: "The notes on a report, oldest first",
    answer: Output.list(ReportSchemas.ReportNote)
  }, (request, me) =>
    Effect.gen(function*() {
      const report = yield* ReportAccess.readable(deps, request, me)
      return Answer.json(yield* noteEntities(deps, yield* deps.moderation.reportNotes(report)))
    }))

const addNote = (deps: Needs) =>
  moderating(deps, "POST", "reports/:id/notes", "admin:write:reports", {
    summary: "Leave a note for other moderators",
    input: decodeNote,
    fields: { text: `At most ${commentMax} characters` },
    answer: ReportSchemas.ReportNote
  }, (request, me, role) =>
    Effect.gen(function*() {
      const report = yield* ReportAccess.changeable(deps, request, me, role)
      const text = yield* requiredText("Text", (yield* decodeNote(request.fields)).text, commentMax)
      const note = yield* deps.moderation.addReportNote(report, me.id, text)
      if (note === undefined) {
        return yield* refuse(`A report can have at most ${notesMax} notes`, "limit_reached", notesMax)
      }
      return Answer.json((yield* noteEntities(deps, [note]))[0]!)
    }))

const removeNote = (deps: Needs) =>
  moderating(deps, "DELETE", "reports/:id/notes/:note", "admin:write:reports", {
    summary: "Remove one's own note",
    answer: Output.empty
  }, (request, me, role) =>
    Effect.gen(function*() {
      const report = yield* ReportAccess.changeable(deps, request, me, role)
      const isRemoved = yield* deps.moderation.removeReportNote(report, me.id, yield* idIn(request, 1))
      return isRemoved ? Answer.json({}) : yield* Effect.fail(notFound())
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  count(deps),
  resolveMany(deps),
  changeRoute(deps, "POST", "reports/:id/assign_to_self", "Take a report", changes.assign),
  changeRoute(deps, "POST", "reports/:id/unassign", "Leave a report to anybody", changes.unassign),
  changeRoute(deps, "PATCH", "reports/:id", "Change the category of a report, or its rules", changes.classify, {
    rule_ids: "The rules that were broken. With them, the category is `violation`"
  }),
  notes(deps),
  addNote(deps),
  removeNote(deps)
]
