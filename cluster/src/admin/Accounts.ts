/** Account commands for operators. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Renaming from "@rookery/front/features/accounts/Renaming"
import type { Registry } from "@rookery/front/features/auth/Registry"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import * as PasswordRules from "@rookery/front/features/logIn/passwords/PasswordRules"
import * as Passwords from "@rookery/front/features/logIn/passwords/Passwords"
import * as ResetLink from "@rookery/front/features/logIn/passwords/ResetLink"
import * as Requirement from "@rookery/front/features/logIn/sso/Requirement"
import type { FrontSettings } from "@rookery/front/Settings"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { type AccountRow, AccountStore, type Rename } from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import * as Copy from "@rookery/store/backup/Copy"
import { IdSource } from "@rookery/store/ids/IdSource"
import { opensAlone } from "@rookery/store/logIn/LogInStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect, Option, Stream } from "effect"
import { AdminError } from "./AdminError.ts"
import * as AppIds from "./AppIds.ts"

export interface NewPerson {
  readonly username: string
  readonly email: string
  readonly password: string
  readonly admin: boolean
}

const USERNAME = /^[A-Za-z0-9_]{1,30}$/

export const easyToGuess = "the password is easy to guess: it is a common one, or little more than a name"

const passwordProblem = (password: string, words: ReadonlyArray<string>): string | undefined => {
  const problem = PasswordRules.problemOf(password, words)
  if (problem === undefined) return undefined
  return problem === "TooCommon"
    ? easyToGuess
    : `the password has ${password.length} characters; ${PasswordRules.lengthMin} to ${PasswordRules.lengthMax} are allowed`
}

/** Returns why no account can have this name; undefined if one can. */
export const usernameProblem = (username: string): string | undefined =>
  USERNAME.test(username) ? undefined : `"${username}" is not a valid name: 1 to 30 letters, digits and _ are allowed`

export const hasCommonPassword = ({ email, password, username }: NewPerson): boolean =>
  PasswordRules.problemOf(password, [username, ...email.split("@")]) === "TooCommon"

const check = (person: NewPerson): string | undefined => {
  if (!EmailAddress.isValid(person.email)) return `"${person.email}" is not a valid e-mail address`
  return hasCommonPassword(person) ? undefined : passwordProblem(person.password, [])
}

/**
 * Creates an account that can log in at once. Unlike a sign-up, it accepts a common password: scripts of operators rely
 * on that.
 */
export const create = Effect.fnUntraced(function*(person: NewPerson, registry: Registry) {
  const problem = usernameProblem(person.username) ?? check(person)
  if (problem !== undefined) return yield* new AdminError({ message: problem })
  const directory = yield* ShardDirectory.make
  const passwordHash = yield* Passwords.hashPassword(person.password)
  const id = yield* (yield* IdSource).mintAccount
  const { admin, email, username } = person
  const made = yield* Effect.catchTag(
    registry.createAccount({ id, shard: directory.shardOf(`${id}`), username, email, passwordHash, admin }),
    "DatacenterUnreachable",
    ({ datacenter }) =>
      new AdminError({ message: `the datacenter ${datacenter}, which decides about this name, cannot be reached` })
  )
  if (typeof made === "string") {
    return yield* new AdminError({ message: `the ${made === "email" ? "e-mail address" : "name"} is taken` })
  }
  return made
})

/** Also takes an app's id of its user, as `ext:ID`. */
export const find = Effect.fnUntraced(function*(username: string) {
  const accounts = yield* AccountStore
  const account = AppIds.isReference(username)
    ? (yield* accounts.byIds([yield* AppIds.accountOf(username)]))[0]
    : yield* accounts.byUsername(username.replace(/^@/, ""))
  return account ?? (yield* new AdminError({ message: `there is no account ${username}` }))
})

const findPerson = (username: string) =>
  Effect.filterOrFail(
    find(username),
    Groups.isPerson,
    () => new AdminError({ message: `${username} is a group, not a person` })
  )

const APP = "rookery-cli"
const SCOPES = "read write follow push profile"
const ADMIN_SCOPES = "admin:read admin:write"

/**
 * Creates another access token for the account. Its earlier tokens stay valid. `prefix` is the setting `secretPrefix`
 * of fronts.
 */
export const token = Effect.fnUntraced(function*(username: string, prefix: string) {
  const account = yield* find(username)
  if (account.remote) {
    return yield* new AdminError({
      message: `the account ${username} belongs to another datacenter: ask for the token there`
    })
  }
  if (account.disabledAt !== null) return yield* new AdminError({ message: `${username} is suspended` })
  const oauth = yield* OAuthStore
  const app = (yield* oauth.appByClientId(APP)) ?? (yield* oauth.createApp({
    clientId: APP,
    // Nobody needs the secret: this app never logs in.
    secretHash: Secrets.digest(Secrets.mint()),
    name: "Rookery CLI",
    website: null,
    redirectUris: [],
    scopes: SCOPES
  }))
  const secret = Secrets.mintFor(account.id, prefix)
  yield* oauth.createToken({
    tokenHash: Secrets.digest(secret),
    appId: app.id,
    account: account.id,
    scopes: Roles.of(account) === "none" ? SCOPES : `${SCOPES} ${ADMIN_SCOPES}`,
    createdAt: yield* Clock.currentTimeMillis
  })
  return secret
})

const ownAccount = Effect.fnUntraced(function*(username: string) {
  const account = yield* findPerson(username)
  if (account.remote) {
    return yield* new AdminError({
      message: `the account ${username} belongs to another datacenter: set the password there`
    })
  }
  return account
})

