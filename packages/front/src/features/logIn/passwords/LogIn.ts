/** Checks a name and a password. Names that do not exist get the same answer after the same time. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import * as Logs from "@rookery/observe/Logs"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FairQueue } from "../../../admission/FairQueue.ts"
import * as Proofs from "../../../admission/Proofs.ts"
import type { Deps } from "../../../Deps.ts"
import { networkOf } from "../../../http/ClientAddress.ts"
import { type ApiError, linkRequired, noAccess, oauthError, ssoRequired, withCode } from "../../../http/Errors.ts"
import * as BackendOnly from "../../membersOnly/BackendOnly.ts"
import type { Joining } from "../../signUp/Joining.ts"
import * as StatusLink from "../../signUp/StatusLink.ts"
import * as SecondFactor from "../factors/SecondFactor.ts"
import * as Places from "../Places.ts"
import * as Requirement from "../sso/Requirement.ts"
import { type LoginThrottle, nameKeyOf } from "./LoginThrottle.ts"
import * as Passwords from "./Passwords.ts"

interface Needs extends Pick<Deps, "accounts">, Pick<Requirement.Needs, "ssoProvider"> {
  readonly settings: Pick<Deps["settings"], "isBackendOnly" | "isCopy" | "outgoing" | "secretPrefix"> | undefined
  readonly joining: Joining | undefined
  readonly loginHashes: FairQueue
  readonly loginThrottle: LoginThrottle
  readonly oauth: OAuthStore["Service"]
}

const loginMax = 320
const passwordMax = 1_024

export interface Login extends Proofs.Provable {
  /**
   * For the log: our log-in page, an app that asked for the password itself, or a person who confirms a change of their
   * account.
   */
  readonly way: "page" | "password grant" | "confirmation"
  /** The only changes that an unlinked account can confirm while single sign-on is required. */
  readonly change?: "deletion" | "link" | undefined
  /** Where the request came from. */
  readonly address: string
  /** A username, a former one, or an e-mail address. */
  readonly name: string
  readonly password: string
  /** A code of the authenticator app or a recovery code, if the client sends it with the password. */
  readonly otp?: string | undefined
  /** Identifies the device: a secret of the browser, or the app after it has proved its identity. */
  readonly device: string
  /** Whether the client has disconnected. */
  readonly isGone: () => boolean
}

/** Stands for an account that does not exist. No account has this id. */
const nobody = 0n as AccountId

const placesOf = (account: AccountId, { address, device }: Pick<Login, "address" | "device">) => ({
  device: Places.ofDevice(account, device),
  network: Places.ofNetwork(account, address)
})

/** Remembers the network of a sign-up, so that guesses from other networks cannot lock the person out there. */
export const rememberNetwork = (
  { oauth }: Pick<Needs, "oauth">,
  account: AccountId,
  address: string
): Effect.Effect<void, StoreError> => oauth.rememberPlaces(account, [Places.ofNetwork(account, address)])

/** Logs an attempt. Unknown names are left out, since they may be passwords that were typed into the wrong field. */
const record = ({ address, way }: Login, account: AccountId | undefined, reason?: string): Effect.Effect<void> =>
  Effect.annotateLogs(Effect.logInfo(reason === undefined ? Logs.names.loggedIn : Logs.names.logInFailed), {
    way,
    address,
    ...(account === undefined ? {} : { account: String(account) }),
    ...(reason === undefined ? {} : { reason })
  })

export const lockedOut = (status: number): ApiError =>
  oauthError(
    status,
    "invalid_grant",
    `Your account is suspended or frozen. To see why, to appeal, or to take your data and leave, open ${statusPath} on this server.`
  )

const noPasswordGrant = withCode(
  oauthError(400, "unsupported_grant_type", "This server requires single sign-on. Use the authorization page."),
  "sso_required"
)

/** Returns why a right password does not count. A page goes on with the next step, which ends in linking (Finish.ts). */
const refusalBy = (use: Requirement.Use, login: Login, account: AccountId): ApiError | undefined => {
  if (use === "everything") return undefined
  if (use === "nothing") return ssoRequired
  if (login.way === "page") return new SecondFactor.Missing(account, linkRequired.error)
  return login.change === undefined ? linkRequired : undefined
}

