/** An app's server gets the data of one of its people. There is no link, since that would outlive the key. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { Effect } from "effect"
import { tooMany, unavailable } from "../../http/Errors.ts"
import * as Output from "../../http/Output.ts"
import type { ReadAs } from "../../http/PublicApi.ts"
import type { Route } from "../../http/Route.ts"
import { accountIn, forServer, idField, type Needs } from "../apps/AppAccountRoutes.ts"
import { notForStaff } from "../apps/AppTokens.ts"
import { downloadsPerDay, type Sender } from "./DownloadRoutes.ts"

const busy = unavailable("The server is busy with other downloads, or with an earlier one of this account", 10)

/** Their links let people in, also after the key is revoked. */
const withoutInvitations = (readAs: ReadAs): ReadAs => (from, identity) => {
  const read = readAs(from, identity)
  return (address) =>
    address.startsWith("/api/x/invitations")
      ? Promise.resolve({ status: 200, body: "[]", link: undefined })
      : read(address)
}

export const make = (deps: Needs, readAs: ReadAs, send: Sender): Route =>
  forServer(
    "GET",
    "/:external_id/archive",
    {
      summary: `All data of an account of the app, as a ZIP file. ${downloadsPerDay} times a day for each account`,
      fields: idField,
      answer: Output.file("application/zip"),
      errors: { 403: "The key lacks the whole scope `read`, or the account has a role" }
    },
    Effect.fnUntraced(function*(request, app) {
      const row = yield* accountIn(deps, request, app)
      if (Roles.of(row) !== "none") return yield* Effect.fail(notForStaff)
      return yield* send(
        request,
        row.id,
        withoutInvitations(readAs),
        (why) => Effect.fail(why === "busy" ? busy : tooMany(why.limit, why.resetAt))
      )
    }),
    "read"
  )
