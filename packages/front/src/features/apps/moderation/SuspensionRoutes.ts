/** An app suspends its accounts. The staff's sanctions are separate from its own, and it cannot lift them. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { App } from "@rookery/store/apps/AppStore"
import type { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { Effect, Schema } from "effect"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Request, Route } from "../../../http/Route.ts"
import * as AccountChanges from "../../accounts/AccountChanges.ts"
import { decodeReason } from "../../moderation/AdminAccess.ts"
import * as SanctionInput from "../../moderation/sanctions/SanctionInput.ts"
import { anyAccount } from "../../RouteSteps.ts"
import { accountsPath } from "../AppAccess.ts"
import * as AppAccountRoutes from "../AppAccountRoutes.ts"
import { notForStaff } from "../AppTokens.ts"
import * as AppModeration from "./AppModeration.ts"

interface Needs extends AppAccountRoutes.Needs {
  readonly sanctions: SanctionStore["Service"]
}

const path = `${accountsPath}/:external_id/suspension`

const AppSuspension = Output.entity("AppSuspension", "Whether an account of an app is suspended", () => ({
  suspended: Output.about(Output.Flag, "Whether the app or the staff has suspended it"),
  by_app: Output.about(
    Output.orNull(Output.object({ text: Output.Text, created_at: Output.Time, ends_at: Output.orNull(Output.Time) })),
    "The app's own suspension, if one is in force"
  )
}))

const answer = Effect.fnUntraced(function*(deps: Needs, app: App, { id }: AccountRow) {
  const [row, own] = [yield* anyAccount(deps, id), yield* deps.sanctions.suspensionByApp(id, app.id)]
  return Answer.json({
    suspended: row.disabledAt !== null,
    by_app: own === undefined ? null : {
      text: own.text,
      created_at: new Date(own.createdAt).toISOString(),
      ends_at: own.endsAt === null ? null : new Date(own.endsAt).toISOString()
    }
  })
})

const targetOf = (deps: Needs, request: Request, app: App) =>
  Effect.filterOrFail(
    AppAccountRoutes.accountIn(deps, request, app),
    (row) => Roles.of(row) === "none",
    () => notForStaff
  )

const decode = Input.decoder(Schema.Struct(SanctionInput.terms))

const doc = { fields: AppAccountRoutes.idField, answer: AppSuspension }

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  AppModeration.moderating(
    "GET",
    path,
    { ...doc, summary: "Whether an account of the app is suspended" },
    (request, app) => Effect.flatMap(targetOf(deps, request, app), (row) => answer(deps, app, row))
  ),
  AppModeration.moderating(
    "POST",
    path,
    {
      ...doc,
      summary: "Suspend an account of the app. If the app has suspended it already, nothing changes",
      input: [decode, decodeReason],
      fields: {
        ...doc.fields,
        text: "For the account's owner",
        reason: "For the log. Default: `text`",
        duration: "Seconds until it ends. Default: never"
      }
    },
    Effect.fnUntraced(function*(request, app) {
      const row = yield* targetOf(deps, request, app)
      const terms = yield* SanctionInput.termsOf(yield* decode(request.fields))
      const audit = yield* AppModeration.actOf(request, app)
      yield* deps.sanctions.suspendForApp(row.id, terms, { ...audit, reason: audit.reason || terms.text })
      yield* AccountChanges.access(deps, row)
      return yield* answer(deps, app, row)
    })
  ),
  AppModeration.moderating(
    "DELETE",
    path,
    { ...doc, summary: "Lift the app's suspension of an account. One by the staff stays", input: decodeReason },
    Effect.fnUntraced(function*(request, app) {
      const row = yield* targetOf(deps, request, app)
      yield* deps.sanctions.lift(row.id, "suspend", yield* AppModeration.actOf(request, app))
      yield* AccountChanges.access(deps, row)
      return yield* answer(deps, app, row)
    })
  )
]
