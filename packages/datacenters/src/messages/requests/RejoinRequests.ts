/** Requests of a datacenter that was restored from a backup. It asks the others for their copies of its own records. */
import { Schema } from "effect"
import { Account, kind, Post } from "../JsonMessage.ts"
import { Range } from "./ReplicationRequests.ts"

/** Names of the requests that have the formats of ReplicationRequests.ts and PostContentCodec.ts. */
export const names = { digest: "copy-digest", changes: "copy-changes", content: "copy-content" } as const

export const ChangesRequest = Schema.fromJsonString(Range)

/**
 * Is refused while messages of the asker still wait to be applied. `isBehind`: the responding datacenter has rejoined
 * without the asker.
 */
export const ready = kind("copy-ready", {}, { isBehind: Schema.optionalKey(Schema.Boolean) })

/** Rows that one request for votes, usernames or moves reads. The answer has those that concern the asker. */
export const rowsMax = 2_000

const VoteKey = Schema.Struct({ postId: Post, account: Account })
export type VoteKey = typeof VoteKey.Type

/** Fetches votes between the two datacenters. `next` is the `after` of the next request, or null at the end. */
export const votes = kind(
  "copy-votes",
  { after: Schema.NullOr(VoteKey) },
  {
    rows: Schema.Array(Schema.Struct({ ...VoteKey.fields, ballot: Schema.Int, choices: Schema.Int })),
    next: Schema.NullOr(VoteKey)
  }
)

/** Fetches the names of existing and deleted accounts, if the asker decides about these names. */
export const usernames = kind(
  "copy-usernames",
  { after: Schema.NullOr(Schema.String) },
  { rows: Schema.Array(Schema.Struct({ key: Schema.String, account: Account })), next: Schema.NullOr(Schema.String) }
)

/** Fetches the moves of accounts between the two datacenters. 0.11 does not send `finished`. */
export const moves = kind(
  "copy-moves",
  { after: Schema.NullOr(Account) },
  {
    rows: Schema.Array(
      Schema.Struct({
        former: Account,
        successor: Account,
        username: Schema.String,
        finished: Schema.optionalKey(Schema.Boolean)
      })
    ),
    next: Schema.NullOr(Account)
  }
)