/**
 * Returns the account. Undefined if the name or password is wrong, or the account is being deleted. A suspended or
 * frozen person gets no new token: their log-in on a page leads to their sanctions. Logs attempts with a name and a
 * password. Fails with `SecondFactor.Missing` if the password is not enough. While single sign-on is required, it
 * returns an account only to confirm a `change`.
 */
export const logIn = (deps: Needs, login: Login): Effect.Effect<AccountId | undefined, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { accounts, loginThrottle, loginHashes, oauth } = deps
    const { name, password } = login
    if (login.way === "password grant" && Requirement.providerOf(deps)) return yield* Effect.fail(noPasswordGrant)
    if (name === "" || name.length > loginMax || password.length > passwordMax) return undefined
    const current = yield* accounts.currentLogin(name)
    const found = yield* accounts.credentials(current.login)
    if (deps.joining?.hasNoAccess(login.address) === true) {
      const [row] = found === undefined || current.isHidden ? [] : yield* accounts.byIds([found.id])
      if (row === undefined || Roles.of(row) !== "owner") return yield* Effect.fail(noAccess)
    }
    const places = placesOf(found?.id ?? nobody, login)
    const known = yield* oauth.knownPlaces(found?.id ?? nobody, Object.values(places))
    const network = networkOf(login.address)
    const device = known.has(places.device) ? places.device : undefined
    const isPage = login.way === "page"
    const refuse = (reason: string) => Effect.as(record(login, found?.id, reason), undefined)
    const counted = yield* Effect.tapError(
      loginThrottle.take({
        name: nameKeyOf(current),
        network,
        device,
        isNetworkKnown: known.has(places.network)
      }),
      // People who keep trying would otherwise use up `log-in`, which stops the known devices at their address too.
      () => Effect.andThen(refuse("too many wrong passwords"), isPage ? Proofs.ofUnchecked(login) : Effect.void)
    )
    const hash = found?.passwordHash ?? undefined
    const check = hash === undefined ? Passwords.pretendVerify(password) : Passwords.verifyPassword(password, hash)
    const isRight = yield* Effect.onError(loginHashes(device ?? network, check, login.isGone), () => counted.giveBack)
    if (found === undefined) return yield* refuse("no such account")
    if (!isRight) {
      // A known browser has its own few guesses. An app is known only by its network, which strangers may share.
      if (isPage && device !== undefined) yield* Proofs.ofAccount(login, found.id)
      return yield* refuse("wrong password")
    }
    if (found.waitsFor) {
      yield* Proofs.ofAccount(login, found.id)
      yield* Effect.andThen(counted.giveBack, refuse(`waits for ${found.waitsFor}`))
      return yield* StatusLink.refuseLogIn(deps, found.id, found.waitsFor, isPage)
    }
    const isLockedOut = yield* oauth.isLockedOut(found.id)
    if (found.disabledAt !== null && !isLockedOut) return yield* refuse("suspended")
    yield* counted.succeed
    if (login.way !== "confirmation") {
      yield* Effect.tapError(BackendOnly.checkLogIn(deps, found.id), () => refuse("not on the staff"))
    }
    if (isLockedOut && login.way === "password grant") {
      return yield* Effect.andThen(refuse("suspended"), Effect.fail(lockedOut(400)))
    }
    // A page asks for the second factor in a request of its own, which counts for the address.
    if (isPage) yield* Proofs.ofAccount(login, found.id)
    const refusal = refusalBy(yield* Requirement.useOf(deps, found.id), login, found.id)
    // This log-in goes on, and is logged at its end.
    if (refusal instanceof SecondFactor.Missing) return yield* Effect.fail(refusal)
    if (refusal !== undefined) return yield* Effect.andThen(refuse("single sign-on is required"), Effect.fail(refusal))
    // Whoever confirms a change has a token, and gets no other.
    if (login.way !== "confirmation") {
      yield* Effect.tapError(
        SecondFactor.check(oauth, found.id, login.otp),
        () => refuse(login.otp ? "wrong second factor" : "second factor needed")
      )
    }
    if (login.way === "password grant") yield* Proofs.ofAccount(login, found.id)
    yield* oauth.rememberPlaces(found.id, Object.values(places))
    yield* record(login, found.id)
    return found.id
  })
