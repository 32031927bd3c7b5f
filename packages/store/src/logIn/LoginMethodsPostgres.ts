/** Second factors, passkeys and identities of single sign-on in Postgres. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { endLogins } from "../auth/Logins.ts"
import { operation, storable, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import {
  isSecondFactor,
  type LoginMethods,
  type Method,
  type NewMethod,
  passkeysMax,
  type Reset
} from "./LogInStore.ts"

type Sql = SqlClient.SqlClient

interface Row extends Omit<Method, "counter" | "createdAt" | "usedAt"> {
  readonly counter: bigint
  readonly createdAt: Date
  readonly usedAt: Date | null
}

const list = (sql: Sql, account: AccountId) =>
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

const ownerOf = (sql: Sql, handle: string | null) =>
  Effect.map(
    sql<{ account: AccountId }>`SELECT account FROM login_methods WHERE handle = ${handle}::text`,
    ([row]) => row?.account
  )

/** Runs the changes of one account one after the other. Each gets the methods that the one before has left. */
const inTurn = <A>(
  sql: Sql,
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

const saveRecoveryCodes = (sql: Sql, account: AccountId, hashes: ReadonlyArray<string>) =>
  Effect.andThen(
    sql`DELETE FROM login_methods WHERE account = ${account} AND kind = 'recovery'`,
    sql`INSERT INTO login_methods (account, kind, secret) SELECT ${account}, 'recovery', unnest(${texts(hashes)})`
  )

const insert = (sql: Sql, account: AccountId, { counter, handle, kind, name, publicKey, secret }: NewMethod) =>
  Effect.andThen(
    sql`DELETE FROM login_methods WHERE account = ${account} AND kind = ${kind} AND (kind <> 'passkey' OR secret = ${
      storable(secret)
    })`,
    sql`
      INSERT INTO login_methods (account, kind, secret, name, public_key, handle, counter)
      VALUES (${account}, ${kind}, ${storable(secret)}, ${storable(name)}, ${publicKey}, ${handle}, ${BigInt(counter)})`
  )

const reset = Effect.fnUntraced(function*(sql: Sql, { account, by, reason }: Reset, methods: ReadonlyArray<Method>) {
  const [row] = yield* sql<Roles.Stored>`SELECT admin, role FROM accounts WHERE id = ${account} AND NOT remote`
  if (row === undefined) return "NotFound" as const
  if (by !== null && Roles.isAtLeast(Roles.of(row), by.role)) return "NotAllowed" as const
  if (!methods.some(isSecondFactor)) return "NoFactor" as const
  yield* sql`DELETE FROM login_methods WHERE account = ${account} AND kind <> 'sso'`
  yield* endLogins(sql, account, { except: "" })
  yield* ModerationLog.record(sql, { by: by?.id ?? null, reason }, "reset_second_factors", { account })
  return "Done" as const
})

const countGuess = Effect.fnUntraced(function*(sql: Sql, id: bigint) {
  const counted = yield* sql`
    UPDATE login_methods SET failures = failures + 1, blocked_until = CASE WHEN failures >= 4
      THEN now() + least(power(2, least(failures - 4, 6)), 60) * interval '1 minute' END
    WHERE id = ${id} AND (blocked_until IS NULL OR blocked_until <= now()) RETURNING 1`
  if (counted.length > 0) return undefined
  const [row] = yield* sql<{ until: Date | null }>`SELECT blocked_until AS until FROM login_methods WHERE id = ${id}`
  return row?.until?.getTime() ?? Date.now()
})

const isFound = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0

export const make = (sql: Sql): LoginMethods => ({
  methods: (account) => operation("OAuthStore.methods", list(sql, account)),
  methodOwner: (handle) => operation("OAuthStore.methodOwner", ownerOf(sql, handle)),
  addMethod: (account, method, first) =>
    inTurn(
      sql,
      "addMethod",
      account,
      Effect.fnUntraced(function*(methods) {
        if (((yield* ownerOf(sql, method.handle)) ?? account) !== account) return "Taken" as const
        const isFull = methods.filter(({ kind }) => kind === "passkey").length >= passkeysMax
        if (method.kind === "passkey" && isFull) return "TooMany" as const
        yield* insert(sql, account, method)
        if (first === undefined || methods.some(isSecondFactor)) return "Added" as const
        yield* saveRecoveryCodes(sql, account, first.recoveryHashes)
        yield* endLogins(sql, account, { except: first.keep })
        return "First" as const
      })
    ),
  removeMethod: (account, id, keepsLast) =>
    inTurn(
      sql,
      "removeMethod",
      account,
      Effect.fnUntraced(function*(methods) {
        const method = methods.find((one) => one.id === id && one.kind !== "recovery")
        if (method === undefined) return "NotFound" as const
        const isLast = isSecondFactor(method) && methods.filter(isSecondFactor).length === 1
        if (isLast && keepsLast) return "Last" as const
        yield* sql`
          DELETE FROM login_methods WHERE account = ${account} AND (id = ${id} OR (${isLast} AND kind = 'recovery'))`
        return "Removed" as const
      })
    ),
  replaceRecoveryCodes: (account, hashes) =>
    inTurn(
      sql,
      "replaceRecoveryCodes",
      account,
      (methods) =>
        methods.some(isSecondFactor) ? Effect.as(saveRecoveryCodes(sql, account, hashes), true) : Effect.succeed(false)
    ),
  useRecoveryCode: (account, hash) =>
    operation(
      "OAuthStore.useRecoveryCode",
      Effect.map(
        sql`DELETE FROM login_methods WHERE account = ${account} AND kind = 'recovery' AND secret = ${hash} RETURNING 1`,
        isFound
      )
    ),
  countGuess: (id) => operation("OAuthStore.countGuess", countGuess(sql, id)),
  useMethod: (id, counter) =>
    operation(
      "OAuthStore.useMethod",
      Effect.map(
        sql`
          UPDATE login_methods SET counter = ${BigInt(counter)}, used_at = now(), failures = 0, blocked_until = NULL
          WHERE id = ${id} AND (counter < ${BigInt(counter)} OR counter = 0) RETURNING 1`,
        isFound
      )
    ),
  resetFactors: (request) => inTurn(sql, "resetFactors", request.account, (methods) => reset(sql, request, methods))
})
