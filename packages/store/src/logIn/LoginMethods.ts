/** Second factors, passkeys and identities of single sign-on in Postgres. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Clock, Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { endLogins } from "../auth/Logins.ts"
import { operation, operations, type Sql, storable, type Stored, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import * as Secrets from "../secrets/Secrets.ts"
import * as AccessMails from "./AccessMails.ts"
import {
  type Added,
  isSecondFactor,
  type Method,
  type NewMethod,
  passkeysMax,
  type Reset,
  type ResetResult
} from "./LogInTypes.ts"
import * as OtherWays from "./OtherWays.ts"

type Client = SqlClient.SqlClient

interface Row extends Omit<Method, "counter" | "createdAt" | "usedAt"> {
  readonly counter: bigint
  readonly createdAt: Date
  readonly usedAt: Date | null
}

/** Secrets are as they are stored, so the staff can reset second factors without the key. */
const list = (sql: Client, account: AccountId) =>
  Effect.map(
    sql<Row>`
      SELECT id, kind, secret, name, public_key AS "publicKey", handle, counter, created_at AS "createdAt",
        used_at AS "usedAt"
      FROM login_methods WHERE account = ${account} ORDER BY id`,
    (rows) =>
      rows.map((row): Method => ({
        ...row,
        counter: Number(row.counter),
        createdAt: row.createdAt.getTime(),
        usedAt: row.usedAt?.getTime() ?? null
      }))
  )

const opened = (sql: Client, method: Method): Sql<Method> =>
  method.kind === "totp"
    ? Effect.map(Secrets.open(sql, Secrets.columns.authenticator, method.secret), (secret) => ({ ...method, secret }))
    : Effect.succeed(method)

const sealed = (sql: Client, method: NewMethod): Sql<NewMethod> =>
  method.kind === "totp"
    ? Effect.map(Secrets.seal(sql, Secrets.columns.authenticator, method.secret), (secret) => ({ ...method, secret }))
    : Effect.succeed(method)

const ownerOf = (sql: Client, handle: string | null) =>
  Effect.map(
    sql<{ account: AccountId }>`SELECT account FROM login_methods WHERE handle = ${handle}::text`,
    ([row]) => row?.account
  )

/** Runs the changes of one account one after the other. Each gets the methods that the one before has left. */
const inTurn = <A>(
  sql: Client,
  name: string,
  account: AccountId,
  change: (methods: ReadonlyArray<Method>) => Effect.Effect<A, SqlError.SqlError>
) =>
  operation(
    `OAuthStore.${name}`,
    sql.withTransaction(sql`SELECT FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`.pipe(
      Effect.andThen(list(sql, account)),
      Effect.flatMap(change)
    ))
  )

const saveRecoveryCodes = (sql: Client, account: AccountId, hashes: ReadonlyArray<string>) =>
  Effect.andThen(
    sql`DELETE FROM login_methods WHERE account = ${account} AND kind = 'recovery'`,
    sql`INSERT INTO login_methods (account, kind, secret) SELECT ${account}, 'recovery', unnest(${texts(hashes)})`
  )

const insert = (sql: Client, account: AccountId, { counter, handle, kind, name, publicKey, secret }: NewMethod) =>
  Effect.andThen(
    sql`DELETE FROM login_methods WHERE account = ${account} AND kind = ${kind} AND (kind <> 'passkey' OR secret = ${
      storable(secret)
    })`,
    sql`
      INSERT INTO login_methods (account, kind, secret, name, public_key, handle, counter)
      VALUES (${account}, ${kind}, ${storable(secret)}, ${storable(name)}, ${publicKey}, ${handle}, ${BigInt(counter)})`
  )

const reset = Effect.fnUntraced(function*(sql: Client, { account, by, reason }: Reset, methods: ReadonlyArray<Method>) {
  const [row] = yield* sql<Roles.Stored>`SELECT admin, role FROM accounts WHERE id = ${account} AND NOT remote`
  if (row === undefined) return "NotFound" as const
  if (by !== null && Roles.isAtLeast(Roles.of(row), by.role)) return "NotAllowed" as const
  if (!methods.some(isSecondFactor)) return "NoFactor" as const
  yield* sql`DELETE FROM login_methods WHERE account = ${account} AND kind <> 'sso'`
  yield* endLogins(sql, account, { except: "" })
  yield* ModerationLog.record(sql, { by: by?.id ?? null, reason }, "reset_second_factors", { account })
  yield* AccessMails.queue(sql, account, "factors-reset")
  return "Done" as const
})

const countGuess = Effect.fnUntraced(function*(sql: Client, id: bigint) {
  const counted = yield* sql`
    UPDATE login_methods SET failures = failures + 1, blocked_until = CASE WHEN failures >= 4
      THEN now() + least(power(2, least(failures - 4, 6)), 60) * interval '1 minute' END
    WHERE id = ${id} AND (blocked_until IS NULL OR blocked_until <= now()) RETURNING 1`
  if (counted.length > 0) return undefined
  const [row] = yield* sql<{ until: Date | null }>`SELECT blocked_until AS until FROM login_methods WHERE id = ${id}`
  return row?.until?.getTime() ?? (yield* Clock.currentTimeMillis)
})

