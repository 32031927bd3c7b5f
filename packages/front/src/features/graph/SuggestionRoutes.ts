/** Suggests people to follow, with the reason. */
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { Suggestion } from "@rookery/protocol/Relationships"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, personal, type Route } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import type { Account } from "../auth/Identity.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import * as FollowGraph from "./FollowGraph.ts"
import * as GraphSchemas from "./GraphSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "calls" | "overload" | "settings"> {
  readonly graph: GraphStore["Service"]
  readonly relations: RelationStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const pageDefault = 40
const pageMost = 80
const sparePeople = 40

const decode = Input.decoder(Schema.Struct({ limit: Schema.optionalKey(Input.WholeNumber) }))

type Reason = Suggestion["reason"] | "featured"

/** The contract's names for the reasons. */
const sources: Readonly<Record<Reason, string>> = {
  featured: "featured",
  friends: "friends_of_friends",
  similar: "similar_to_recently_followed",
  tags: "most_interactions",
  popular: "most_followed"
}

interface Found {
  readonly row: AccountRow
  readonly reason: Reason
  readonly followedBy: FollowGraph.FoundPeople
}

/** Leaves out people whom the viewer has followed or asked in the meantime. */
const strangersAmong = (deps: Needs, me: Account, rows: ReadonlyArray<AccountRow>) =>
  Effect.map(
    rows.length === 0 ? Effect.succeed([]) : deps.relations.between(me.id, rows.map(({ id }) => id)),
    (relations) => new Set(relations.filter(({ following, requested }) => !following && !requested).map(({ id }) => id))
  )

/** Suggests accounts in the order of `ids`, except the viewer and those whom they have dismissed. */
const inOrder = <R extends Reason>(deps: Needs, me: Account, ids: ReadonlyArray<AccountId>, reason: R) =>
  Effect.gen(function*() {
    if (ids.length === 0) return []
    const rows = (yield* deps.accounts.byIds(ids)).toSorted((one, other) => ids.indexOf(one.id) - ids.indexOf(other.id))
    const [dismissed] = yield* deps.graph.lists("dismissed", [me.no])
    return rows.filter(({ no }) => no !== me.no && dismissed?.numbers.includes(no) !== true)
      .map(({ no }) => ({ no, reason, followedBy: { count: 0, people: [] } }))
  })

const featured = (deps: Needs, me: Account) =>
  inOrder(deps, me, optionsOf(deps.settings).suggested_accounts.map((id) => AccountId.make(BigInt(id))), "featured")

/**
 * The same active people for everybody, since a busy server ranks nothing for a single person. Returns spare ones, as
 * the viewer may follow some.
 */
const popular = (deps: Needs, me: Account, limit: number) =>
  Effect.gen(function*() {
    const ids = yield* deps.searchAndTrends.directory("active", true)
    const found: ReadonlyArray<Suggestion> = yield* inOrder(deps, me, ids.slice(0, limit + sparePeople), "popular")
    if (!optionsOf(deps.settings).spam_protection) return found
    const discounted = yield* deps.graph.discountedAmong(found.map(({ no }) => no))
    return found.filter(({ no }) => !discounted.has(no))
  })

const forPerson = (deps: Needs, me: Account, limit: number) =>
  Effect.flatMap(
    FollowGraph.viewerOf(deps, me),
    (viewer) =>
      deps.calls.relationships.suggest(
        { ...viewer, isProtected: optionsOf(deps.settings).spam_protection },
        viewer.tags,
        limit
      )
  )

const find = (deps: Needs, me: Account, limit: number) =>
  Effect.gen(function*() {
    const first = yield* featured(deps, me)
    const ranked = yield* deps.overload.isSaving() ? popular(deps, me, limit) : forPerson(deps, me, limit)
    const suggested = [...first, ...ranked.filter(({ no }) => !first.some((one) => one.no === no))]
    const rows = yield* FollowGraph.load(
      deps,
      me,
      suggested.flatMap(({ followedBy, no }) => [no, ...followedBy.people]),
      true
    )
    const strangers = yield* strangersAmong(deps, me, suggested.flatMap(({ no }) => rows.get(no) ?? []))
    // The runner may learn a moment later that somebody hides their follows.
    const open = new Map([...rows].filter(([, row]) => !row.hideCollections))
    return suggested.flatMap(({ followedBy, no, reason }): ReadonlyArray<Found> => {
      const row = rows.get(no)
      // The rank and the reason of a private group would tell that the viewer's followees are in it.
      if (row !== undefined && reason !== "featured" && Groups.isPrivateAccount(row)) return []
      return row === undefined || !row.discoverable || row.limited === true || !strangers.has(row.id)
        ? []
        : [{ row, reason, followedBy: FollowGraph.withAccounts(followedBy, open) }]
    }).slice(0, limit)
  })

const entity = (deps: Needs, row: AccountRow) => AccountJson.entity(row, deps.settings)

const list = <const A>(deps: Needs, pattern: string, present: (found: Found) => A) =>
  extra(personal("GET", pattern, "read", (request, me) =>
    Effect.gen(function*() {
      const { limit } = Input.offsetBounds(yield* decode(request.fields), pageDefault, pageMost)
      return Answer.json((yield* find(deps, me, limit)).map(present))
    })))

/** Answers the same whether the person was suggested or not, as Mastodon does. */
const dismiss = (deps: Needs) =>
  personal("DELETE", "/api/v1/suggestions/:id", "write:accounts", (request, me) =>
    Effect.gen(function*() {
      yield* deps.calls.relationships.dismiss(me, yield* Input.accountId(request.params[0]!))
      return Answer.json({})
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps, "/api/v1/suggestions", ({ row }) => entity(deps, row)), {
    summary: "People whom I may want to follow, for older clients",
    input: decode,
    answer: Output.partial(Output.list(AccountSchemas.Account))
  }),
  documented(
    list(deps, "/api/v2/suggestions", ({ reason, row }) => ({
      account: entity(deps, row),
      source: reason === "featured" ? "staff" : "global",
      sources: [sources[reason]]
    })),
    {
      summary: "People whom I may want to follow",
      input: decode,
      answer: Output.partial(Output.list(GraphSchemas.Suggestion))
    }
  ),
  documented(
    list(deps, "/api/x/suggestions", ({ followedBy: { count, people }, reason, row }) => ({
      account: entity(deps, row),
      reason,
      count,
      followed_by: people.map((person) => entity(deps, person))
    })),
    {
      summary: "People whom you may want to follow, with the reason",
      input: decode,
      fields: { limit: `How many, from 1 to ${pageMost}; the default is ${pageDefault}` },
      answer: Output.partial(Output.list(GraphSchemas.ExplainedSuggestion))
    }
  ),
  documented(dismiss(deps), { summary: "Do not suggest this account again", answer: Output.empty })
]
