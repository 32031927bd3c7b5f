/** Questions about the follows of another datacenter's accounts. */
import { Schema } from "effect"
import { Id, type RequestKind } from "../JsonMessage.ts"

/** Maximum accounts in one request, and followees of each in the answer. So an answer has at most 230 kB. */
export const accountsMax = 50
export const followeesMax = 200

const Ids = (max: number) => Schema.Array(Id).check(Schema.isMaxLength(max))

const request = Schema.fromJsonString(Schema.Struct({ accounts: Ids(accountsMax) }))
const answer = Schema.fromJsonString(Schema.Struct({
  accounts: Schema.Array(Schema.Struct({ id: Id, followees: Ids(followeesMax) })).check(Schema.isMaxLength(accountsMax))
}))

export const followees = { name: "followees", request, answer, readsFrom: "runners" } satisfies RequestKind<
  typeof request.Type,
  typeof answer.Type
>
