/**
 * Decides which key the database uses. It changes only when all running processes want the same one, so a rolling
 * restart can add, rotate or remove a key.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as Rotation from "@rookery/store/secrets/Rotation"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AdminError } from "../admin/AdminError.ts"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import { rookery } from "../programs/CommandLine.ts"

/** Keeps a process from passing its check just before another changes the key. */
const changeLock = DatabaseLock.LOCK + 39n

export const keyringOf = ({ encryptionKey, encryptionOldKeys }: Configuration): Keyring.Keyring =>
  Keyring.make(encryptionKey, encryptionOldKeys)

/** Gives the keys to the stores of the pool. */
export const attach = (keyring: Keyring.Keyring) =>
  Effect.map(SqlClient.SqlClient, (sql) => Secrets.attach(sql, keyring))

export const missingOf = (keyring: Keyring.Keyring, needed: ReadonlyArray<string>): ReadonlyArray<string> =>
  needed.filter((id) => !keyring.all.has(id))

export const ifLost = (id: string): string => `If it is lost, run "${rookery} secrets forget-key ${id}"`

/** Fails unless this process can read all secrets. A server calls it once it holds the `DatabaseLock`. */
export const requireAll = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql.withTransaction(sql`SELECT FROM pg_advisory_xact_lock_shared(${changeLock})`)
  const keyring = Secrets.keyringOf(sql)
  const missing = missingOf(keyring, yield* Rotation.neededKeys)
  if (missing.length === 0) return
  return yield* new AdminError({
    message: `the database needs ${Keyring.describeMissing(keyring, missing)}. ${ifLost(missing[0]!)}`
  })
})

/** The names of the running processes whose current key is not `id`. Empty stands for no key. */
export const processesWithout = (id: string) =>
  Effect.map(DatabaseLock.keysOfHolders, (all) => all.filter(({ key }) => key !== id).map(({ name }) => name))

/** Makes this process's key the one for new values, if all processes have it. Returns whether it is that now. */
export const activateIfAgreed = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    sql.withTransaction(Effect.gen(function*() {
      const wanted = Secrets.keyringOf(sql).current?.id ?? ""
      if (((yield* Secrets.readActive(sql)) ?? "") === wanted) return true
      yield* sql`SELECT FROM pg_advisory_xact_lock(${changeLock})`
      if ((yield* processesWithout(wanted)).length > 0) return false
      yield* Rotation.activate(sql, wanted)
      yield* wanted === ""
        ? Effect.logWarning("ENCRYPTION_KEY is not set, so secrets are decrypted")
        : Effect.annotateLogs(Effect.logInfo("secrets get a new encryption key"), { key: wanted })
      return true
    }))
)
