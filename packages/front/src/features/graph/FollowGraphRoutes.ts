/** Common follows, and the chain of follows between two people. Both are Rookery's own additions to the API. */
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, personal, type Request, type Route, withRateClass } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import { activeAccount } from "../RouteSteps.ts"
import * as FollowGraph from "./FollowGraph.ts"

type Needs = Pick<Deps, "accounts" | "blocksAndMutes" | "calls" | "settings">

const pageDefault = 40
const pageMost = 80

const decodeCommon = Input.decoder(Schema.Struct({ with: Input.MaybeId, limit: Schema.optionalKey(Input.WholeNumber) }))
const decodePath = Input.decoder(Schema.Struct({ to: Input.Id }))

const inPath = (deps: Needs, request: Request) =>
  Effect.flatMap(Input.accountId(request.params[0]!), (id) => activeAccount(deps, id))

const entities = (deps: Needs, people: ReadonlyArray<AccountRow>) =>
  people.map((row) => AccountJson.entity(row, deps.settings))

const common = (deps: Needs) =>
  personal("GET", "/api/x/accounts/:id/common", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodeCommon(request.fields)
      const { limit } = Input.offsetBounds(
        input.limit === undefined ? {} : { limit: input.limit },
        pageDefault,
        pageMost
      )
      const one = yield* inPath(deps, request)
      const other = yield* activeAccount(deps, yield* Input.accountId(String(Input.idOf(input.with) ?? me.id)))
      if (one.id === other.id) return yield* Effect.fail(invalid("Validation failed: with: must be another account"))
      const found = yield* deps.calls.relationships.common(
        yield* FollowGraph.viewerOf(deps, me),
        one.no,
        other.no,
        limit
      )
      const { count, people } = FollowGraph.withAccounts(found, yield* FollowGraph.load(deps, me, found.people))
      return Answer.json({ count, accounts: entities(deps, people) })
    }))

/**
 * Ends of a chain may hide their follows, if the chain is a single follow of the caller or by the caller. So the runner
 * alone decides here.
 */
const path = (deps: Needs) =>
  personal("GET", "/api/x/accounts/:id/path", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const { to } = yield* decodePath(request.fields)
      const from = yield* inPath(deps, request)
      const target = yield* activeAccount(deps, yield* Input.accountId(String(to)))
      if (target.id === from.id) return yield* Effect.fail(invalid("Validation failed: to: must be another account"))
      const chain = yield* deps.calls.relationships.path(yield* FollowGraph.viewerOf(deps, me), from.no, target.no)
      const rows = yield* FollowGraph.load(deps, me, chain, true)
      return Answer.json(entities(deps, chain.every((no) => rows.has(no)) ? chain.map((no) => rows.get(no)!) : []))
    }))

/** One question can load a thousand lists of follows. */
const asSearch = <A extends Answer.Answer>(route: Route<A>): Route<A> => extra(withRateClass("search", route))

export const routes = (deps: Needs): ReadonlyArray<Route> =>
  [
    documented(common(deps), {
      summary: "The accounts that two people both follow",
      input: decodeCommon,
      fields: {
        with: "The id of the other person; you by default",
        limit: `How many accounts to return, from 1 to ${pageMost}; the default is ${pageDefault}`
      },
      answer: Output.partial(Output.object({
        count: Output.Count,
        accounts: Output.about(Output.list(AccountSchemas.Account), "Without follows that you may not see")
      }))
    }),
    documented(path(deps), {
      summary: "The shortest chain of follows from one person to another, of up to three follows",
      input: decodePath,
      fields: { to: "The id of the person at the end" },
      answer: Output.partial(Output.json(
        Output.list(AccountSchemas.Account),
        "The chain with both ends. Empty if there is none that you may see"
      ))
    })
  ].map(asSearch)
