/** Creates the accounts of apps. They have no password and no address, and the rules for sign-up do not apply. */
import * as Usernames from "@rookery/domain/internal/accounts/Usernames"
import { AccountId } from "@rookery/domain/internal/ids/Ids"
import { displayNameMax } from "@rookery/domain/internal/Limits"
import * as TextLength from "@rookery/domain/internal/text/TextLength"
import type { App, AppStore } from "@rookery/store/internal/apps/AppStore"
import type { IdSource } from "@rookery/store/internal/ids/IdSource"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import type { Deps } from "../../Deps.ts"
import { type ApiError, invalid, unavailable } from "../../http/Errors.ts"
import { makeAccount, usernameProblem } from "../signUp/SignUpRoutes.ts"

export interface Needs extends Pick<Deps, "accounts" | "directory" | "registry" | "settings"> {
  readonly apps: AppStore["Service"]
  readonly ids: IdSource["Service"]
}

export interface Names {
  readonly username: string | undefined
  readonly displayName: string | undefined
}

type Create = (app: App, externalId: string, names: Names) => Effect.Effect<AccountId, ApiError | StoreError>

/** With an underscore and ten random digits, a name stays within the limit of 30 characters. */
const stemMax = 19

const withRandomEnd = (stem: string): string => `${stem}_${randomBytes(5).toString("hex")}`

/** A name that is reserved for an account which does not exist yet may be that of a concurrent request for this id. */
const reservationWait = { millis: 100, times: 10 }

const refuse = (field: string, problem: string) => Effect.fail(invalid(`Validation failed: ${field} ${problem}`))

/** Each function returns the account that has the id afterwards, also if a concurrent request has made it. */
export const make = (deps: Needs): { readonly exactly: Create; readonly withAnyName: Create } => {
  const isReserved = Usernames.makeIsReserved(deps.settings.reservedUsernames ?? Usernames.reservedByDefault)

  /** Returns undefined if somebody else has the name. */
  const attempt = Effect.fnUntraced(function*(app: App, externalId: string, username: string, displayName: string) {
    const id = AccountId.make(yield* Effect.mapError(deps.ids.mint, () => unavailable()))
    const created = yield* makeAccount(deps, {
      id,
      shard: deps.directory.shardOf(String(id)),
      username,
      displayName,
      email: null,
      passwordHash: null,
      admin: false,
      ofApp: { app: app.id, externalId }
    })
    if (typeof created !== "string") return id
    for (let waits = 0;; waits++) {
      const holder = yield* deps.accounts.byUsername(username)
      const made = (yield* deps.apps.accountsOf(app.id, [externalId])).get(externalId) ?? undefined
      if (made !== undefined || holder !== undefined || waits === reservationWait.times) return made
      yield* Effect.sleep(reservationWait.millis)
    }
  })

  return {
    /** Fails with 422 for a name that cannot be used. */
    exactly: Effect.fnUntraced(function*(app, externalId, { displayName = "", username = withRandomEnd("user") }) {
      const problem = usernameProblem(username, isReserved)
      if (problem !== undefined) return yield* refuse("Username", problem.description)
      if (!TextLength.fits(displayName, displayNameMax)) {
        return yield* refuse("Display name", `is too long (maximum is ${displayNameMax} characters)`)
      }
      yield* deps.apps.freeExternalId(app.id, externalId)
      return (yield* attempt(app, externalId, username, displayName)) ??
        (yield* refuse("Username", "has already been taken"))
    }),
    /** For a first use of a signed token, where nobody could correct a name. */
    withAnyName: Effect.fnUntraced(function*(app, externalId, { displayName = "", username = "" }) {
      const isUsable = usernameProblem(username, isReserved) === undefined
      const shown = [...displayName].slice(0, displayNameMax).join("")
      for (const name of isUsable ? [username, withRandomEnd(username.slice(0, stemMax))] : [withRandomEnd("user")]) {
        const made = yield* attempt(app, externalId, name, shown)
        if (made !== undefined) return made
      }
      return yield* Effect.fail(unavailable("The account could not be created, try again"))
    })
  }
}
