/** The moderators' queue of all datacenters. A held post stays in its author's datacenter, so the others ask for it. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import {
  type Decision,
  HeldPostStore,
  type QueueEntry,
  type StaffMember
} from "@rookery/store/moderation/held/HeldPostStore"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema, type Scope } from "effect"
import * as Pages from "../../../datacenters/Pages.ts"
import { everywhere, ScatterGather } from "../../../datacenters/ScatterGather.ts"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, notFound, unavailable } from "../../../http/Errors.ts"
import * as HeldPostJson from "./HeldPostJson.ts"

export interface HeldQueue {
  readonly page: (query: CursorQuery, member: StaffMember) => Effect.Effect<ReadonlyArray<QueueEntry>, StoreError>
  /** Undefined if the post has left the queue, or its datacenter does not answer. */
  readonly read: (entry: QueueEntry) => Effect.Effect<HeldPostJson.Entity | undefined, StoreError>
  readonly decide: (asked: typeof deciding.request.Type) => Effect.Effect<void, ApiError | StoreError>
}

const Member = Schema.Struct({ by: AccountId, role: Schema.Literals(Roles.all) })

const listing = {
  name: "held-posts",
  request: Schema.Struct({ query: Pages.Query, member: Member }),
  answer: Schema.Array(Schema.Struct({ id: Schema.BigInt, account: AccountId }))
}

/** One post at a time, as JSON, since a page of long posts could exceed the size of an answer. */
const reading = { name: "held-post", request: Schema.BigInt, answer: Schema.NullOr(Schema.String) }

const deciding = {
  name: "decide-held-post",
  isWrite: true,
  millis: 3_000,
  request: Schema.Struct({
    id: Schema.BigInt,
    decision: Schema.Literals(["approved", "rejected"] satisfies Array<Decision>),
    ...Member.fields,
    reason: Schema.String
  }),
  answer: Schema.Boolean
}

const maybeElsewhere = unavailable("A datacenter that may have this post cannot be reached: try again shortly", 1)

export const make = (
  deps: Pick<Deps, "accounts" | "settings">
): Effect.Effect<HeldQueue, never, HeldPostStore | Scope.Scope> =>
  Effect.gen(function*() {
    const [store, { share }] = [yield* HeldPostStore, yield* ScatterGather]
    const readHere = Effect.fnUntraced(function*(id: bigint) {
      const held = yield* store.find(id)
      const [author] = held === undefined ? [] : yield* deps.accounts.byIds([held.account])
      return held && author && HeldPostJson.entity(held, author, deps.settings)
    })
    const decideHere = ({ decision, id, ...audit }: typeof deciding.request.Type) => store.decide(id, decision, audit)
    const pages = yield* everywhere(listing, ({ member, query }) => store.page(query, member))
    const askToRead = yield* share(reading, (id) => Effect.map(readHere(id), (one) => one ? JSON.stringify(one) : null))
    const askToDecide = yield* share(deciding, decideHere)
    return {
      page: (query, member) => Effect.map(pages({ query, member }), (all) => Pages.merge(query, all, ({ id }) => id)),
      read: Effect.fnUntraced(function*({ account, id }) {
        const json = (yield* askToRead.owner(account, id)).answers[0]?.answer
        return json ? JSON.parse(json) as HeldPostJson.Entity : yield* readHere(id)
      }),
      decide: Effect.fnUntraced(function*(asked) {
        if (yield* decideHere(asked)) return
        // The id does not name the author, and a split may have moved the post since the id was made.
        const { answers, missing } = yield* askToDecide.all(asked)
        if (!answers.some(({ answer }) => answer)) yield* Effect.fail(missing.length > 0 ? maybeElsewhere : notFound())
      })
    }
  })
