/** What `OAuthStore` takes and returns, and its limits. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { WaitsFor } from "@rookery/domain/signUp/SignUp"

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
  /** As the token's app registered them. */
  readonly redirectUris?: ReadonlyArray<string> | undefined
  readonly isWebApp?: boolean | undefined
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
