/** The ways to log in and the steps of a log-in, as they are stored, and their limits. */
import type * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"

/**
 * | kind | `secret` | `name` | `counter` |
 * |---|---|---|---|
 * | `totp` | the shared secret, Base32 | | the last time step that was used |
 * | `passkey` | the credential's id | chosen by the person | its signature counter |
 * | `recovery` | SHA-256 of the code | | |
 * | `sso` | the subject | the issuer | |
 */
export type MethodKind = "passkey" | "recovery" | "sso" | "totp"

export interface NewMethod {
  readonly kind: Exclude<MethodKind, "recovery">
  readonly secret: string
  readonly name: string
  readonly counter: number
  /** Of a passkey: COSE, base64url. */
  readonly publicKey: string | null
  /** A hash by which `methodOwner` finds the account. A passkey without one is only a second factor. */
  readonly handle: string | null
}

/** Times are milliseconds since 1970. */
export interface Method extends Omit<NewMethod, "kind"> {
  readonly id: bigint
  readonly kind: MethodKind
  readonly createdAt: number
  readonly usedAt: number | null
}

export const isSecondFactor = ({ kind }: Pick<Method, "kind">): boolean => kind === "totp" || kind === "passkey"

/** Whether it logs in without the password. */
export const opensAlone = ({ handle }: Pick<Method, "handle">): boolean => handle !== null

export const passkeysMax = 20

/** `First`: it is the account's first second factor. `Taken`: an account already has this handle. */
export type Added = "Added" | "First" | "Taken" | "TooMany"

/** Who resets the second factors of somebody else. */
export interface Reset {
  readonly account: AccountId
  /** Null for an operator, who may reset anybody's. */
  readonly by: { readonly id: AccountId; readonly role: Roles.Role } | null
  readonly reason: string
}

export const resetResults = ["Done", "NoFactor", "NotAllowed", "NotFound"] as const
export type ResetResult = (typeof resetResults)[number]

/** What the server remembers between two steps of a log-in, or of adding a way to log in. */
export interface Pending {
  /** What may happen next (front/features/logIn/Steps.ts). */
  readonly step: string
  /** SHA-256 of the browser's secret or of the token. Nobody else may take the step. */
  readonly holderHash: string
  readonly account: AccountId | null
  readonly data: Readonly<Record<string, string>>
}

export const pendingMinutes = 10

/** The OpenID provider that the owner has chosen for single sign-on. */
export interface Provider {
  /** What people call it. The log-in page shows it. */
  readonly name: string
  readonly issuer: string
  readonly clientId: string
  readonly clientSecret: string
  /** Whether its people get an account whatever the sign-up mode is. */
  readonly admitsEverybody: boolean
  /** Whether the owner has turned off log-in and sign-up by password (front/features/logIn/sso/Requirement.ts). */
  readonly isRequired: boolean
}

/** What can be read of the provider without the encryption key. */
export type ProviderRule = Pick<Provider, "isRequired" | "issuer" | "name">

export const lockoutNamesMax = 200

export interface People {
  readonly count: number
  /** Usernames. Each list has the first `lockoutNamesMax` in the order of their bytes. */
  readonly staff: ReadonlyArray<string>
  readonly others: ReadonlyArray<string>
}

/** The people who are not linked to a provider. */
export interface Lockouts {
  /** Their only way in is an identity at another provider. */
  readonly lockedOut: People
  /** Their password or passkey would only lead to linking. */
  readonly mustLink: People
}
