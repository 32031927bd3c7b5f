/** A datacenter stores only the follows in which one of its accounts takes part. The owner of an account has all of its. */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { FollowStore } from "@rookery/store/relations/FollowStore"
import { Effect, Schema } from "effect"
import * as Pages from "../../datacenters/Pages.ts"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import type { Deps } from "../../Deps.ts"

const question = {
  name: "follow-page",
  request: Schema.Struct({ account: AccountId, list: Schema.Literals(["followers", "following"]), query: Pages.Query }),
  answer: Schema.Struct({ accounts: Schema.Array(Schema.Struct({ id: AccountId, cursor: Schema.BigInt })) })
}

type Asked = typeof question.request.Type

/** Returns the store with whole lists of remote accounts. Without their owner, it gives the part that is here. */
export const widen = Effect.fnUntraced(function*({ accounts, follows }: Pick<Deps, "accounts" | "follows">) {
  // The reader is never the account itself. The asker's copy of the account may not say yet that it hides its lists.
  const shown = Effect.fnUntraced(function*({ account, list, query }: Asked) {
    const [row] = yield* accounts.byIds([account])
    if (row === undefined || row.hideCollections || row.disabledAt !== null) return { accounts: [] }
    return yield* follows[list](account, { ...query, withoutPrivateGroups: true, withoutSuspended: true })
  })
  const ask = yield* (yield* ScatterGather).share(question, shown)
  const page = (list: Asked["list"]): FollowStore["Service"]["following"] => (account, query) =>
    Effect.flatMap(
      ask.owner(account, { account, list, query }),
      ({ answers: [found] }) => found === undefined ? follows[list](account, query) : Effect.succeed(found.answer)
    )
  return { ...follows, followers: page("followers"), following: page("following") }
})
