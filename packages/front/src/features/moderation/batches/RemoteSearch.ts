/** Extends the staff's search to what only an account's own datacenter has: its e-mail address and its posts. */
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { accountsMax } from "@rookery/domain/moderation/Batches"
import { searchStatuses, type StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect, Schema, type Scope } from "effect"
import * as Pages from "../../../datacenters/Pages.ts"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"

type Search = StaffStore["Service"]["search"]

const Text = Schema.optional(Schema.String)
const Millis = Schema.optional(Schema.Int)

const Query = Schema.Struct({
  ...Pages.Query.fields,
  limit: Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: accountsMax + 1 }))
})

const filterFields = {
  status: Schema.optional(Schema.Literals(searchStatuses)),
  name: Text,
  ip: Text,
  joinedAfter: Millis,
  joinedBefore: Millis,
  posted: Text,
  batch: Schema.optional(Schema.BigInt)
}

const byPost = {
  name: "accounts-by-post",
  millis: 5_000,
  request: Schema.Struct({ query: Query, filter: Schema.Struct(filterFields) }),
  answer: Pages.AccountIds
}

/** Other sites must not learn about addresses. */
const byDomain = {
  ...byPost,
  name: "accounts-by-domain",
  isForSite: true,
  request: Schema.Struct({ query: Query, filter: Schema.Struct({ ...filterFields, emailDomain: Text }) })
}

const excerpts = {
  name: "post-excerpts",
  request: Schema.Struct({ ids: Pages.AccountIds, part: Schema.String }),
  answer: Schema.Array(Schema.Struct({ id: PostId, author: AccountId, text: Schema.String }))
}

export const widen = (local: Search): Effect.Effect<Search, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { share } = yield* ScatterGather
    const askByPost = yield* share(byPost, ({ filter, query }) => local.find(filter, query))
    const askByDomain = yield* share(byDomain, ({ filter, query }) => local.find(filter, query))
    const askExcerpts = yield* share(excerpts, ({ ids, part }) => local.excerpts(ids, part))
    const search: Search = {
      ...local,
      find: (filter, query) =>
        filter.emailDomain === undefined && filter.posted === undefined ? local.find(filter, query) : Effect.zipWith(
          local.find(filter, query),
          (filter.emailDomain === undefined ? askByPost : askByDomain).all({ filter, query }),
          (own, { answers }) => Pages.merge(query, [own, ...answers.map(({ answer }) => answer)], (id) => id),
          { concurrent: true }
        ),
      excerpts: (all, part) =>
        Effect.zipWith(
          local.excerpts(all, part),
          askExcerpts.owners(all, (ids) => ({ ids, part })),
          (own, { answers }) => [...own, ...answers.flatMap(({ answer }) => answer)],
          { concurrent: true }
        )
    }
    return search
  })
