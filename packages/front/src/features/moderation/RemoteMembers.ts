/**
 * Lets the staff's stores reach what only the owner of an account or post has. E-mail addresses travel only between the
 * cells of a site.
 */
import * as Roles from "@rookery/domain/accounts/Roles"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { StaffStore, statuses } from "@rookery/store/moderation/sanctions/StaffStore"
import { Context, Effect, Schema } from "effect"
import * as Pages from "../../datacenters/Pages.ts"
import { Propagation } from "../../datacenters/Propagation.ts"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import * as Waiting from "../../datacenters/Waiting.ts"
import type { Deps } from "../../Deps.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as RemoteSearch from "./batches/RemoteSearch.ts"

type Needs = PostChanges.Needs & Pick<Deps, "calls">

const Text = Schema.optional(Schema.String)

const contacts = {
  name: "member-contacts",
  isForSite: true,
  request: Pages.AccountIds,
  answer: Schema.Array(
    Schema.Struct({ id: AccountId, email: Schema.NullOr(Schema.String), locale: Schema.NullOr(Schema.String) })
  )
}

const search = {
  name: "member-search",
  isForSite: true,
  // It may read all accounts.
  millis: 5_000,
  request: Schema.Struct({
    query: Pages.Query,
    filter: Schema.Struct({
      statuses: Schema.Array(Schema.Literals(statuses)),
      roles: Schema.optional(Schema.Array(Schema.Literals(Roles.all))),
      username: Text,
      displayName: Text,
      email: Text,
      ip: Text,
      invitedBy: Schema.optional(AccountId)
    })
  }),
  answer: Pages.AccountIds
}

const removal = {
  name: "remove-post",
  isWrite: true,
  millis: 3_000,
  request: Schema.Struct({ post: PostId, by: AccountId, reason: Schema.String }),
  answer: Schema.Struct({ author: AccountId })
}

const widenStaff = Effect.gen(function*() {
  const [staff, { share }] = [yield* StaffStore, yield* ScatterGather]
  const askContacts = yield* share(contacts, staff.details)
  const askSearch = yield* share(search, ({ filter, query }) => staff.find(filter, query))
  const withContacts = <A extends { readonly id: AccountId }>(rows: ReadonlyArray<A>) =>
    Effect.map(askContacts.owners(rows.map(({ id }) => id), (ids) => ids), ({ answers }) => {
      const found = new Map(answers.flatMap(({ answer }) => answer).map((one) => [one.id, one]))
      return rows.map((row): A => ({ ...row, ...found.get(row.id) }))
    })
  const store: StaffStore["Service"] = {
    ...staff,
    search: yield* RemoteSearch.widen(staff.search),
    details: (ids) => Effect.flatMap(staff.details(ids), withContacts),
    // Every datacenter has all that the other filters need.
    find: (filter, query) =>
      filter.email === undefined ? staff.find(filter, query) : Effect.zipWith(
        staff.find(filter, query),
        askSearch.all({ filter, query }),
        (local, { answers }) => Pages.merge(query, [local, ...answers.map(({ answer }) => answer)], (id) => id),
        { concurrent: true }
      )
  }
  return { store, withContacts }
})

/** Has the owner delete the post now. Without its answer, the request waits in a replicated table. */
const makeRemoval = Effect.fnUntraced(function*(deps: Needs, moderation: ModerationStore["Service"]) {
  const propagation = yield* Propagation
  const ask = yield* (yield* ScatterGather).share(
    removal,
    ({ by, post, reason }) =>
      Effect.tap(deps.calls.moderate(post, by, reason), (gone) => Effect.sync(() => PostChanges.removed(deps, gone)))
  )
  const isGone = (post: PostId) =>
    Effect.suspend(() => {
      deps.hydration.dropPost(post)
      return Effect.map(deps.hydration.posts([post]), ([item]) => item === undefined)
    })
  const remove: ModerationStore["Service"]["requestPostRemoval"] = Effect.fnUntraced(function*(post, audit) {
    const { by, reason } = audit
    const [done] = by === null ? [] : (yield* ask.owner(post, { post, by, reason })).answers
    if (done === undefined) return yield* moderation.requestPostRemoval(post, audit)
    // This brings the entry of the moderation log, and the author's counters.
    yield* propagation.account(done.answer.author)
    deps.hydration.dropAccount(done.answer.author)
    yield* Waiting.until(isGone(post))
  })
  return remove
})

/** Returns the stores that features use in place of the plain ones. */
export const stores = Effect.fnUntraced(function*(deps: Needs) {
  const moderation = yield* ModerationStore
  const { store, withContacts } = yield* widenStaff
  return Context.make(StaffStore, store).pipe(Context.add(ModerationStore, {
    ...moderation,
    accounts: (...filter) => Effect.flatMap(moderation.accounts(...filter), withContacts),
    account: (id) =>
      Effect.flatMap(
        moderation.account(id),
        (row) => Effect.map(withContacts(row === undefined ? [] : [row]), ([one]) => one)
      ),
    requestPostRemoval: yield* makeRemoval(deps, moderation)
  }))
})
