/** Who runs the server, and what it says about itself: roles, the owner's settings, and set-up links. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { InstanceSettings, Name } from "@rookery/domain/instance/InstanceSettings"
import { ofStored, type Options } from "@rookery/domain/instance/Options"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as LastBackup from "../backup/LastBackup.ts"
import * as CacheChanges from "../cache/CacheChanges.ts"
import { operation, operations, type Sql, type Stored } from "../db/Statement.ts"
import { isPerson } from "../groups/GroupSql.ts"
import * as MailServerRows from "../mail/MailServerRows.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as RoleWrites from "../moderation/sanctions/RoleWrites.ts"
import * as Secrets from "../secrets/Secrets.ts"
import * as DoctorKey from "./DoctorKey.ts"

export type { Changes as CacheChanges, Position as LogPosition } from "../cache/CacheChanges.ts"
export type { Change as MailServerChange, MailServer } from "../mail/MailServerRows.ts"
/** No secret may begin with it. */
export { mark as encryptedMark } from "../secrets/Keyring.ts"

/** What an owner has saved. Null for a value that was never saved. */
export interface SavedSettings extends Readonly<Record<Name, string | null>> {
  /** Milliseconds since 1970. It rises with every change. */
  readonly changedAt: number
}

/** `Busy`: another set-up is under way. `Invalid`: the link is unknown or has expired, or the server has an owner. */
export type Reservation = "Reserved" | "Busy" | "Invalid"

export type SetupChoices = Partial<InstanceSettings & Pick<Options, "members_only" | "sign_up">>

/** Each datacenter has its own row of `server_options` for `BACKEND_ONLY`, so that none can turn off that of another. */
const backendOnlyPrefix = "backend_only_in_"

