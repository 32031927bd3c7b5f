/**
 * Requests between fronts about second factors, passkeys and single sign-on. Only an account's datacenter has those.
 */
import * as Roles from "@rookery/domain/accounts/Roles"
import { resetResults } from "@rookery/store/logIn/LogInStore"
import { Schema } from "effect"
import { Account, frontRead, kind } from "../JsonMessage.ts"

/** Asks every other datacenter whether an account there has the passkey or identity with this hash. */
export const methodOwner = frontRead("login-method", { handle: Schema.String }, { account: Schema.NullOr(Account) })

/** Lets a log-in go on in the datacenter of its account. */
export const step = kind(
  "login-step",
  {
    step: Schema.String,
    holderHash: Schema.String,
    account: Schema.NullOr(Account),
    data: Schema.Record(Schema.String, Schema.String)
  },
  { key: Schema.String }
)

/** The account's datacenter compares the roles, since others may not know the account's current one. */
export const reset = kind(
  "login-reset",
  {
    account: Account,
    by: Schema.NullOr(Schema.Struct({ id: Account, role: Schema.Literals(Roles.all) })),
    reason: Schema.String
  },
  { result: Schema.Literals(resetResults) }
)
