/** The queue of applications, and the moderators' decisions about them. */
import type { Application } from "@rookery/store/signUp/SignUpStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, type Route } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import { actOf, decodeReason, moderating, staffRoute } from "../moderation/AdminAccess.ts"
import * as ModerationSchemas from "../moderation/ModerationSchemas.ts"
import * as AdminAccountJson from "../moderation/sanctions/AdminAccountJson.ts"
import { anyAccount } from "../RouteSteps.ts"
import type { Joining } from "./Joining.ts"
import * as Lists from "./Lists.ts"
import * as SignUpSchemas from "./SignUpSchemas.ts"

type Needs = Parameters<typeof AdminAccountJson.one>[0] & Pick<Deps, "accounts" | "bus" | "hydration" | "tokens"> & {
  readonly joining: Joining
}

const entityOf = ({ confirmed, createdAt, email, id, ip, reason, username }: Application) => ({
  id: String(id),
  username,
  email,
  confirmed,
  reason,
  ip,
  created_at: createdAt.toISOString()
})

const decide = (deps: Needs, isApproved: boolean) => {
  const path = `/api/v1/admin/accounts/:id/${isApproved ? "approve" : "reject"}`
  return staffRoute(deps, "moderator", "POST", path, "admin:write:accounts", (request, me) =>
    Effect.gen(function*() {
      const row = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      // Afterwards a rejected account may be gone, and an approval may still be on its way to another datacenter.
      const before = yield* AdminAccountJson.one(deps, row.id)
      if (!(yield* deps.joining.store.applications.decide(row.id, isApproved, yield* actOf(request, me)))) {
        return yield* Effect.fail(withCode(forbidden("This account does not wait for approval"), "conflict"))
      }
      yield* AccountChanges.access(deps, row)
      deps.joining.proceed()
      return Answer.json({ ...before, approved: isApproved })
    }))
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  moderating(deps, "GET", "applications", "admin:read:accounts", {
    summary: "Accounts that wait for approval, newest first. Mastodon's routes approve and reject them",
    input: Lists.decodePaging,
    answer: Output.paged(SignUpSchemas.Applicant)
  }, (request) => Lists.pageAnswer(deps, request, deps.joining.store.applications.undecided, entityOf)),
  documented(decide(deps, true), {
    summary: "Approve an account that waits",
    input: decodeReason,
    answer: ModerationSchemas.AdminAccount
  }),
  documented(decide(deps, false), {
    summary: "Reject an account that waits",
    input: decodeReason,
    answer: ModerationSchemas.AdminAccount
  })
]
