/** Suggests people to follow, with the reason. */
import type { Suggestion } from "@rookery/protocol/Relationships"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import { documented, extra, personal, type Route } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import type { Account } from "../auth/Identity.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import * as FollowGraph from "./FollowGraph.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "calls" | "overload" | "settings"> {
  readonly graph: GraphStore["Service"]
  readonly relations: RelationStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const pageDefault = 40
const pageMost = 80
const sparePeople = 40

const decode = Input.decoder(Schema.Struct({ limit: Schema.optionalKey(Input.WholeNumber) }))

/** The contract's names for the reasons. */
const sources: Readonly<Record<Suggestion["reason"], string>> = {
  friends: "friends_of_friends",
  similar: "similar_to_recently_followed",
  tags: "most_interactions",
  popular: "most_followed"
}

interface Found {
  readonly row: AccountRow
  readonly reason: Suggestion["reason"]
  readonly followedBy: FollowGraph.FoundPeople
}

/** Leaves out people whom the viewer has followed or asked in the meantime. */
const strangersAmong = (deps: Needs, me: Account, rows: ReadonlyArray<AccountRow>) =>
  Effect.map(
    rows.length === 0 ? Effect.succeed([]) : deps.relations.between(me.id, rows.map(({ id }) => id)),
    (relations) => new Set(relations.filter(({ following, requested }) => !following && !requested).map(({ id }) => id))
  )

/**
 * The same active people for everybody, since a busy server ranks nothing for a single person. Returns spare ones, as
 * the viewer may follow some.
 */
const popular = (deps: Needs, me: Account, limit: number) =>
  Effect.gen(function*() {
    const ids = yield* deps.searchAndTrends.directory("active", true)
    const first = ids.slice(0, limit + sparePeople)
    const rows = (yield* deps.accounts.byIds(first)).toSorted((one, other) =>
      first.indexOf(one.id) - first.indexOf(other.id)
    )
    const [dismissed] = yield* deps.graph.lists("dismissed", [me.no])
    return rows.filter(({ no }) => no !== me.no && dismissed?.numbers.includes(no) !== true).map((
      { no }
    ): Suggestion => ({ no, reason: "popular", followedBy: { count: 0, people: [] } }))
  })

const forPerson = (deps: Needs, me: Account, limit: number) =>
  Effect.flatMap(
    FollowGraph.viewerOf(deps, me),
    (viewer) => deps.calls.relationships.suggest(viewer, viewer.tags, limit)
  )

const find = (deps: Needs, me: Account, limit: number) =>
  Effect.gen(function*() {
    const suggested = yield* deps.overload.isSaving() ? popular(deps, me, limit) : forPerson(deps, me, limit)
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
      return row === undefined || !row.discoverable || row.limited === true || !strangers.has(row.id)
        ? []
        : [{ row, reason, followedBy: FollowGraph.withAccounts(followedBy, open) }]
    }).slice(0, limit)
  })

const entity = (deps: Needs, row: AccountRow) => AccountJson.entity(row, deps.settings)

const list = (deps: Needs, pattern: string, present: (found: Found) => unknown) =>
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
  list(deps, "/api/v1/suggestions", ({ row }) => entity(deps, row)),
  list(deps, "/api/v2/suggestions", ({ reason, row }) => ({
    account: entity(deps, row),
    source: "global",
    sources: [sources[reason]]
  })),
  documented(
    list(deps, "/api/x/suggestions", ({ followedBy: { count, people }, reason, row }) => ({
      account: entity(deps, row),
      reason,
      count,
      followed_by: people.map((person) => entity(deps, person))
    })),
    {
      summary: "People whom you may want to follow, with the reason",
      fields: { limit: `How many, from 1 to ${pageMost}; the default is ${pageDefault}` },
      answer:
        'A list of `{"account", "reason", "count", "followed_by"}`. `count` says how many people whom you follow also follow this one, and ' +
        "`followed_by` has up to three of them. `reason`: `friends` for these people, `similar` for people who follow the same accounts as you, `tags` for " +
        "posts with hashtags that you follow, `popular` for the number of followers"
    }
  ),
  dismiss(deps)
]
