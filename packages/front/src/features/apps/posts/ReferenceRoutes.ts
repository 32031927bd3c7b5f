/**
 * Lets routes take an app's own ids (`References.ts` in `domain`). A reference is replaced by our id before the handler
 * runs, so it allows nothing that our id would not.
 */
import * as Apps from "@rookery/domain/apps/Apps"
import * as References from "@rookery/domain/apps/References"
import { AppId } from "@rookery/domain/ids/Ids"
import * as ExternalIds from "@rookery/domain/posts/ExternalIds"
import type { App, AppStore } from "@rookery/store/apps/AppStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, forbidden, invalid } from "../../../http/Errors.ts"
import * as Fields from "../../../http/input/Fields.ts"
import type { Handler, Request, Route } from "../../../http/Route.ts"
import { found } from "../../RouteSteps.ts"
import * as AccountLinks from "../AccountLinks.ts"
import type { Key } from "../Keys.ts"
import type { AppPosts } from "./AppPosts.ts"

interface Needs extends Pick<Deps, "registry"> {
  readonly appPosts: AppPosts
  readonly apps: AppStore["Service"]
  readonly posts: PostStore["Service"]
}

type Resolve = (deps: Needs, request: Request, reference: string) => Effect.Effect<bigint, ApiError | StoreError>

const needsServerKey = forbidden(
  "Naming others by the app's ids needs a server key, or a signed token of an app with the switch public_ids"
)

/** People hold signed tokens, and by default must not learn which account has which of the app's ids. */
const appOf = (key: Key | undefined): Effect.Effect<App, ApiError> =>
  key !== undefined && (key.kind === "server" || key.app.switches.includes("public_ids"))
    ? Effect.succeed(key.app)
    : Effect.fail(needsServerKey)

const malformed = invalid("Validation failed: A post's reference is ext:AUTHOR:POST, with the app's ids of both")

const ofPost: Resolve = Effect.fnUntraced(function*({ appPosts, posts }, { identity }, text) {
  const reference = References.parsePost(text)
  if (reference === undefined) return yield* Effect.fail(malformed)
  const { author, externalId } = reference
  const key = identity?.key
  if (identity?.account !== undefined && (author === "" || identity.tokenHash === `${key?.id}:${author}`)) {
    const requestKey = ExternalIds.requestKey(AppId.make(identity.appId), externalId)
    return yield* found(yield* posts.byRequestKey(identity.account.id, requestKey))
  }
  const { failureOf, found: [post] } = yield* appPosts.find(yield* appOf(key), [reference])
  return post?.id ?? (yield* Effect.fail(failureOf(reference)))
})

/** Resolves `ext:` and an id of an account or a group. */
const byId = (
  find: (deps: Needs, app: App, externalId: string) => Effect.Effect<bigint | null | undefined, ApiError | StoreError>
): Resolve =>
  Effect.fnUntraced(function*(deps, { identity }, text) {
    const app = yield* appOf(identity?.key)
    const externalId = text.slice(References.prefix.length)
    return yield* found(Apps.isExternalId(externalId) ? (yield* find(deps, app, externalId)) ?? undefined : undefined)
  })

const ofAccount = byId((deps, app, id) => Effect.map(AccountLinks.find(deps, app, [id]), (links) => links.get(id)))
const ofGroup = byId(AccountLinks.findGroup)

type Kind = readonly [Resolve, description: string]

const postKind: Kind = [
  ofPost,
  "A post's id, or `ext:AUTHOR:POST` with the app's own ids. `ext::POST` is the caller's post"
]
const accountKind: Kind = [ofAccount, "An account's id, or `ext:` and the app's own id"]
const groupKind: Kind = [ofGroup, "A group's id, or `ext:` and the app's own id"]

/** By the segment of the path before `:id`. */
const kinds: ReadonlyMap<string, Kind> = new Map([
  ["statuses", postKind],
  ["posts", postKind],
  ["polls", postKind],
  ["accounts", accountKind],
  ["groups", groupKind]
])

/** The fields that name posts, accounts or groups, by route. */
const fieldsByRoute: ReadonlyArray<readonly [route: string, readonly [Kind, ...names: Array<string>]]> = [
  ["POST /api/v1/statuses", [groupKind, "group_id"]],
  ["PUT /api/v1/statuses/:id", [groupKind, "group_id"]],
  ["GET /api/v2/search", [groupKind, "group_id"]],
  ["POST /api/v1/statuses", [postKind, "in_reply_to_id", "quoted_status_id"]],
  ["GET /api/x/timelines/home/explain", [postKind, "status_id"]],
  ["GET /api/v1/accounts", [accountKind, "id"]],
  ["GET /api/v1/accounts/relationships", [accountKind, "id"]],
  ["GET /api/v1/accounts/familiar_followers", [accountKind, "id"]],
  ["POST /api/v1/lists/:id/accounts", [accountKind, "account_ids"]],
  ["DELETE /api/v1/lists/:id/accounts", [accountKind, "account_ids"]],
  ["POST /api/v1/reports", [accountKind, "account_id"]]
]

/** For each request. Each reference costs a query. */
const referencesMax = 100

const tooMany = invalid(`Validation failed: A request can have at most ${referencesMax} of the app's own ids`)

const isReference = (value: unknown): value is string =>
  typeof value === "string" && value.startsWith(References.prefix)

const inPath = (deps: Needs, resolve: Resolve, handle: Handler): Handler => (request) =>
  request.params[0]!.startsWith(References.prefix)
    ? Effect.flatMap(
      resolve(deps, request, request.params[0]!),
      (id) => handle({ ...request, params: request.params.with(0, String(id)) })
    )
    : handle(request)

const inFields =
  (deps: Needs, resolve: Resolve, names: ReadonlyArray<string>, handle: Handler): Handler => (request) => {
    const references = Fields.valuesOf(request.fields, names).filter(isReference)
    if (references.length === 0) return handle(request)
    if (references.length > referencesMax) return Effect.fail(tooMany)
    return Effect.flatMap(
      Effect.forEach(
        references,
        (text) => Effect.map(resolve(deps, request, text), (id) => [text, String(id)] as const)
      ),
      (ids) => handle({ ...request, fields: Fields.replaced(request.fields, names, new Map(ids)) })
    )
  }

const described = (route: Route, handle: Handler, names: ReadonlyArray<string>, sentence: string): Route => ({
  ...route,
  handle,
  ...route.doc && {
    doc: { ...route.doc, fields: { ...Object.fromEntries(names.map((name) => [name, sentence])), ...route.doc.fields } }
  }
})

/** Returns other routes unchanged. */
export const addTo = (deps: Needs, plain: Route): Route => {
  let route = plain
  for (const [name, [[resolve, description], ...names]] of fieldsByRoute) {
    if (name !== `${route.method} ${route.pattern}`) continue
    route = described(route, inFields(deps, resolve, names, route.handle), names, description)
  }
  const [, root, , segment = "", parameter] = route.pattern.split("/")
  const kind = root === "api" && parameter === ":id" && route.access.kind !== "open" ? kinds.get(segment) : undefined
  return kind === undefined ? route : described(route, inPath(deps, kind[0], route.handle), ["id"], kind[1])
}
