/**
 * What proves who somebody is, besides a password. Only the datacenter of an account has its methods. These interfaces
 * are parts of `OAuthStore`, so that no code that checks passwords can lack them.
 */
import type * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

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
  /** A hash by which `methodOwner` finds the account. */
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

export interface LoginMethods {
  /** Oldest first. */
  readonly methods: (account: AccountId) => Effect.Effect<ReadonlyArray<Method>, StoreError>
  readonly methodOwner: (handle: string) => Effect.Effect<AccountId | undefined, StoreError>
  /**
   * Replaces an earlier `totp` or `sso`. The first second factor also stores the recovery codes, and ends the account's
   * log-ins except the token `keep`.
   */
  readonly addMethod: (
    account: AccountId,
    method: NewMethod,
    first?: { readonly recoveryHashes: ReadonlyArray<string>; readonly keep: string }
  ) => Effect.Effect<Added, StoreError>
  /** Recovery codes go with the last second factor. With `keepsLast`, that one stays. */
  readonly removeMethod: (
    account: AccountId,
    id: bigint,
    keepsLast: boolean
  ) => Effect.Effect<"Last" | "NotFound" | "Removed", StoreError>
  /** Returns false if the account has no second factor. */
  readonly replaceRecoveryCodes: (
    account: AccountId,
    hashes: ReadonlyArray<string>
  ) => Effect.Effect<boolean, StoreError>
  /** Deletes the code. Returns false if the account does not have it. */
  readonly useRecoveryCode: (account: AccountId, hash: string) => Effect.Effect<boolean, StoreError>
  /**
   * Counts a code as wrong before it is checked, so that simultaneous guesses cannot exceed the limit. After five in a
   * row each one starts a wait, which doubles from a minute to an hour. During a wait it returns its end instead.
   */
  readonly countGuess: (id: bigint) => Effect.Effect<number | undefined, StoreError>
  /**
   * Records a use, and forgets wrong codes. Returns false unless the counter rises, so that nothing works twice. Many
   * passkeys have no counter: theirs stays 0.
   */
  readonly useMethod: (id: bigint, counter: number) => Effect.Effect<boolean, StoreError>
  /** Removes the second factors of an account of this datacenter, ends its log-ins, and writes the moderation log. */
  readonly resetFactors: (reset: Reset) => Effect.Effect<ResetResult, StoreError>
}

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

export interface PendingLogins {
  /** Replaces what has the same key. */
  readonly savePending: (keyHash: string, pending: Pending) => Effect.Effect<void, StoreError>
  /** Undefined after `pendingMinutes`, a new password, or the end of the account's log-ins. */
  readonly pending: (keyHash: string) => Effect.Effect<Pending | undefined, StoreError>
  /** Returns true for only one of several callers. */
  readonly endPending: (keyHash: string) => Effect.Effect<boolean, StoreError>
}

/** The OpenID provider that the owner has chosen for single sign-on. */
export interface Provider {
  /** What people call it. The log-in page shows it. */
  readonly name: string
  readonly issuer: string
  readonly clientId: string
  readonly clientSecret: string
  /** Whether its people get an account whatever the sign-up mode is. */
  readonly admitsEverybody: boolean
}

export interface SsoProvider {
  readonly provider: Effect.Effect<Provider | undefined, StoreError>
  /** Undefined turns single sign-on off. Identities stay, and work again with the same issuer. */
  readonly setProvider: (provider: Provider | undefined, audit: AuditInfo) => Effect.Effect<void, StoreError>
}
