/**
 * What proves who somebody is, besides a password. Only the datacenter of an account has its methods. This is a part of
 * `OAuthStore`, so that no code that checks passwords can lack it.
 */
import type * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Effect } from "effect"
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
