/** An app's server creates, finds, renames and deletes its accounts by its own ids. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Apps from "@rookery/domain/apps/Apps"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { App } from "@rookery/store/apps/AppStore"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { type Answering, type DocOf, documented, type Request, type Route, route, token } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as Arrivals from "../accounts/Arrivals.ts"
import * as Renaming from "../accounts/Renaming.ts"
import * as CustomInput from "../activities/CustomInput.ts"
import { anyAccount, found } from "../RouteSteps.ts"
import { accountsPath, byServerKey } from "./AppAccess.ts"
import { notForStaff } from "./AppTokens.ts"
import * as NewAccounts from "./NewAccounts.ts"

export interface Needs extends NewAccounts.Needs, Pick<Deps, "bus" | "hydration" | "tokens"> {
  readonly moderation: ModerationStore["Service"]
}

const AppAccount = Output.entity("AppAccount", "An account of an app", () => ({
  external_id: Output.about(Output.Text, "The app's own id"),
  account: AccountSchemas.Account
}))

/** A route below `accountsPath`, which takes only a server key that acts for nobody. */
export const forServer = <A extends Answer.Answer = never, D extends Output.Answers = never>(
  method: Route["method"],
  path: string,
  doc: DocOf<A, D>,
  handle: (request: Request, app: App) => Answering<A>,
  scope = method === "GET" ? "read:accounts" : "write:accounts"
): Route =>
  documented(
    route(method, accountsPath + path, token(scope), byServerKey(handle)),
    doc
  )

const idOf = Effect.fnUntraced(function*(deps: Needs, app: App, externalId: string) {
  if (!Apps.isExternalId(externalId)) {
    return yield* Effect.fail(invalid(`Validation failed: External id ${Apps.externalIdRule}`))
  }
  const id = (yield* deps.apps.accountsOf(app.id, [externalId])).get(externalId) ?? undefined
  if (id !== undefined) yield* NewAccounts.requireHere(deps, id)
  return id
})

/** Also returns an account that is being erased. */
const linkedIn = Effect.fnUntraced(function*(deps: Needs, request: Request, app: App) {
  return yield* anyAccount(deps, yield* found(yield* idOf(deps, app, request.params[0]!)))
})

/** The account that the path names. For its app, a deleted account is gone before it is erased. */
export const accountIn = Effect.fnUntraced(function*(deps: Needs, request: Request, app: App) {
  const row = yield* linkedIn(deps, request, app)
  return yield* found((yield* deps.apps.beingErased([row.id])).size === 0 ? row : undefined)
})

/** Erasing begins within two seconds, and a small account takes no longer. */
const erasureWait = { millis: 200, times: 25 }

const stillErasing = new ApiError({
  status: 409,
  error: "The account with this id was deleted and is still being erased, try again shortly",
  retryAfter: 5
})

/** A deleted account keeps its id until it is erased, so that the webhooks about it come before those of a new one. */
const lastingIdOf = Effect.fnUntraced(function*(deps: Needs, app: App, externalId: string) {
  for (let waits = 0; waits <= erasureWait.times; waits++) {
    const id = yield* idOf(deps, app, externalId)
    if (id === undefined || (yield* deps.apps.beingErased([id])).size === 0) return id
    yield* Effect.sleep(erasureWait.millis)
  }
  return yield* Effect.fail(stillErasing)
})

const entityOf = ({ settings }: Needs, externalId: string, row: AccountRow) => ({
  external_id: externalId,
  account: AccountJson.entity(row, settings)
})

const answer = (...given: Parameters<typeof entityOf>) => Answer.json(entityOf(...given))

const idsMax = 100

const decodeIds = Input.decoder(Schema.Struct({ id: Schema.optionalKey(Input.listOf(Input.Id, idsMax)) }))

/** The link of a new account in another cell may not have been copied yet. */
const externalIdsOf = Effect.fnUntraced(function*({ apps, registry }: Needs, app: App, ids: ReadonlyArray<AccountId>) {
  const known = yield* apps.externalIdsOf(app.id, ids)
  const late = ids.filter((id) => !known.has(id) && Arrivals.isYoung(id))
  const cells = registry.appCells
  if (cells === undefined || app.spreads === null || late.length === 0) return known
  yield* Effect.forEach(new Set(late.flatMap((id) => cells.ownerOf(id) ?? [])), cells.copyLinks, {
    concurrency: "unbounded"
  })
  return yield* apps.externalIdsOf(app.id, ids)
})

const byAccountIds = (deps: Needs): Route =>
  forServer(
    "GET",
    "",
    {
      summary: "Find the app's own ids of accounts. Those that do not belong to the app are left out",
      input: decodeIds,
      fields: { id: `Ids of at most ${idsMax} accounts` },
      answer: Output.list(AppAccount)
    },
    Effect.fnUntraced(function*(request, app) {
      const ids = Input.asList<bigint>((yield* decodeIds(request.fields)).id).map((id) => AccountId.make(id))
      const own = yield* externalIdsOf(deps, app, ids)
      const erased = yield* deps.apps.beingErased([...own.keys()])
      const rows = (yield* deps.accounts.byIds([...own.keys()].filter((id) => !erased.has(id)))).toSorted((a, b) =>
        a.id < b.id ? -1 : 1
      )
      return Answer.json(rows.map((row) => entityOf(deps, own.get(row.id)!, row)))
    })
  )