/** What the account's password is good for. */
export const passwordUse = Effect.fnUntraced(function*(account: AccountId) {
  return yield* Requirement.storedUseOf({ oauth: yield* OAuthStore, settings: { isCopy: yield* Copy.isCopy } }, account)
})

/** Ends the requirement of single sign-on. Returns false if there was none. */
export const allowPasswords = (reason: string) => OAuthStore.use((oauth) => oauth.allowPasswords({ by: null, reason }))

/** Returns a link with which the person can choose a new password. It works once. */
export const resetLink = Effect.fnUntraced(
  function*(username: string, settings: Pick<FrontSettings, "publicUrl" | "secretPrefix">) {
    const account = yield* ownAccount(username)
    const oauth = yield* OAuthStore
    if (account.disabledAt !== null && !(yield* oauth.isLockedOut(account.id))) {
      return yield* new AdminError({ message: `${username} is suspended` })
    }
    if ((yield* passwordUse(account.id)) === "nothing") {
      return yield* new AdminError({
        message: `${username} must log in through single sign-on, which is required. To let them link another ` +
          'identity, add --password. To end the requirement, run "rookery accounts allow-passwords"'
      })
    }
    return yield* ResetLink.make(oauth, settings, account.id)
  }
)

/**
 * Sets a new password and ends all logins, tokens and codes of the account. The person gets a mail. The result has the
 * other ways in that the account had.
 */
export const setPassword = Effect.fnUntraced(function*(username: string, password: string, endsOtherWays: boolean) {
  const account = yield* ownAccount(username)
  const problem = passwordProblem(password, [account.username])
  if (problem !== undefined) return yield* new AdminError({ message: problem })
  const oauth = yield* OAuthStore
  yield* oauth.setPassword(account.id, yield* Passwords.hashPassword(password))
  const otherWays = (yield* oauth.methods(account.id)).filter(opensAlone)
  yield* oauth.afterNewPassword(account.id, endsOtherWays ? otherWays.map(({ id }) => id) : [])
  return { account, otherWays }
})

/** Removes all second factors and ends all log-ins. The result also says whether there was one. */
export const resetSecondFactors = Effect.fnUntraced(function*(username: string, reason: string) {
  const account = yield* find(username)
  const result = yield* (yield* OAuthStore).resetFactors({ account: account.id, by: null, reason })
  return result === "NotFound"
    ? yield* new AdminError({ message: `the account ${username} belongs to another datacenter: run the command there` })
    : { account, changed: result === "Done" }
})

/** Changes a username. Returns the account as it was before. */
export const rename = Effect.fnUntraced(
  function*(username: string, wanted: Omit<Rename, "account">, needs: Renaming.Needs) {
    const account = yield* findPerson(username)
    if (account.remote) {
      return yield* new AdminError({
        message: `the account ${username} belongs to another datacenter: rename it there`
      })
    }
    yield* Effect.catchTag(
      Renaming.rename(needs, account, wanted),
      "ApiError",
      ({ error }) => new AdminError({ message: error })
    )
    return account
  }
)

/** Changes a role. The result also has the role before, and whether the server still has an owner. */
export const setRole = Effect.fnUntraced(function*(username: string, role: Roles.Role) {
  const account = yield* (role === "none" ? find : findPerson)(username)
  const staff = yield* StaffStore
  yield* staff.setRole(account.id, role)
  const owners = yield* staff.find(
    { statuses: [], roles: ["owner"] },
    { before: undefined, after: undefined, limit: 1 }
  )
  return { account, before: Roles.of(account), hasOwner: owners.length > 0 }
})

const PAGE = 1000

/** Streams all accounts in the order of their ids, page by page. */
export const list: Stream.Stream<AccountRow, StoreError, AccountStore> = Stream.unwrap(
  Effect.map(
    AccountStore,
    (accounts) =>
      Stream.paginate(
        undefined as AccountId | undefined,
        (after) =>
          Effect.map(
            accounts.list(after, PAGE),
            (rows) => [rows, rows.length === PAGE ? Option.some(rows.at(-1)!.id) : Option.none()] as const
          )
      )
  )
)

/** Suspends or reinstates an account. The result also says whether that changed anything. */
export const setSuspended = Effect.fnUntraced(function*(username: string, suspended: boolean, reason: string) {
  const account = yield* find(username)
  const changed = yield* (yield* ModerationStore).setSuspension(account.id, suspended, { by: null, reason })
  return { account, changed }
})

/** Hides an account of this datacenter before its deletion, without telling the person. */
export const lockOut = Effect.fnUntraced(function*(username: string, byOwner: boolean) {
  const account = yield* find(username)
  const action = byOwner ? "delete_own_account" : "delete_account"
  yield* (yield* ModerationStore).hideDeleted(account.id, action, { by: byOwner ? account.id : null, reason: "" })
  return account
})

/** Frees the name of a deleted account, so that somebody else can choose it. */
export const freeName = Effect.fnUntraced(function*(username: string) {
  const accounts = yield* AccountStore
  if (yield* accounts.freeUsername(username)) return
  const account = yield* accounts.byUsername(username)
  return yield* new AdminError({
    message: account === undefined
      ? `no deleted account had the name ${username} here`
      : `the account ${account.username} still exists`
  })
})

export const remove = Effect.fnUntraced(function*(username: string) {
  const account = yield* find(username)
  if (account.remote) {
    return yield* new AdminError({ message: `the account ${username} belongs to another datacenter: delete it there` })
  }
  yield* (yield* AccountStore).remove(account.id)
  return account
})
