/** Finds an app's posts by its own ids, and acts on them as their authors, in whichever cell those are. */
import { PostId } from "@rookery/domain/ids/Ids"
import type { App, AppStore, Found, Wanted } from "@rookery/store/apps/AppStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Predicate, Schema, type Scope } from "effect"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, loginDisabled, notFound, unavailable } from "../../../http/Errors.ts"
import type { Request, Route } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import { notForStaff } from "../AppTokens.ts"
import * as NewAccounts from "../NewAccounts.ts"

interface Needs extends Pick<Deps, "registry"> {
  readonly apps: AppStore["Service"]
}

/** The most posts that one search returns. One more tells that there are too many. */
export const foundMax = 200

/** The routes that do the work, so that many posts at once follow the same rules as one. */
const actions = {
  read: "GET /api/v1/statuses/:id",
  edit: "PUT /api/v1/statuses/:id",
  merge: "PATCH /api/x/statuses/:id/custom",
  narrow: "PUT /api/x/statuses/:id/audience",
  delete: "DELETE /api/v1/statuses/:id"
}

export type Action = keyof typeof actions

const finding = {
  name: "app-posts",
  request: Schema.Struct({
    app: Schema.BigInt,
    wanted: Schema.Array(Schema.Struct({
      id: Schema.optionalKey(Schema.BigInt),
      externalId: Schema.optionalKey(Schema.String),
      author: Schema.optionalKey(Schema.String)
    }))
  }),
  answer: Schema.Array(Schema.Struct({ place: Schema.Int, author: Schema.String, id: PostId }))
}

const acting = {
  name: "app-post-action",
  isWrite: true,
  request: Schema.Struct({
    app: Schema.BigInt,
    author: Schema.String,
    id: PostId,
    action: Schema.Literals(Object.keys(actions) as Array<Action>),
    /** The fields of the request, as JSON. */
    input: Schema.String
  }),
  answer: Schema.Struct({ status: Schema.Int, body: Schema.String }),
  millis: 5_000
}

type Act = typeof acting.request.Type

/** What the route has answered. The body is JSON. */
export type Outcome = typeof acting.answer.Type

export interface Search {
  readonly found: ReadonlyArray<Found>
  /** Why there is nothing for this one: 404, or 503 if a cell that did not answer may have it. */
  readonly failureOf: (wanted: Wanted) => ApiError
}

export interface AppPosts {
  readonly find: (app: App, wanted: ReadonlyArray<Wanted>) => Effect.Effect<Search, StoreError>
  readonly act: (app: App, post: Found, action: Action, input?: object) => Effect.Effect<Outcome, StoreError>
}

const cellAway = unavailable("The cell of this post cannot be reached at the moment, try again shortly", 1)

export const outcomeOf = ({ error, status }: ApiError): Outcome => ({ status, body: JSON.stringify({ error }) })

const requestOf = ({ method, pattern }: Route, account: Account, { app, id, input }: Act): Request => ({
  method,
  path: pattern.replace(":id", String(id)),
  rawQuery: "",
  params: [String(id)],
  headers: {},
  address: () => "",
  isGone: () => false,
  fields: JSON.parse(input),
  files: new Map(),
  identity: { tokenHash: "", appId: 0n, scopes: new Set(), account, suspended: false, isLimited: false, batchOf: app }
})

export const make = (deps: Needs, routes: ReadonlyArray<Route>): Effect.Effect<AppPosts, never, Scope.Scope> =>
  Effect.gen(function*() {
    const byName = new Map(routes.map((route) => [`${route.method} ${route.pattern}`, route]))

    const findHere = ({ app, wanted }: typeof finding.request.Type) => deps.apps.postsOf(app, wanted, foundMax + 1)

    const actHere = Effect.fnUntraced(function*(act: Act) {
      const [person] = yield* deps.apps.actedFor([{ app: act.app, externalId: act.author }])
      if (person === undefined || person.isSuspended) return yield* Effect.fail(person ? loginDisabled : notForStaff)
      const route = byName.get(actions[act.action])!
      const account = { id: person.id, no: person.no, shard: person.shard }
      const { body, status } = yield* route.handle(requestOf(route, account, act))
      return { status, body: Buffer.from(body).toString() }
    }, Effect.catchTag("ApiError", (error) => Effect.succeed(outcomeOf(error))))

    const { share } = yield* ScatterGather
    const [finder, actor] = [yield* share(finding, findHere), yield* share(acting, actHere)]

    /** Asks only the cells of the authors, unless one is not named, or so new that it is not known here yet. */
    const findElsewhere = Effect.fnUntraced(function*({ chosen = [], id: app }: App, wanted: ReadonlyArray<Wanted>) {
      const authors = yield* deps.apps.accountsOf(app, wanted.flatMap(({ author }) => author ?? []))
      const ownerIds = wanted.map(({ author, id }) => id ?? authors.get(author ?? ""))
      const { answers, missing } = yield* ownerIds.includes(undefined)
        ? finder.all({ app, wanted }, chosen.length === 0 ? "site" : undefined)
        : finder.owners(ownerIds.filter(Predicate.isNotNullish), () => ({ app, wanted }))
      const failureOf = ({ author = "" }: Wanted): ApiError => {
        const account = authors.get(author)
        const isHere = account === null || (account !== undefined && NewAccounts.isHere(deps, account))
        return missing.length === 0 || isHere ? notFound() : cellAway
      }
      return { found: answers.flatMap(({ answer }) => answer), failureOf }
    })

    return {
      find: Effect.fnUntraced(function*(app, wanted) {
        const here = yield* findHere({ app: app.id, wanted })
        if ((app.spreads ?? null) === null) return { found: here, failureOf: () => notFound() }
        const { failureOf, found } = yield* findElsewhere(app, wanted)
        return { found: [...here, ...found], failureOf }
      }),
      act: Effect.fnUntraced(function*(app, { author, id }, action, input = {}) {
        const act = { app: app.id, author, id, action, input: JSON.stringify(input) }
        const { answers: [done], missing } = yield* actor.owner(id, act)
        return done?.answer ?? (missing.length > 0 ? outcomeOf(cellAway) : yield* actHere(act))
      })
    }
  })
