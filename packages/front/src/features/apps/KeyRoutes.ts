/** The owner's routes for apps and their keys. */
import * as Apps from "@rookery/domain/apps/Apps"
import type { AppStore } from "@rookery/store/apps/AppStore"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, Record, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Request, Route } from "../../http/Route.ts"
import * as AuthChanges from "../auth/AuthChanges.ts"
import { actOf, decodeReason, forRole } from "../moderation/AdminAccess.ts"
import { found, idIn } from "../RouteSteps.ts"
import * as AppJson from "./AppJson.ts"
import * as KeyFormat from "./KeyFormat.ts"
import * as Management from "./Management.ts"

interface Needs extends Pick<Deps, "accounts" | "bus" | "tokens"> {
  readonly apps: AppStore["Service"]
  readonly featureLevels: FeatureLevelStore["Service"]
}

const forOwner = forRole("owner")

const decodeApp = Input.decoder(Schema.Struct({ name: Input.Text, spread_accounts: Schema.optionalKey(Input.Flag) }))
const decodeChange = Input.decoder(Schema.Struct({
  spread_accounts: Schema.optionalKey(Input.Flag),
  ...Record.map(Apps.switches, () => Schema.optionalKey(Input.Flag))
}))

const spreadField = {
  spread_accounts:
    "Whether its new accounts are spread over the cells of its site, instead of staying in the app's cell"
}

const OptionalNumber = Input.maybe(Schema.Union([Schema.Literal(""), Input.WholeNumber]))

const numberOf = (value: number | string | null | undefined): number | undefined =>
  (value ?? "") === "" ? undefined : Number(value)

const decodeKey = Input.decoder(Schema.Struct({
  kind: Schema.Literals(Apps.keyKinds),
  scopes: Schema.optionalKey(Schema.String),
  days: OptionalNumber,
  requests_per_minute: OptionalNumber
}))

const appIn = ({ apps }: Needs, request: Request) =>
  Effect.flatMap(idIn(request), (id) => Effect.flatMap(apps.all, (all) => found(all.find((app) => app.id === id))))

const appRoutes = (deps: Needs): ReadonlyArray<Route> => [
  forOwner(deps, "GET", "apps", "admin:read", {
    summary: "The apps that have accounts of their own, with their keys",
    answer: Output.list(AppJson.OwnApp)
  }, () =>
    Effect.map(
      Effect.all([deps.apps.all, deps.apps.keys]),
      ([apps, keys]) => Answer.json(apps.map((app) => AppJson.app(app, keys)))
    )),
  forOwner(
    deps,
    "POST",
    "apps",
    "admin:write",
    {
      summary: "Add an app",
      input: [decodeApp, decodeReason],
      fields: { name: `Its posts show it as their application. At most ${Apps.nameMax} characters`, ...spreadField },
      answer: AppJson.OwnApp
    },
    Effect.fnUntraced(function*(request, me) {
      const { name, spread_accounts: spreads = false } = yield* decodeApp(request.fields)
      return Answer.json(
        AppJson.app(yield* Management.addAppWith(deps.apps, name, spreads, yield* actOf(request, me)), [])
      )
    })
  ),
  forOwner(
    deps,
    "PATCH",
    "apps/:id",
    "admin:write",
    {
      summary: "Change an app's switches, or where its new accounts go. Those that exist stay where they are",
      input: [decodeChange, decodeReason],
      fields: { ...spreadField, ...Record.map(Apps.switches, (effect) => `Whether ${effect}`) },
      answer: AppJson.OwnApp
    },
    Effect.fnUntraced(function*(request, me) {
      const before = yield* appIn(deps, request)
      const { spread_accounts: spreads, ...switches } = yield* decodeChange(request.fields)
      if (spreads === undefined && Object.keys(switches).length === 0) return yield* refuse("Name a field to change")
      const audit = yield* actOf(request, me)
      const switched = yield* Management.setSwitches(deps.apps, deps.featureLevels, before, switches, audit)
      const app = spreads === undefined ? switched : yield* deps.apps.setSpreads(switched, spreads, audit)
      yield* deps.tokens.grants.keys.reload
      return Answer.json(AppJson.app(app, yield* deps.apps.keys))
    })
  ),
  forOwner(
    deps,
    "DELETE",
    "apps/:id",
    "admin:write",
    {
      summary: "Remove an app",
      input: decodeReason,
      answer: Output.empty,
      errors: { 422: "It has keys, accounts or groups" }
    },
    Effect.fnUntraced(function*(request, me) {
      yield* Management.removeApp(deps.apps, yield* appIn(deps, request), yield* actOf(request, me))
      return Answer.json({})
    })
  )
]

const keyRoutes = (deps: Needs): ReadonlyArray<Route> => [
  forOwner(
    deps,
    "POST",
    "apps/:id/keys",
    "admin:write",
    {
      summary: "Create a key. Only this answer has its secret",
      input: [decodeKey, decodeReason],
      fields: {
        kind: "The app's server sends a `server` key itself. With a `signing` key, it signs tokens for its users",
        scopes:
          `Separated by spaces. Only a server key can have \`${Apps.moderateScope}\`. Default: \`${Apps.defaultScopes}\``,
        days: `After how many days it expires, at most ${Apps.keyDaysMax}. Default: never`,
        requests_per_minute:
          `For all its requests together. Default: ${Apps.serverRequestsPerMinute} for a server key, none for a signing key`
      },
      answer: AppJson.NewKey
    },
    Effect.fnUntraced(function*(request, me) {
      const app = yield* appIn(deps, request)
      const { days, kind, requests_per_minute: perMinute, scopes } = yield* decodeKey(request.fields)
      const terms = { kind, scopes, days: numberOf(days), requestsPerMinute: numberOf(perMinute) }
      const { key, secret } = yield* Management.createKey(deps.apps, app, terms, yield* actOf(request, me))
      return Answer.json({ ...AppJson.key(key), secret })
    })
  ),
  forOwner(
    deps,
    "DELETE",
    "apps/:id/keys/:key",
    "admin:write",
    { summary: "Revoke a key. Its signed tokens and open streams end too", input: decodeReason, answer: Output.empty },
    Effect.fnUntraced(function*(request, me) {
      const app = yield* idIn(request)
      const named = request.params[1]
      const key = (yield* deps.apps.keys).find((one) => one.id === named)
      // An earlier request may have deleted the key, and failed before its invalidation.
      if (key === undefined && KeyFormat.isKeyId(named)) yield* AuthChanges.keyRevoked(deps, named)
      const { id } = yield* found(key?.app === app ? key : undefined)
      yield* deps.apps.revokeKey(id, yield* actOf(request, me))
      yield* AuthChanges.keyRevoked(deps, id)
      return Answer.json({})
    })
  )
]

export const routes = (deps: Needs): ReadonlyArray<Route> => [...appRoutes(deps), ...keyRoutes(deps)]
