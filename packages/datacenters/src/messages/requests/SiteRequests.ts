/** Requests between the cells of a site, about new accounts and e-mail addresses. */
import { Schema } from "effect"
import { Account, frontRead, kind } from "../JsonMessage.ts"

/** `joining`: the cell was added, and has not caught up yet. */
export const cellStates = ["open", "closed", "joining"] as const

/** Asks how full a cell is. `id` is unused, and may become that of a new account there. */
export const offer = frontRead(
  "cell-offer",
  {},
  {
    state: Schema.Literals(cellStates),
    accounts: Schema.Int,
    id: Account,
    /** A full cell stays open, so that no sign-up fails. */
    isFull: Schema.optionalKey(Schema.Boolean)
  }
)

const SignUpFacts = Schema.Struct({
  isApproved: Schema.Boolean,
  isConfirmed: Schema.Boolean,
  isAddressProven: Schema.optionalKey(Schema.Boolean),
  reason: Schema.String,
  invitedBy: Schema.NullOr(Account),
  invitation: Schema.optional(Schema.BigIntFromString),
  isVouchedFor: Schema.optionalKey(Schema.Boolean),
  isGroupOnly: Schema.optionalKey(Schema.Boolean),
  followsInviter: Schema.optionalKey(Schema.Boolean),
  ip: Schema.NullOr(Schema.String),
  locale: Schema.String
})

/** Creates an account in the cell that has offered its id. */
export const create = kind("cell-create", {
  id: Account,
  username: Schema.String,
  email: Schema.NullOr(Schema.String),
  passwordHash: Schema.NullOr(Schema.String),
  admin: Schema.Boolean,
  locked: Schema.optionalKey(Schema.Boolean),
  displayName: Schema.optionalKey(Schema.String),
  signUp: Schema.optionalKey(SignUpFacts)
}, {
  result: Schema.Union([
    Schema.Literals(["created", "username", "email"]),
    Schema.Struct({ datacenter: Schema.String, reason: Schema.String })
  ])
})

/** A client app, without the id that it has in one database. */
export const SharedApp = Schema.Struct({
  clientId: Schema.String,
  secretHash: Schema.String,
  name: Schema.String,
  website: Schema.NullOr(Schema.String),
  redirectUris: Schema.Array(Schema.String),
  scopes: Schema.String
})

/** Asks the cell of a new account for its first secret. */
export const welcome = kind(
  "cell-welcome",
  {
    account: Account,
    address: Schema.String,
    place: Schema.optionalKey(Schema.String),
    access: Schema.Union([
      Schema.Struct({
        kind: Schema.Literal("token"),
        clientId: Schema.String,
        scopes: Schema.String,
        app: Schema.optionalKey(SharedApp)
      }),
      Schema.Struct({ kind: Schema.Literals(["log-in", "status"]) })
    ])
  },
  { secret: Schema.String }
)

export const Claim = { key: Schema.Int, lock: Schema.String }

/** Locks the hash of an address. Answers with the cells that may have the address, or null if it is locked already. */
export const lockAddress = kind("address-lock", Claim, { cells: Schema.NullOr(Schema.Array(Schema.Int)) })

export const unlockAddress = kind("address-unlock", Claim, {})

/** A cell that was added asks every datacenter whether all its processes know it. */
export const isKnown = kind(
  "cell-known",
  {},
  {
    byAll: Schema.Boolean,
    /** The names of the processes that do not. */
    unaware: Schema.Array(Schema.String)
  }
)