const isFound = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0

export const make = (sql: Client) => ({
  ...operations("OAuthStore", {
    /** Oldest first. */
    methods: (account: AccountId): Sql<ReadonlyArray<Method>> =>
      Effect.flatMap(list(sql, account), Effect.forEach((method) => opened(sql, method))),
    methodOwner: (handle: string): Sql<AccountId | undefined> => ownerOf(sql, handle),
    /** Deletes the code. Returns false if the account does not have it. */
    useRecoveryCode: (account: AccountId, hash: string): Sql<boolean> =>
      sql.withTransaction(Effect.gen(function*() {
        const used = yield* sql`
          DELETE FROM login_methods WHERE account = ${account} AND kind = 'recovery' AND secret = ${hash} RETURNING 1`
        if (isFound(used)) yield* AccessMails.queue(sql, account, "recovery-code-used")
        return isFound(used)
      })),
    /**
     * Counts a code as wrong before it is checked, so that simultaneous guesses cannot exceed the limit. After five in
     * a row each one starts a wait, which doubles from a minute to an hour. During a wait it returns its end instead.
     */
    countGuess: (id: bigint): Sql<number | undefined> => countGuess(sql, id),
    /**
     * Records a use, and forgets wrong codes. Returns false unless the counter rises, so that nothing works twice. Many
     * passkeys have no counter: theirs stays 0.
     */
    useMethod: (id: bigint, counter: number): Sql<boolean> =>
      Effect.map(
        sql`
          UPDATE login_methods SET counter = ${BigInt(counter)}, used_at = now(), failures = 0, blocked_until = NULL
          WHERE id = ${id} AND (counter < ${BigInt(counter)} OR counter = 0) RETURNING 1`,
        isFound
      )
  }),
  /**
   * Replaces an earlier `totp` or `sso`. The first second factor also stores the recovery codes, and ends the account's
   * log-ins except the token `keep`.
   */
  addMethod: (
    account: AccountId,
    method: NewMethod,
    first?: { readonly recoveryHashes: ReadonlyArray<string>; readonly keep: string }
  ): Stored<Added> =>
    inTurn(
      sql,
      "addMethod",
      account,
      Effect.fnUntraced(function*(methods) {
        if (((yield* ownerOf(sql, method.handle)) ?? account) !== account) return "Taken" as const
        const isFull = methods.filter(({ kind }) => kind === "passkey").length >= passkeysMax
        if (method.kind === "passkey" && isFull) return "TooMany" as const
        yield* insert(sql, account, yield* sealed(sql, method))
        // The identity with which somebody signs up is no change.
        const withPassword = yield* sql`SELECT 1 FROM accounts WHERE id = ${account} AND password_hash IS NOT NULL`
        if (methods.length > 0 || withPassword.length > 0) {
          yield* AccessMails.queue(sql, account, `${method.kind}-added`)
        }
        if (first === undefined || methods.some(isSecondFactor)) return "Added" as const
        yield* saveRecoveryCodes(sql, account, first.recoveryHashes)
        yield* endLogins(sql, account, { except: first.keep })
        return "First" as const
      })
    ),
  /** Recovery codes go with the last second factor. With `keepsLast`, that one stays. */
  removeMethod: (account: AccountId, id: bigint, keepsLast: boolean): Stored<"Last" | "NotFound" | "Removed"> =>
    inTurn(
      sql,
      "removeMethod",
      account,
      Effect.fnUntraced(function*(methods) {
        const method = methods.find((one) => one.id === id)
        if (method === undefined || method.kind === "recovery") return "NotFound" as const
        const isLast = isSecondFactor(method) && methods.filter(isSecondFactor).length === 1
        if (isLast && keepsLast) return "Last" as const
        yield* sql`
          DELETE FROM login_methods WHERE account = ${account} AND (id = ${id} OR (${isLast} AND kind = 'recovery'))`
        yield* AccessMails.queue(sql, account, `${method.kind}-removed`)
        return "Removed" as const
      })
    ),
  /** Returns false if the account has no second factor. */
  replaceRecoveryCodes: (account: AccountId, hashes: ReadonlyArray<string>): Stored<boolean> =>
    inTurn(
      sql,
      "replaceRecoveryCodes",
      account,
      Effect.fnUntraced(function*(methods) {
        if (!methods.some(isSecondFactor)) return false
        yield* saveRecoveryCodes(sql, account, hashes)
        yield* AccessMails.queue(sql, account, "recovery-codes-replaced")
        return true
      })
    ),
  /** Follows a password that an operator has set: tells the person, and ends these methods (OtherWays.ts). */
  afterNewPassword: (account: AccountId, ended: ReadonlyArray<bigint>): Stored<void> =>
    inTurn(
      sql,
      "afterNewPassword",
      account,
      () => Effect.andThen(AccessMails.queue(sql, account, "password-changed"), OtherWays.end(sql, account, ended))
    ),
  /** Removes the second factors of an account of this datacenter, ends its log-ins, and writes the moderation log. */
  resetFactors: (request: Reset): Stored<ResetResult> =>
    inTurn(sql, "resetFactors", request.account, (methods) => reset(sql, request, methods))
})
