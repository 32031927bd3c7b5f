/** Lets admins confirm a new account, and have a link for a new password mailed. They never see a link. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import { type HelpResult, helpResults } from "@rookery/domain/signUp/MemberHelp"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Effect, Schema, type Scope } from "effect"
import { Propagation } from "../../datacenters/Propagation.ts"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import { orUnavailable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { ApiError, invalid, notFound, tooMany, unavailable, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Request, Route } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import type { Account } from "../auth/Identity.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import { actOf, administrative, decodeReason, notAllowed } from "../moderation/AdminAccess.ts"
import { anyAccount } from "../RouteSteps.ts"
import type { Joining } from "./Joining.ts"

interface Needs
  extends Pick<Deps, "accounts" | "bus" | "hydration" | "settings" | "tokens">, Pick<Requirement.Needs, "ssoProvider">
{
  readonly oauth: OAuthStore["Service"]
  readonly joining: Joining
  readonly rateLimits: RateLimits["Service"]
}

const Asked = Schema.Struct({
  account: AccountId,
  by: AccountId,
  role: Schema.Literals(Roles.all),
  reason: Schema.String,
  action: Schema.Union([
    Schema.Struct({ kind: Schema.Literal("confirm"), email: Schema.String }),
    Schema.Struct({ kind: Schema.Literal("reset") })
  ])
})
type Asked = typeof Asked.Type

const question = {
  name: "help-member",
  isWrite: true,
  millis: 3_000,
  request: Asked,
  answer: Schema.Literals([...helpResults, "NoMail", "Linked"])
}

const conflict = (error: string): ApiError => new ApiError({ status: 409, error })

const refusals: Readonly<Record<Exclude<HelpResult, "Confirmed" | "Done"> | "Linked" | "NoMail", () => ApiError>> = {
  NotFound: notFound,
  NotAllowed: () => notAllowed,
  OtherAddress: () => conflict("The account has another email address by now. Check it again"),
  NoAddress: () => withCode(conflict("The account has no email address"), "email_required"),
  Pending: () => withCode(conflict("The account waits for its confirmation or approval"), "account_pending"),
  NoMail: () => invalid("This server sends no mail. Its operator can run `rookery accounts password NAME`"),
  Linked: () => withCode(conflict("The account must log in through single sign-on"), "sso_required"),
  QueueFull: () => unavailable("Too many mails wait to be sent", 60)
}

/** For one account, so that nobody fills a mailbox. The person's own requests have a limit of their own. */
const linksPerHour = 3

const decodeAddress = Input.decoder(Schema.Struct({ email: Input.shortText(320) }))

export const make = (deps: Needs): Effect.Effect<ReadonlyArray<Route>, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { help: store } = deps.joining.store
    const propagation = yield* Propagation
    const links = deps.rateLimits.limiter({
      name: "recoveries by the staff",
      limit: linksPerHour,
      windowSeconds: 3_600
    })

    const carryOut = Effect.fnUntraced(function*({ action, ...help }: Asked) {
      if (action.kind === "reset" && deps.settings.mail === undefined) return "NoMail" as const
      if (action.kind === "reset" && (yield* Requirement.useOf(deps, help.account)) === "nothing") {
        return "Linked" as const
      }
      const result = yield* action.kind === "reset"
        ? store.mailResetLink(help)
        : store.confirmMember(help, action.email)
      if (result === "Done") deps.joining.proceed()
      return result
    })
    const ask = yield* (yield* ScatterGather).share(question, carryOut)

    const act = Effect.fnUntraced(function*(request: Request, me: Account, role: Roles.Role, action: Asked["action"]) {
      const row = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      const asked = { account: row.id, by: me.id, role, reason: (yield* actOf(request, me)).reason, action }
      const { answers, missing } = yield* ask.owner(row.id, asked)
      if (missing[0] !== undefined) return yield* orUnavailable<never>(Effect.fail(missing[0].error))
      const result = answers[0]?.answer ?? (yield* carryOut(asked))
      if (result !== "Done" && result !== "Confirmed") return yield* Effect.fail(refusals[result]())
      yield* propagation.account(row.id)
      if (action.kind === "confirm") yield* AccountChanges.access(deps, row)
      return result === "Done"
    })

    const sendLink = Effect.fnUntraced(function*(request: Request, me: Account, role: Roles.Role) {
      const key = String(yield* Input.accountId(request.params[0]!))
      const usage = yield* links.take(key)
      if (!usage.isAllowed) return yield* Effect.fail(tooMany(usage.limit, usage.resetAt))
      yield* Effect.tapError(act(request, me, role, { kind: "reset" }), () => links.refund(key))
      return Answer.json({})
    })

    return [
      administrative(deps, "POST", "accounts/:id/confirm", "admin:write:accounts", {
        summary: "Confirm the email address of a new account, in place of the link in its mail",
        input: [decodeAddress, decodeReason],
        fields: { email: "The address that I have checked. The person can change it until it is confirmed" },
        answer: Output.object({ changed: Output.about(Output.Flag, "False if it was confirmed already") }),
        errors: { 409: "The account has another address" }
      }, (request, me, role) =>
        decodeAddress(request.fields).pipe(
          Effect.flatMap(({ email }) => act(request, me, role, { kind: "confirm", email })),
          Effect.map((changed) => Answer.json({ changed }))
        )),
      administrative(deps, "POST", "accounts/:id/send_password_reset", "admin:write:accounts", {
        summary:
          "Mail a link for a new password to the confirmed address of a lower role. The old password stays valid",
        input: decodeReason,
        answer: Output.empty,
        errors: {
          409: "The account is pending, has no address, or must use single sign-on",
          422: "The server sends no mail",
          429: `The account has got ${linksPerHour} links within an hour`
        }
      }, sendLink)
    ]
  })
