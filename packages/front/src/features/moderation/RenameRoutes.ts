/** Lets admins change a person's username. The datacenter that owns the account does the work. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { Rename } from "@rookery/store/accounts/AccountStore"
import { Effect, Schema, type Scope } from "effect"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import { orUnavailable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { ApiError } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Route } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as Renaming from "../accounts/Renaming.ts"
import { anyAccount } from "../RouteSteps.ts"
import { actOf, administrative, decodeReason, notAllowed } from "./AdminAccess.ts"

type Needs = Renaming.Needs & Pick<Deps, "accounts" | "bus" | "hydration" | "settings" | "tokens">

const decode = Input.decoder(Schema.Struct(Renaming.parameters))

/** The answer is the refusal, or null. */
const question = {
  name: "rename-account",
  isWrite: true,
  // The owner may have to ask the quorum peers of a cell that hangs.
  millis: 8_000,
  request: Schema.Struct({
    account: AccountId,
    username: Schema.String,
    redirects: Schema.Boolean,
    audit: Schema.Struct({ by: Schema.NullOr(AccountId), reason: Schema.String })
  }),
  answer: Schema.NullOr(Schema.Struct({
    status: Schema.Int,
    error: Schema.String,
    code: Schema.optionalKey(Schema.String),
    retryAfter: Schema.optionalKey(Schema.Int)
  }))
}

const renameHere = Effect.fnUntraced(function*(deps: Needs, wanted: Rename) {
  const row = yield* anyAccount(deps, wanted.account)
  yield* Renaming.rename(deps, row, wanted)
  yield* AccountChanges.access(deps, row)
})

export const routes = Effect.fnUntraced(
  function*(deps: Needs): Effect.fn.Return<ReadonlyArray<Route>, never, Scope.Scope> {
    const ask = yield* (yield* ScatterGather).share(question, (wanted) =>
      renameHere(deps, wanted).pipe(
        Effect.as(null),
        Effect.catchTag("ApiError", Effect.succeed)
      ))

    const renameThere = Effect.fnUntraced(function*(wanted: Rename) {
      const { answers, missing } = yield* ask.owner(wanted.account, wanted)
      if (missing[0] !== undefined) return yield* orUnavailable(Effect.fail(missing[0].error))
      if (answers[0]!.answer !== null) return yield* Effect.fail(new ApiError(answers[0]!.answer))
    })

    return [
      administrative(deps, "POST", "accounts/:id/rename", "admin:write:accounts", {
        summary: "Change a person's username, unless they have a higher role. The former name stays taken",
        input: [decode, decodeReason],
        fields: Renaming.fields,
        answer: AccountSchemas.Account
      }, (request, me, role) =>
        Effect.gen(function*() {
          const row = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
          if (!Roles.mayActOn(role, Roles.of(row))) return yield* Effect.fail(notAllowed)
          const { redirect: redirects = true, username } = yield* decode(request.fields)
          const wanted = { account: row.id, username, redirects, audit: yield* actOf(request, me) }
          yield* row.remote
            ? Effect.andThen(renameThere(wanted), AccountChanges.access(deps, row))
            : renameHere(deps, wanted)
          // The copy of a remote profile may still be on its way.
          return Answer.json(AccountJson.whole({ ...yield* anyAccount(deps, row.id), username }, deps.settings))
        }))
    ]
  }
)
