/** Messages about votes in polls of another datacenter, which counts them. */
import * as Tolerant from "@rookery/protocol/Tolerant"
import { Schema } from "effect"
import { Id, type RequestKind } from "../JsonMessage.ts"

/** Maximum votes in one request. */
export const votesMax = 512

const Vote = Schema.Struct({ post: Id, account: Id, choices: Schema.Int, ballot: Schema.optionalKey(Schema.Int) })

/** The result of each vote, and what its account has chosen in this poll now: 0 for nothing. */
const Answered = Schema.Struct({
  result: Tolerant.literals(["Counted", "Voted", "Expired", "NoChoice", "Own", "NotFound"], "NotFound"),
  ballot: Schema.Int,
  choices: Schema.Int
})

const request = Schema.fromJsonString(Schema.Struct({ votes: Schema.Array(Vote).check(Schema.isMaxLength(votesMax)) }))

/** `polls` has the polls with their new totals, as ReplicationRequests.encodeChanges writes them. */
const answer = Schema.fromJsonString(Schema.Struct({
  votes: Schema.Array(Answered).check(Schema.isMaxLength(votesMax)),
  polls: Schema.Uint8ArrayFromBase64
}))

export const votes = { name: "vote", request, answer } satisfies RequestKind<typeof request.Type, typeof answer.Type>
