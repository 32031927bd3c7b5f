/**
 * What proves who somebody is, besides a password. Only the datacenter of an account has its methods. Their SQL
 * is part of `OAuthStore`, so that no code that checks passwords can lack them.
 */
import type * as LoginMethodsPostgres from "./LoginMethods.ts"
import type * as PendingLoginsPostgres from "./PendingLogins.ts"

export * from "./LogInTypes.ts"

/** Every change queues a mail to the account. */
export type LoginMethods = ReturnType<typeof LoginMethodsPostgres.make>

export type PendingLogins = ReturnType<typeof PendingLoginsPostgres.make>