/** Whether any datacenter has `BACKEND_ONLY`. Takes the result of `options`. */
export const hasBackendOnly = (storedOptions: Readonly<Record<string, unknown>>): boolean =>
  Object.keys(storedOptions).some((name) => name.startsWith(backendOnlyPrefix))

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const isFound = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0
  const fromNow = (millis: number) => sql`clock_timestamp() + ${millis}::int * interval '1 millisecond'`

  /**
   * Runs the steps of all set-ups and changes of roles one after the other. Each sees what the one before has
   * committed.
   */
  const inTurn = <A>(name: string, step: Effect.Effect<A, SqlError.SqlError>) =>
    operation(name, sql.withTransaction(Effect.andThen(RoleWrites.lock(sql), step)))

  const settings = Effect.map(
    sql<Omit<SavedSettings, "changedAt"> & { changedAt: Date }>`
      SELECT title, description, contact_email AS "contactEmail", changed_at AS "changedAt" FROM instance_settings`,
    ([row]): SavedSettings | undefined => row && { ...row, changedAt: row.changedAt.getTime() }
  )

  // The stored time may come from a datacenter whose clock is ahead.
  const saveSettings = ({ contactEmail, description, title }: Partial<InstanceSettings>) =>
    Effect.asVoid(sql`
      INSERT INTO instance_settings AS s (title, description, contact_email, changed_at)
      VALUES (${title ?? null}, ${description ?? null}, ${contactEmail ?? null}, clock_timestamp())
      ON CONFLICT (single) DO UPDATE SET
        title = coalesce(excluded.title, s.title),
        description = coalesce(excluded.description, s.description),
        contact_email = coalesce(excluded.contact_email, s.contact_email),
        changed_at = greatest(excluded.changed_at, s.changed_at + interval '1 millisecond')`)

  /** The options that were ever saved, by name. */
  const options = Effect.map(
    sql<{ name: string; value: string }>`SELECT name, value::text FROM server_options`,
    (rows) => Object.fromEntries(rows.map(({ name, value }) => [name, JSON.parse(value) as unknown]))
  )

  /** Returns those that have changed, as text for the log. */
  const saveOptions = (chosen: Partial<Options>) => sql<{ text: string }>`
      INSERT INTO server_options AS o SELECT * FROM jsonb_each(${JSON.stringify(chosen)}::text::jsonb)
      ON CONFLICT (name) DO UPDATE SET value = excluded.value WHERE o.value <> excluded.value
      RETURNING name || ' = ' || value::text AS text`

  const saveBackendOnly = (isOn: boolean) => {
    const name = sql`${backendOnlyPrefix}::text || own_datacenter()::text`
    return Effect.asVoid(
      isOn
        ? sql`INSERT INTO server_options VALUES (${name}, 'true') ON CONFLICT DO NOTHING`
        : sql`DELETE FROM server_options WHERE name = ${name}`
    )
  }

  /** Turning on `members_only` ends open sign-up, with which any visitor could read on. A mode in `chosen` wins. */
  const withApproval = (chosen: Partial<Options>): Sql<Partial<Options>> =>
    Effect.map(options, (stored) => {
      const before = ofStored(stored)
      const closes = chosen.members_only === true && !before.members_only && before.sign_up === "open"
      return closes ? { sign_up: "approval", ...chosen } : chosen
    })

  const saveChanges = Effect.fnUntraced(
    function*(texts: Partial<InstanceSettings>, chosen: Partial<Options>, audit: AuditInfo) {
      const names = Object.keys(texts)
      if (names.length > 0) yield* saveSettings(texts)
      const changed = yield* saveOptions(yield* withApproval(chosen))
      const subject = [...names, ...changed.map(({ text }) => text)].join(", ")
      if (subject !== "") yield* ModerationLog.record(sql, audit, "change_settings", { subject })
    }
  )

  const storedSecrets = (name: string) =>
    Effect.flatMap(
      sql<{ value: string }>`SELECT value FROM server_secrets WHERE name = ${name} ORDER BY id`,
      Effect.forEach(({ value }) => Secrets.open(sql, Secrets.columns.serverKey, value))
    )

  const secrets = Effect.fnUntraced(function*(name: string, makeOne: () => string) {
    const found = yield* storedSecrets(name)
    if (found.length > 0) return found
    const made = yield* Secrets.seal(sql, Secrets.columns.serverKey, makeOne())
    // Processes that start together must not each use a key that the others do not know yet.
    yield* sql.withTransaction(Effect.andThen(
      sql`LOCK TABLE server_secrets IN SHARE ROW EXCLUSIVE MODE`,
      sql`INSERT INTO server_secrets (name, value) SELECT ${name}, ${made}
          WHERE NOT EXISTS (SELECT FROM server_secrets WHERE name = ${name})`
    ))
    return yield* storedSecrets(name)
  })

  /** For each replicated table, a number that changes after every commit to it. */
  const tablePositions = Effect.map(
    sql<{ name: string; position: bigint }>`SELECT name, position FROM replicated_positions()`,
    (rows) => new Map(rows.map(({ name, position }) => [name, position]))
  )

  // Between changes of the same millisecond, all datacenters choose the same one.
  /** Stores the settings of another datacenter, if they are newer. */
  const adoptSettings = ({ changedAt, contactEmail, description, title }: SavedSettings) =>
    Effect.asVoid(sql`
      INSERT INTO instance_settings AS s (title, description, contact_email, changed_at)
      VALUES (${title}, ${description}, ${contactEmail}, ${new Date(changedAt)})
      ON CONFLICT (single) DO UPDATE SET title = excluded.title, description = excluded.description,
        contact_email = excluded.contact_email, changed_at = excluded.changed_at
      WHERE (s.changed_at, s::text COLLATE "C") < (excluded.changed_at, excluded::text COLLATE "C")`)

  /** Whether an account of this datacenter is an owner. */
  const hasOwner = Effect.map(sql`SELECT 1 FROM accounts WHERE role = 'owner' LIMIT 1`, isFound)

  const hasStaff = Effect.map(sql`SELECT 1 FROM accounts WHERE admin OR role IS NOT NULL LIMIT 1`, isFound)

  const addSetupLink = Effect.fnUntraced(function*(keyHash: string, validMillis: number) {
    if (yield* hasOwner) return false
    yield* sql`DELETE FROM setup_links WHERE expires_at <= clock_timestamp()`
    yield* sql`INSERT INTO setup_links (key_hash, expires_at) VALUES (${keyHash}, ${fromNow(validMillis)})`
    return true
  })

  const isSetupLink = (keyHash: string): Sql<boolean> =>
    Effect.map(sql`SELECT 1 FROM setup_links WHERE key_hash = ${keyHash} AND expires_at > clock_timestamp()`, isFound)

  const reserveSetup = Effect.fnUntraced(function*(keyHash: string, millis: number) {
    if (!(yield* isSetupLink(keyHash))) return "Invalid"
    if (isFound(yield* sql`SELECT 1 FROM setup_links WHERE reserved_until > clock_timestamp()`)) return "Busy"
    yield* sql`UPDATE setup_links SET reserved_until = ${fromNow(millis)} WHERE key_hash = ${keyHash}`
    return "Reserved"
  })

  const completeSetup = Effect.fnUntraced(function*(
    keyHash: string,
    owner: AccountId,
    { members_only: isMembersOnly, sign_up: mode, ...change }: SetupChoices
  ) {
    const isOwn = isFound(yield* sql`SELECT 1 FROM accounts WHERE id = ${owner} AND NOT remote`)
    if (!isOwn || !(yield* isSetupLink(keyHash))) return false
    yield* RoleWrites.setRole(sql, owner, "owner", { by: owner, reason: "" })
    yield* saveSettings(change)
    if (mode !== undefined) yield* saveOptions({ sign_up: mode })
    // The form sends `open` also if the owner has not looked at that question.
    if (isMembersOnly !== undefined) yield* saveOptions(yield* withApproval({ members_only: isMembersOnly }))
    return true
  })

  return {
    ...MailServerRows.make(sql),
    ...operations("InstanceStore", {
      settings,
      options,
      /** Saves the `BACKEND_ONLY` of this datacenter. */
      saveBackendOnly,
      /** Saves an owner's changes and logs them, in one transaction. Missing values stay as they are. */
      change: (texts: Partial<InstanceSettings>, chosen: Partial<Options>, audit: AuditInfo) =>
        sql.withTransaction(saveChanges(texts, chosen, audit)),
      /**
       * Returns the server's keys for one purpose, oldest first, and stores one from `make` if there is none.
       * Datacenters that start apart each make one. Once they are linked, all have the same list.
       */
      secrets: (name: string, makeOne: () => string): Sql<ReadonlyArray<string>> => secrets(name, makeOne),
      tablePositions,
      cacheChanges: (position: CacheChanges.Position | undefined) => CacheChanges.since(sql, position),
      adoptSettings,
      hasOwner,
      hasStaff,
      isSetupLink,
      /** What the owner's checklist needs from the database. Other people show that they have been told. */
      progress: (owner: AccountId) =>
        Effect.map(
          sql<{ hasInvited: boolean; hasBackup: boolean }>`
            SELECT EXISTS (SELECT FROM invitations)
              OR EXISTS (SELECT FROM accounts a WHERE id <> ${owner} AND ${
                sql.literal(isPerson("a.id"))
              }) AS "hasInvited",
              ${sql.literal(LastBackup.isGood)} AS "hasBackup"`,
          ([row]) => row!
        ),
      /** When the last complete backup of this database was written. */
      lastBackupAt: Effect.map(
        sql<{ at: Date | null }>`SELECT ${sql.literal(LastBackup.newestAt)} AS at`,
        ([row]) => row?.at ?? undefined
      ),
      /** Whether a `rookery doctor` on this database holds this key now (`DoctorKey.ts`). */
      isDoctorKey: (key: string) => DoctorKey.isHeld(sql, key),
      releaseSetup: (keyHash: string) =>
        Effect.asVoid(sql`UPDATE setup_links SET reserved_until = NULL WHERE key_hash = ${keyHash}`)
    }),
    /**
     * Returns false and adds nothing if there is an owner. Earlier links stay valid, since each front prints its own.
     */
    addSetupLink: (keyHash: string, validMillis: number): Stored<boolean> =>
      inTurn("InstanceStore.addSetupLink", addSetupLink(keyHash, validMillis)),
    /** Keeps other set-ups out for a while, so that only the one that succeeds creates an account. */
    reserveSetup: (keyHash: string, millis: number): Stored<Reservation> =>
      inTurn<Reservation>("InstanceStore.reserveSetup", reserveSetup(keyHash, millis)),
    /**
     * Makes the account the owner and saves the settings, in one transaction. Returns false and changes nothing if the
     * link is invalid.
     */
    completeSetup: (keyHash: string, owner: AccountId, change: SetupChoices): Stored<boolean> =>
      inTurn("InstanceStore.completeSetup", completeSetup(keyHash, owner, change))
  }
})

export class InstanceStore extends Context.Service<InstanceStore>()("rookery/store/InstanceStore", { make }) {}
