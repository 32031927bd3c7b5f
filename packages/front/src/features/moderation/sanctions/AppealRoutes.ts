/** People read their sanctions and appeal; the staff decides. These routes are Rookery's own addition to the API. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Sanctions from "@rookery/domain/moderation/Sanctions"
import type { Sanction, SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { type ApiError, notFound } from "../../../http/Errors.ts"
import { refuse, requiredText } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { alsoFor, documented, personal, type Request, type Route } from "../../../http/Route.ts"
import * as AccountChanges from "../../accounts/AccountChanges.ts"
import { anyAccount, found, linkOf } from "../../RouteSteps.ts"
import { actOf, decodeReason, moderating, notAllowed } from "../AdminAccess.ts"
import * as ModerationSchemas from "../ModerationSchemas.ts"
import * as SanctionJson from "./SanctionJson.ts"
import * as SanctionPosts from "./SanctionPosts.ts"

export interface Needs extends Pick<Deps, "accounts" | "bus" | "hydration" | "settings" | "tokens"> {
  readonly sanctions: SanctionStore["Service"]
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))
const decodeText = Input.decoder(Schema.Struct({ text: Input.Text }))
const decodeAppeals = Input.decoder(Schema.Struct({
  ...Input.Paging,
  state: Schema.optionalKey(Schema.Literals(Sanctions.appealStates))
}))

const sanctionOf = (deps: Needs, id: string) =>
  Effect.gen(function*() {
    const [sanction] = yield* deps.sanctions.byIds([yield* found(Snowflake.parse(id))])
    return yield* found(sanction)
  })

/** The reader has the sanctions, or is on the staff. The staff sees its own sanctions as anybody else does. */
const listOf = Effect.fnUntraced(function*(deps: Needs, sanctions: ReadonlyArray<Sanction>, reader: AccountId) {
  const postsOf = yield* SanctionPosts.load(deps, sanctions, reader)
  const ofOthers = sanctions.flatMap(({ account, id }) => account === reader ? [] : [id])
  const backgrounds = ofOthers.length === 0 ? undefined : yield* deps.sanctions.backgroundsOf(ofOthers)
  return yield* SanctionJson.list(deps, sanctions, (one, ...rest) => {
    const background = backgrounds?.get(one.id)
    const entity = background ? SanctionJson.forStaff(one, ...rest, background) : SanctionJson.own(one, ...rest)
    return { ...entity, posts: postsOf(one, background?.kept) }
  })
})

const page = (deps: Needs, request: Request, sanctions: ReadonlyArray<Sanction>, reader: AccountId) =>
  Effect.map(
    listOf(deps, sanctions, reader),
    (list) => ({ ...Answer.json(list), link: linkOf(deps, request, sanctions) })
  )

const pageOfAccount = (deps: Needs, request: Request, account: AccountId, reader: AccountId) =>
  Effect.gen(function*() {
    const query = Input.cursorQuery(yield* decodePage(request.fields))
    return yield* page(deps, request, yield* deps.sanctions.ofAccount(account, query), reader)
  })

const current = (deps: Needs, id: string, reader: AccountId) =>
  Effect.gen(function*() {
    const [one] = yield* listOf(deps, [yield* sanctionOf(deps, id)], reader)
    return Answer.json(yield* found(one))
  })

/** Stores a person's appeal against their sanction. Repeating it with the same text is no error. */
export const appeal = (
  deps: Needs,
  account: AccountId,
  id: string,
  typed: string
): Effect.Effect<void, ApiError | StoreError> =>
  Effect.gen(function*() {
    const sanction = yield* sanctionOf(deps, id)
    if (sanction.account !== account) return yield* Effect.fail(notFound())
    const text = yield* requiredText("Text", typed, Sanctions.textMax)
    if (sanction.appeal?.text === text || (yield* deps.sanctions.appeal(sanction.id, text))) return
    return yield* refuse(
      sanction.isActive ? "A sanction can be appealed only once" : "This sanction has ended",
      "appeal_closed"
    )
  })

const forPeople = (deps: Needs): ReadonlyArray<Route> => [
  documented(
    personal(
      "GET",
      "/api/x/sanctions",
      "read:accounts",
      (request, me) => pageOfAccount(deps, request, me.id, me.id)
    ),
    {
      summary: "My sanctions, newest first. It also works while I am suspended or frozen",
      input: decodePage,
      answer: Output.paged(ModerationSchemas.Sanction)
    }
  ),
  documented(
    personal("POST", "/api/x/sanctions/:id/appeal", "write:accounts", (request, me) =>
      Effect.gen(function*() {
        yield* appeal(deps, me.id, request.params[0]!, (yield* decodeText(request.fields)).text)
        return yield* current(deps, request.params[0]!, me.id)
      })),
    {
      summary: "Appeal against an active sanction, once. It also works while I am suspended or frozen",
      input: decodeText,
      fields: { text: `Why it should be lifted, at most ${Sanctions.textMax} characters` },
      answer: ModerationSchemas.Sanction
    }
  )
]

const decide = (deps: Needs, verb: "approve" | "reject") =>
  moderating(deps, "POST", `appeals/:id/${verb}`, "admin:write:accounts", {
    summary: `${
      verb === "approve" ? "Approve an appeal and lift its sanction" : "Reject an appeal"
    }, by the sanction's id`,
    input: decodeReason,
    answer: ModerationSchemas.Sanction
  }, (request, me, role) =>
    Effect.gen(function*() {
      const { account, appeal, id } = yield* sanctionOf(deps, request.params[0]!)
      const row = yield* anyAccount(deps, account)
      if (row.id === me.id || !Roles.mayLift(role, Roles.of(row))) return yield* Effect.fail(notAllowed)
      const isApproved = verb === "approve"
      const isRepeat = appeal?.state === (isApproved ? "approved" : "rejected")
      if (!isRepeat && !(yield* deps.sanctions.decide(id, isApproved, yield* actOf(request, me)))) {
        return yield* refuse("This sanction has no pending appeal", "conflict")
      }
      yield* AccountChanges.access(deps, row)
      return yield* current(deps, request.params[0]!, me.id)
    }))

const forStaff = (deps: Needs): ReadonlyArray<Route> => [
  moderating(
    deps,
    "GET",
    "accounts/:id/sanctions",
    "admin:read:accounts",
    {
      summary: "The sanctions of an account, newest first",
      input: decodePage,
      answer: Output.paged(ModerationSchemas.Sanction)
    },
    (request, me) =>
      Effect.flatMap(
        Input.accountId(request.params[0]!),
        (id) => pageOfAccount(deps, request, id, me.id)
      )
  ),
  moderating(deps, "GET", "appeals", "admin:read:accounts", {
    summary: "Sanctions with an appeal, newest first",
    input: decodeAppeals,
    fields: { state: "Default: `pending`" },
    answer: Output.paged(ModerationSchemas.Sanction)
  }, (request, me) =>
    Effect.gen(function*() {
      const { state = "pending", ...bounds } = yield* decodeAppeals(request.fields)
      const sanctions = yield* deps.sanctions.appealed(state, Input.cursorQuery(bounds))
      return yield* page(deps, request, sanctions, me.id)
    })),
  decide(deps, "approve"),
  decide(deps, "reject")
]

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  ...forPeople(deps).map(alsoFor("lockedOut")),
  ...forStaff(deps)
]
