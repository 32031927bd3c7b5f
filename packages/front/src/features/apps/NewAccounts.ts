/** Creates the accounts of apps. They have no password and no address, and the rules for sign-up do not apply. */
import * as Usernames from "@rookery/domain/accounts/Usernames"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { displayNameMax } from "@rookery/domain/Limits"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { App, AppStore } from "@rookery/store/apps/AppStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Semaphore } from "effect"
import { randomBytes } from "node:crypto"
import { orUnavailable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, invalid, unavailable } from "../../http/Errors.ts"
import type { AppCells } from "../auth/Registry.ts"
import * as Cells from "../signUp/Cells.ts"
import { makeAccount, usernameProblem } from "../signUp/SignUpRoutes.ts"
import type { Names } from "./SignedTokens.ts"

export interface Needs extends Pick<Deps, "accounts" | "directory" | "registry" | "settings"> {
  readonly apps: AppStore["Service"]
  readonly ids: IdSource["Service"]
}

type Profile = Names & { readonly custom?: string | undefined }

type Create = (app: App, externalId: string, profile: Profile) => Effect.Effect<AccountId, ApiError | StoreError>

/** With an underscore and ten random digits, a name stays within the limit of 30 characters. */
const stemMax = 19

export const withRandomEnd = (stem: string): string => `${stem}_${randomBytes(5).toString("hex")}`

/** A name that is reserved for an account which does not exist yet may be that of a concurrent request for this id. */
const reservationWait = { millis: 100, times: 10 }

const refuse = (field: string, problem: string) => Effect.fail(invalid(`Validation failed: ${field} ${problem}`))

/** The front that got the request could not find the cell, or has only just learned that the app spreads its accounts. */
const elsewhere = unavailable("Another cell has this account, try again", 1)

export const isHere = ({ registry: { appCells } }: Pick<Deps, "registry">, account: AccountId): boolean =>
  appCells === undefined || appCells.ownerOf(account) === appCells.own

export const requireHere = (deps: Pick<Deps, "registry">, account: AccountId): Effect.Effect<void, ApiError> =>
  isHere(deps, account) ? Effect.void : Effect.fail(elsewhere)

/** For an id that belongs to this datacenter. Refuses the choice of any other. */
export const requireChosenHere = (
  { registry: { appCells } }: Pick<Deps, "registry">,
  chosen: string | undefined
): Effect.Effect<void, ApiError> => {
  const own = appCells?.names[appCells.own]
  if (chosen === undefined || chosen === own) return Effect.void
  return own === undefined
    ? refuse("Datacenter", "cannot be chosen, since this server has only one")
    : refuse("Datacenter", `must be ${own}, where this id was first used`)
}

/** Explains why a new id has got no cell. */
const refusePlace = (cells: AppCells, chosen: string | undefined): Effect.Effect<never, ApiError> => {
  if (chosen === undefined) return Effect.fail(Cells.noOpenCell)
  if (!cells.names.includes(chosen)) return refuse("Datacenter", `must be one of ${cells.names.join(", ")}`)
  return Effect.fail(
    unavailable(`The datacenter ${chosen} takes no new accounts at the moment, or cannot be reached`, 30)
  )
}

/** Each creation asks other cells for its name, and those answer a limited number of concurrent requests. */
const atOnceInCell = 16

/** With several datacenters, creates only accounts whose id the app's datacenter has given to this one. */
const makeGuard = (deps: Needs) => {
  const { appCells } = deps.registry
  const permits = Semaphore.makeUnsafe(atOnceInCell)
  return (create: Create): Create =>
    Effect.fnUntraced(function*(app, externalId, profile) {
      const { datacenter: chosen } = profile
      if (appCells === undefined) {
        yield* requireChosenHere(deps, chosen)
        return yield* create(app, externalId, profile)
      }
      const cell = yield* orUnavailable(appCells.find(app, externalId, true, chosen))
      if (cell === undefined) return yield* refusePlace(appCells, chosen)
      if (cell !== appCells.own) return yield* Effect.fail(elsewhere)
      yield* requireChosenHere(deps, chosen)
      return yield* permits.withPermit(create(app, externalId, profile))
    })
}

/** Each function returns the account that has the id afterwards, also if a concurrent request has made it. */
export const make = (deps: Needs): { readonly exactly: Create; readonly withAnyName: Create } => {
  const isReserved = Usernames.makeIsReserved(deps.settings.reservedUsernames ?? Usernames.reservedByDefault)

  /** Returns undefined if somebody else has the name. */
  const attempt = Effect.fnUntraced(
    function*(app: App, externalId: string, username: string, displayName: string, custom?: string) {
      const id = yield* Cells.ownAccountId(deps)
      const created = yield* makeAccount(deps, {
        id,
        shard: deps.directory.shardOf(String(id)),
        username,
        displayName,
        custom,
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
    }
  )

  const guarded = makeGuard(deps)
  return {
    /** Fails with 422 for a name that cannot be used. */
    exactly: guarded(
      Effect.fnUntraced(function*(app, externalId, { custom, displayName = "", username = withRandomEnd("user") }) {
        const problem = usernameProblem(username, isReserved)
        if (problem !== undefined) return yield* refuse("Username", problem.description)
        if (!TextLength.fits(displayName, displayNameMax)) {
          return yield* refuse("Display name", `is too long (maximum is ${displayNameMax} characters)`)
        }
        yield* deps.apps.freeExternalId(app.id, externalId)
        return (yield* attempt(app, externalId, username, displayName, custom)) ??
          (yield* refuse("Username", "has already been taken"))
      })
    ),
    /** For a first use of a signed token, where nobody could correct a name. */
    withAnyName: guarded(Effect.fnUntraced(function*(app, externalId, { displayName = "", username = "" }) {
      const isUsable = usernameProblem(username, isReserved) === undefined
      const shown = [...displayName].slice(0, displayNameMax).join("")
      for (const name of isUsable ? [username, withRandomEnd(username.slice(0, stemMax))] : [withRandomEnd("user")]) {
        const made = yield* attempt(app, externalId, name, shown)
        if (made !== undefined) return made
      }
      return yield* Effect.fail(unavailable("The account could not be created, try again"))
    }))
  }
}
