/** Requests between a cell and its quorum peers (site/QuorumPeers.ts). */
import { Schema } from "effect"
import { Account, Id, kind } from "../JsonMessage.ts"
import { Claim, SharedApp } from "./SiteRequests.ts"

/** What a peer copies once, in this order. */
export const parts = ["accounts", "retired", "reservations"] as const
export type Part = (typeof parts)[number]

/**
 * Makes the asker a peer, and fetches the apps that were registered after `lastApp`. The answer is null if the cell
 * is not ready for peers. If `epoch` changes, the peer must copy everything again.
 */
export const poll = kind(
  "deputy-poll",
  { lastApp: Schema.BigIntFromString },
  {
    news: Schema.NullOr(
      Schema.Struct({ epoch: Schema.String, apps: Schema.Array(SharedApp), lastApp: Schema.BigIntFromString })
    )
  }
)

/** A page of the usernames that the cell has given out, and of the hashes of its accounts' addresses. */
export const page = kind(
  "deputy-page",
  { part: Schema.Literals(parts), after: Schema.NullOr(Schema.String) },
  {
    names: Schema.Array(Schema.Struct({ key: Schema.String, account: Account })),
    addresses: Schema.Array(Schema.Int),
    next: Schema.NullOr(Schema.String)
  }
)

/** A step of username reservations, from their `decider` or from a cell that cannot reach it. */
export const reservation = kind(
  "deputy-claim",
  {
    decider: Schema.Int,
    step: Schema.Literals(["reserve", "confirm", "release"]),
    claims: Schema.Array(Schema.Struct({ key: Schema.String, account: Id }))
  },
  { yes: Schema.Array(Schema.Boolean) }
)

/** Like `address-lock`, for the `cell` that wants the address. */
export const lockAddress = kind(
  "deputy-lock",
  { ...Claim, cell: Schema.Int, decider: Schema.Int },
  { cells: Schema.NullOr(Schema.Array(Schema.Int)) }
)

export const unlockAddress = kind("deputy-unlock", { ...Claim, cell: Schema.Int }, {})