const decode = Input.decoder(Schema.Struct({
  external_id: Input.orDigits(Schema.String),
  username: Input.maybe(Input.orDigits(Input.Text)),
  display_name: Input.maybe(Input.orDigits(Input.Text)),
  custom: Input.maybe(CustomInput.Custom),
  datacenter: Input.maybe(Input.orDigits(Input.Text))
}))

export const idField = { external_id: `The app's own id for the person. It ${Apps.externalIdRule}` }

const mergeCustom = (deps: Needs): Route =>
  forServer(
    "PATCH",
    "/:external_id/custom",
    {
      summary: "Merge into the custom fields of an account of the app. Whoever sees the profile can read them",
      input: CustomInput.decodeMerge,
      fields: { ...idField, custom: CustomInput.aboutMerge },
      answer: AppAccount
    },
    Effect.fnUntraced(function*(request, app) {
      const patch = yield* CustomInput.textOf((yield* CustomInput.decodeMerge(request.fields)).custom)
      const row = yield* accountIn(deps, request, app)
      if (Roles.of(row) !== "none") return yield* Effect.fail(notForStaff)
      const problem = yield* deps.apps.mergeCustom(row.id, patch)
      if (problem !== undefined) return yield* Effect.fail(CustomInput.refusal(problem))
      yield* AccountChanges.profile(deps, row)
      return answer(deps, request.params[0]!, yield* anyAccount(deps, row.id))
    })
  )

const decodeRename = Input.decoder(Schema.Struct(Renaming.parameters))

const rename = (deps: Needs & Renaming.Needs): Route =>
  forServer(
    "POST",
    "/:external_id/rename",
    {
      summary: "Change the username of an account of the app. The former name stays taken",
      input: decodeRename,
      fields: { ...idField, ...Renaming.fields },
      answer: AppAccount
    },
    Effect.fnUntraced(function*(request, app) {
      const { redirect: redirects = true, username } = yield* decodeRename(request.fields)
      const row = yield* accountIn(deps, request, app)
      if (Roles.of(row) !== "none") return yield* Effect.fail(notForStaff)
      const audit = { by: null, reason: "", app }
      yield* Renaming.rename(deps, row, { username, redirects, audit })
      yield* AccountChanges.access(deps, row)
      return answer(deps, request.params[0]!, yield* anyAccount(deps, row.id))
    })
  )

export const routes = (deps: Needs & Renaming.Needs): ReadonlyArray<Route> => {
  const newAccounts = NewAccounts.make(deps)
  return [
    forServer(
      "POST",
      "",
      {
        summary: "Create an account under the app's own id. If the id has one, it is returned unchanged",
        input: decode,
        fields: {
          ...idField,
          custom: `A JSON object of at most ${CustomFields.bytesMax} bytes, which is part of the profile`,
          datacenter: "The name of the cell or datacenter that stores the account. It cannot move later",
          username: "Letters, digits and underscores. Default: `user_` and random characters"
        },
        answer: AppAccount,
        errors: { 409: "The id's deleted account is still being erased" }
      },
      Effect.fnUntraced(function*(request, app) {
        const { custom: given, datacenter, display_name: displayName, external_id: externalId, username } =
          yield* decode(
            request.fields
          )
        const custom = given ? yield* CustomInput.textOf(given) : undefined
        const existing = yield* lastingIdOf(deps, app, externalId)
        if (existing !== undefined) yield* NewAccounts.requireChosenHere(deps, datacenter || undefined)
        const id = existing ??
          (yield* newAccounts.exactly(app, externalId, {
            custom: CustomFields.hasAny(custom) ? custom : undefined,
            datacenter: datacenter || undefined,
            displayName: displayName ?? undefined,
            username: username ?? undefined
          }))
        return answer(deps, externalId, yield* anyAccount(deps, id))
      })
    ),
    byAccountIds(deps),
    mergeCustom(deps),
    rename(deps),
    forServer(
      "GET",
      "/:external_id",
      { summary: "Find an account by the app's own id", fields: idField, answer: AppAccount },
      (request, app) => Effect.map(accountIn(deps, request, app), (row) => answer(deps, request.params[0]!, row))
    ),
    forServer(
      "DELETE",
      "/:external_id",
      {
        summary: "Delete an account of the app for good. It is hidden at once, and erased in the background",
        fields: idField,
        answer: Output.empty
      },
      Effect.fnUntraced(function*(request, app) {
        const row = yield* linkedIn(deps, request, app)
        if (Roles.of(row) !== "none") return yield* Effect.fail(notForStaff)
        yield* deps.accounts.requestRemoval(row.id)
        yield* deps.moderation.hideDeleted(row.id, "delete_app_account", {
          by: null,
          reason: `deleted by the app ${app.name}`
        })
        yield* AccountChanges.access(deps, row)
        return Answer.json({})
      })
    )
  ]
}
