/** Registered client apps and their tokens. Secrets are stored as hashes. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { WaitsFor } from "@rookery/domain/signUp/SignUp"
import { Context, type Effect } from "effect"
import type { LoginMethods, PendingLogins, SsoProvider } from "../logIn/LogInStore.ts"
import type { StoreError } from "../StoreError.ts"

export interface OAuthApp {
  readonly id: bigint
  readonly clientId: string
  readonly secretHash: string
  readonly name: string
  readonly website: string | null
  readonly redirectUris: ReadonlyArray<string>
  readonly scopes: string
}

export interface OAuthToken {
  /** SHA-256 of the token, hex. */
  readonly tokenHash: string
  readonly appId: bigint
  /** Null for a token of the app itself. */
  readonly account: AccountId | null
  readonly scopes: string
  /** Milliseconds since 1970. */
  readonly createdAt: number
}

/** A token with everything that a request needs to know about its sender. */
export interface TokenInUse extends OAuthToken {
  /** When `markUsed` was last called for it, in milliseconds since 1970. */
  readonly usedAt: number | null
  /** Null for a token of the app itself, and if the account is gone. */
  readonly owner: {
    readonly no: LocalNo
    readonly shard: number
    readonly username: string
    readonly isSuspended: boolean
    /** Set for a pending account, which also counts as suspended. */
    readonly waitsFor?: WaitsFor | null
  } | null
}

export interface NewToken extends OAuthToken {
  /** What the token's owner sees in the list of log-ins, such as `Firefox on Linux`. */
  readonly device?: string | undefined
}

/** A token as its owner sees it. Times are milliseconds since 1970. */
export interface Login {
  readonly tokenHash: string
  /** Name and website of the app. */
  readonly app: string
  readonly website: string | null
  readonly device: string | null
  readonly createdAt: number
  /** The day of the last use; see `markUsed`. */
  readonly usedAt: number | null
}

/** Maximum number of log-ins in the list. It leaves out those that were not used for longest. */
export const loginsMax = 200

/** A secret in a link. `password`: choose a new password, once. `archive`: download one's data. */
export type KeyPurpose = "password" | "archive"

export interface NewKey {
  /** SHA-256 of the secret, hex. */
  readonly keyHash: string
  readonly account: AccountId
  readonly purpose: KeyPurpose
  /** Milliseconds since 1970. */
  readonly expiresAt: number
}

/** Authorization code: a person's permission that the app exchanges for a token. */
export interface OAuthCode {
  /** SHA-256 of the code, hex. */
  readonly codeHash: string
  readonly appId: bigint
  readonly account: AccountId
  readonly redirectUri: string
  /** PKCE challenge (S256, base64url). Null if the app sent none. */
  readonly challenge: string | null
  readonly scopes: string
  /** Milliseconds since 1970. */
  readonly expiresAt: number
}

/** An authorization code that an app presents, and the token to create for it. */
export interface Redemption {
  readonly codeHash: string
  readonly appId: bigint
  readonly redirectUri: string
  /** Challenge computed from the PKCE verifier. Null if the app sent none. */
  readonly challenge: string | null
  readonly tokenHash: string
  readonly createdAt: number
}

/** `Reused`: the code was used before. The tokens that it produced are now revoked. */
export type Redeemed =
  | { readonly _tag: "Granted"; readonly account: AccountId; readonly scopes: string }
  | { readonly _tag: "Reused"; readonly revoked: ReadonlyArray<string> }
  | { readonly _tag: "Refused" }

/** Client id of the web app. Each database has it, and it has no secret: people log in on the server's own pages. */
export const webAppClientId = "web"

/**
 * Maximum number of known places (networks and devices) for each account, and the days that a place is remembered after
 * its last login.
 */
export const knownPlacesMax = 40
export const knownPlaceDays = 180

