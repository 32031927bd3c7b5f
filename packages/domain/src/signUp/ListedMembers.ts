/** What cells ask each other about the people of a list who have an account. */
import { Schema } from "effect"

const Id = Schema.String

export const Query = Schema.Struct({
  inviter: Id,
  /** `place` is the number of the row. With an `account`, its address does not matter. */
  rows: Schema.Array(
    Schema.Struct({ place: Schema.Int, email: Schema.String, account: Schema.NullOr(Id), groups: Schema.Array(Id) })
  )
})
export type Query = typeof Query.Type

export const Member = Schema.Struct({
  place: Schema.Int,
  id: Id,
  username: Schema.String,
  /** The row's groups that they are neither in nor invited to, and can be invited to. */
  groups: Schema.Array(Id),
  /** Whether a ban, a block or a disabled account rules out another. */
  isRefused: Schema.Boolean
})
export type Member = typeof Member.Type
