/** Changes usernames, for apps, admins and the command line. */
import * as Usernames from "@rookery/domain/accounts/Usernames"
import type * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import { type AccountRow, type Rename, type RenameResult, usernameKey } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import { Unreachable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, invalid, notFound } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import type { FrontSettings } from "../../Settings.ts"
import { usernameMax, usernameProblem } from "../signUp/SignUpRoutes.ts"

export interface Needs extends Pick<Deps, "registry"> {
  readonly settings: Pick<FrontSettings, "reservedUsernames">
}

export const parameters = { username: Input.orDigits(Input.Text), redirect: Schema.optionalKey(Input.Flag) }

export const fields = {
  username: "The new name. The rules for names at sign-up apply",
  redirect: "With `false`, none of the account's former names leads to it any more. They stay taken. Default: `true`"
}

const nameCodes: Readonly<Record<string, ErrorCodes.Code>> = {
  ERR_RESERVED: "username_reserved",
  ERR_TOO_LONG: "too_long"
}

const checkName = ({ settings }: Needs, row: AccountRow, username: string): Effect.Effect<void, ApiError> => {
  // An account that has a reserved name may change its capitals.
  const isReserved = usernameKey(username) === usernameKey(row.username)
    ? () => false
    : Usernames.makeIsReserved(settings.reservedUsernames ?? Usernames.reservedByDefault)
  const problem = usernameProblem(username, isReserved)
  if (problem === undefined) return Effect.void
  const code = nameCodes[problem.error] ?? "invalid_name"
  return refuse(`Username ${problem.description}`, code, code === "too_long" ? usernameMax : undefined)
}

const outcomes: Readonly<Record<RenameResult, Effect.Effect<void, ApiError>>> = {
  Done: Effect.void,
  NotFound: Effect.fail(notFound()),
  Taken: refuse("Username has already been taken", "username_taken"),
  TooMany: refuse(`The account has ${Usernames.formerNamesMax} former names, and can only return to one of them`),
  Unsettled: Effect.fail(invalid("The account cannot be renamed before its sign-up or its move is complete"))
}

/** For an account of this datacenter. The caller invalidates the caches afterwards. */
export const rename = Effect.fnUntraced(function*(
  deps: Needs,
  row: AccountRow,
  wanted: Omit<Rename, "account">
): Effect.fn.Return<void, ApiError | StoreError> {
  if (row.isGroup === true) return yield* Effect.fail(invalid("A group cannot be renamed"))
  yield* checkName(deps, row, wanted.username)
  const result = yield* Effect.catchTag(
    deps.registry.renameAccount({ ...wanted, account: row.id }),
    "DatacenterUnreachable",
    ({ datacenter }) =>
      Effect.fail(new Unreachable(`The datacenter ${datacenter} could not reserve this name: try again later`))
  )
  yield* outcomes[result]
})