interface Service extends LoginMethods, PendingLogins, SsoProvider {
  readonly createApp: (app: Omit<OAuthApp, "id">) => Effect.Effect<OAuthApp, StoreError>
  /** Saves an app that was registered in another datacenter. Does nothing if the app is known. */
  readonly saveRemoteApp: (app: Omit<OAuthApp, "id">) => Effect.Effect<void, StoreError>
  readonly appByClientId: (clientId: string) => Effect.Effect<OAuthApp | undefined, StoreError>
  readonly appById: (id: bigint) => Effect.Effect<OAuthApp | undefined, StoreError>
  readonly createToken: (token: NewToken) => Effect.Effect<void, StoreError>
  /** Returns the token unless it was revoked or its account was deleted. Tokens of suspended accounts are included. */
  readonly token: (tokenHash: string) => Effect.Effect<OAuthToken | undefined, StoreError>
  /** Returns the valid tokens among many, in any order. At most 1,000. */
  readonly tokens: (tokenHashes: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<TokenInUse>, StoreError>
  /** Records that tokens are in use. Call it once a day for each token. */
  readonly markUsed: (tokenHashes: ReadonlyArray<string>) => Effect.Effect<void, StoreError>
  /** Returns the apps and browsers that are logged in to an account. The last used one comes first. */
  readonly logins: (account: AccountId) => Effect.Effect<ReadonlyArray<Login>, StoreError>
  /**
   * Revokes the account's tokens, except one. `only` limits this to tokens whose hash begins with this text. Also ends
   * the account's logins on the authorize page, which could create new tokens, and the links to download its data.
   * Returns the number of revoked tokens.
   */
  readonly endLogins: (
    account: AccountId,
    which: { readonly except: string; readonly only?: string }
  ) => Effect.Effect<number, StoreError>
  readonly revoke: (tokenHash: string) => Effect.Effect<boolean, StoreError>
  readonly createCode: (code: OAuthCode) => Effect.Effect<void, StoreError>
  /**
   * Uses up the code and creates the token, or does neither. Refuses a request that differs from the data of the code.
   */
  readonly redeem: (redemption: Redemption) => Effect.Effect<Redeemed, StoreError>
  /** Remembers that a browser is logged in, until `expiresAt` (milliseconds since 1970). */
  readonly createLogin: (loginHash: string, account: AccountId, expiresAt: number) => Effect.Effect<void, StoreError>
  /** Whether a sanction keeps the person from using their account: a suspension or a freeze. */
  readonly isLockedOut: (account: AccountId) => Effect.Effect<boolean, StoreError>
  /** Returns the account of a login that `login` refuses because of a sanction. */
  readonly lockedOutLogin: (loginHash: string) => Effect.Effect<AccountId | undefined, StoreError>
  /** Returns the logged-in account. Undefined if the login expired or the account is suspended or frozen. */
  readonly login: (loginHash: string) => Effect.Effect<AccountId | undefined, StoreError>
  readonly endLogin: (loginHash: string) => Effect.Effect<void, StoreError>
  /**
   * Sets a new password, and deletes the account's tokens, codes, logins, keys and known places. `keep` is the hash of
   * a token that stays. Returns false if the account does not exist.
   */
  readonly setPassword: (account: AccountId, passwordHash: string, keep?: string) => Effect.Effect<boolean, StoreError>
  readonly createKey: (key: NewKey) => Effect.Effect<void, StoreError>
  /** Returns the account of a key. Undefined if the key expired or was used, or if the account is suspended. */
  readonly keyOwner: (keyHash: string, purpose: KeyPurpose) => Effect.Effect<AccountId | undefined, StoreError>
  /**
   * Uses up a `password` key, and does the same as `setPassword`. Returns the account; undefined if the key is not
   * valid.
   */
  readonly resetPassword: (keyHash: string, passwordHash: string) => Effect.Effect<AccountId | undefined, StoreError>
  /** Returns the given hashes of devices and networks that the account has logged in from before. */
  readonly knownPlaces: (
    account: AccountId,
    places: ReadonlyArray<string>
  ) => Effect.Effect<ReadonlySet<string>, StoreError>
  readonly rememberPlaces: (account: AccountId, places: ReadonlyArray<string>) => Effect.Effect<void, StoreError>
}

export class OAuthStore extends Context.Service<OAuthStore, Service>()("rookery/store/OAuthStore") {}
