/**
 * Creates an account in the cell that should own it (docs/operations/cells.md): `newAccountId`, then `createAccount`,
 * then `welcome` for its first secret. Without a site, all of that happens in this datacenter.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { NewAccount, TakenField } from "@rookery/store/accounts/AccountStore"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import { orUnavailable, Unreachable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, unavailable } from "../../http/Errors.ts"
import type { DatacenterUnreachable, Welcome } from "../auth/Registry.ts"
import { giveToken } from "../auth/TokenRoutes.ts"
import * as BrowserSession from "../logIn/BrowserSession.ts"
import { rememberNetwork } from "../logIn/passwords/LogIn.ts"
import type { Joining } from "./Joining.ts"
import * as StatusLink from "./StatusLink.ts"

export interface Needs extends Pick<Deps, "registry" | "settings"> {
  readonly joining: Joining | undefined
  readonly oauth: OAuthStore["Service"]
}

type Linked = Pick<Deps, "registry">
type Minting = Linked & { readonly ids: IdSource["Service"] }
type Call<A> = Effect.Effect<A, ApiError | StoreError>

export const isHere = ({ registry }: Linked, account: AccountId): boolean => registry.site?.isHere(account) ?? true

/** Returns an id for an account of this datacenter. */
export const ownAccountId = ({ ids }: Minting): Call<AccountId> => Effect.mapError(ids.mintAccount, () => unavailable())

export const noOpenCell = unavailable("No cell of this site takes new accounts at the moment", 30)

/** Returns an id from the inviter's cell if that is open, and otherwise from the least full open cell. */
export const newAccountId = (deps: Minting, inviter?: AccountId): Call<AccountId> =>
  deps.registry.site === undefined
    ? ownAccountId(deps)
    : Effect.filterOrFail(deps.registry.site.place(inviter), (id) => id !== undefined, () => noOpenCell)

const notChecked = ({ datacenter }: DatacenterUnreachable): ApiError =>
  new Unreachable(
    `The datacenter ${datacenter}, which may have given out this username or e-mail address, cannot be reached. No account was created: try again later`,
    "noAccount"
  )

const unfinished = new Unreachable(
  "The datacenter of the new account has stopped answering. The account may exist: try to log in later",
  "maybeAccount"
)

/** Creates the account in the cell of its id. Returns that id, or the field that is taken. */
export const createAccount = (deps: Linked, account: NewAccount): Call<{ readonly id: AccountId } | TakenField> => {
  const { id } = account
  const creating: Effect.Effect<{ readonly id: AccountId } | TakenField, DatacenterUnreachable | StoreError> =
    isHere(deps, id)
      ? deps.registry.createAccount(account)
      : Effect.map(deps.registry.site!.create(account), (result) => result === "created" ? { id } : result)
  if (deps.registry.site === undefined) return orNameUnavailable(creating)
  return Effect.catchTag(
    creating,
    "DatacenterUnreachable",
    (error) => Effect.fail(error.mayHaveCreated ? unfinished : notChecked(error))
  )
}

export const orNameUnavailable = <A>(creating: Effect.Effect<A, DatacenterUnreachable | StoreError>): Call<A> =>
  Effect.catchTag(creating, "DatacenterUnreachable", ({ datacenter }) =>
    Effect.fail(
      new Unreachable(
        `The datacenter ${datacenter}, which gives out this name, cannot be reached: try again later, or choose another name`,
        "noAccount"
      )
    ))

/** Does what follows the creation of an account of this datacenter. `address` is the client's. */
export const settleIn = (deps: Needs, account: AccountId, address: string): Call<void> =>
  Effect.suspend(() => {
    deps.joining?.proceed()
    return rememberNetwork(deps, account, address)
  })

const secretFor = (deps: Needs, { access, account, place }: Welcome): Call<string> => {
  if (access.kind === "token") {
    return Effect.gen(function*() {
      if (access.app !== undefined) yield* deps.oauth.saveRemoteApp(access.app)
      const app = yield* orUnavailable(deps.registry.app(access.clientId))
      if (app === undefined) return yield* Effect.fail(unavailable("The app is not registered any more"))
      return (yield* giveToken(deps, app.id, account, access.scopes)).access_token
    })
  }
  return access.kind === "log-in"
    ? BrowserSession.createLogin(deps, account, place)
    : StatusLink.make({ joining: deps.joining!, settings: deps.settings }, account)
}

/**
 * Returns the first secret of a new account, from its cell: a token, the secret of a browser's log-in, or the path of
 * its status page.
 */
export const welcome = (deps: Needs, wanted: Welcome): Call<string> =>
  isHere(deps, wanted.account)
    ? secretFor(deps, wanted)
    : Effect.mapError(deps.registry.site!.welcome(wanted), () => unfinished)

/** Welcomes the accounts that other cells have placed here, until the scope closes. */
export const serve = (deps: Needs): Effect.Effect<void, never, Scope.Scope> =>
  deps.registry.site?.onWelcome((wanted) =>
    Effect.andThen(settleIn(deps, wanted.account, wanted.address), secretFor(deps, wanted))
  ) ?? Effect.void

/** Runs `write`, which gives an account of this datacenter the address, unless another cell has it. */
export const withAddress = <A>(
  { registry: { site } }: Linked,
  email: string,
  write: Effect.Effect<A, StoreError>
): Call<A | "Taken"> =>
  site === undefined ? write : Effect.map(orUnavailable(site.claimAddress(email, write)), (done) => done ?? "Taken")

/** Whether another cell that answers has an account with this address. */
export const hasAddressElsewhere = ({ registry: { site } }: Linked, email: string): Call<boolean> =>
  site === undefined || email === "" ? Effect.succeed(false) : orUnavailable(site.hasAddressElsewhere(email))
