/**
 * Which account an app means by its own id. Only the datacenter that owns the account writes its row. The table is
 * replicated, so that it outlives the loss of the app's datacenter. Its key has a hash of the id, since the keys of
 * replicated rows are kept for good.
 */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql, texts } from "../db/Statement.ts"
import { isActiveToday, markActive } from "../insights/ActiveDays.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import { byAccount, byExternalId } from "./AppAccountSql.ts"

export interface AppAccount {
  readonly app: bigint
  readonly externalId: string
  readonly account: AccountId
}

/** What a request needs to know about the account that an app acts for. */
export interface ActedFor {
  readonly id: AccountId
  readonly no: LocalNo
  readonly shard: number
  readonly username: string
  /** Also true for a frozen account. */
  readonly isSuspended: boolean
  /** Whether `markActive` has been called today, in UTC. */
  readonly isActiveToday?: boolean
}

/**
 * Gives new accounts to an app. Call it in the transaction that creates them: a key may act for every account that is
 * linked. Fails with a unique violation if an id is in use, or was that of a deleted account.
 */
export const link = (
  sql: SqlClient.SqlClient,
  app: bigint,
  people: ReadonlyArray<Omit<AppAccount, "app">>
): Sql<void> =>
  Effect.asVoid(sql`
    INSERT INTO app_accounts (app, id_hash, external_id, account)
    SELECT ${app}, external_id_hash(id), id, account
    FROM unnest(${texts(people.map(({ externalId }) => externalId))}, ${int8s(people.map(({ account }) => account))})
      AS given (id, account)`)

export const make = (sql: SqlClient.SqlClient) => ({
  /** Returns the accounts by the app's ids: null for a deleted account, and no entry for an unknown id. */
  accountsOf: (app: bigint, externalIds: ReadonlyArray<string>): Sql<ReadonlyMap<string, AccountId | null>> =>
    Effect.map(
      sql<{ id: string; account: AccountId | null }>`
        SELECT given.id, m.account FROM unnest(${texts(externalIds)}) AS given (id)
        CROSS JOIN LATERAL ${byExternalId(sql, app, "given.id")} m`,
      (rows) => new Map(rows.map(({ account, id }) => [id, account]))
    ),
  /** Returns each app's account with this id, also a deleted one. Null if it was deleted before version 0.12. */
  everAccountsOf: (externalId: string): Sql<ReadonlyArray<AccountId | null>> =>
    Effect.map(
      sql<{ id: AccountId | null }>`
        SELECT coalesce(m.account, m.deleted_account) AS id FROM apps a, (SELECT ${externalId}::text AS id) given,
          LATERAL ${byExternalId(sql, sql`a.id`, "given.id")} m`,
      (rows) => rows.map(({ id }) => id)
    ),
  /** Returns the accounts in the order of the ids. An app may act for none that has a role, so those are undefined. */
  actedFor: (people: ReadonlyArray<Omit<AppAccount, "account">>): Sql<ReadonlyArray<ActedFor | undefined>> =>
    Effect.map(
      sql<ActedFor & { place: number }>`
        SELECT given.place::int - 1 AS place, a.id, a.no, a.shard, a.username,
          a.disabled_at IS NOT NULL OR ${sql.literal(isFrozen("a.id"))} AS "isSuspended",
          ${sql.literal(isActiveToday("a.id", "app_active_days"))} AS "isActiveToday"
        FROM unnest(${int8s(people.map(({ app }) => app))}, ${texts(people.map(({ externalId }) => externalId))})
          WITH ORDINALITY AS given (app, id, place)
        CROSS JOIN LATERAL ${byExternalId(sql, sql`given.app`, "given.id")} m
        JOIN accounts a ON a.id = m.account AND NOT a.remote
        WHERE NOT EXISTS (SELECT FROM account_roles r WHERE r.account = a.id)`,
      (rows) => {
        const byPlace = new Map(rows.map((row) => [row.place, row]))
        return people.map((_, place) => byPlace.get(place))
      }
    ),
  /** Records that these accounts have used their app today. */
  markActive: (accounts: ReadonlyArray<AccountId>): Sql<void> =>
    Effect.asVoid(sql`
      WITH used AS (SELECT unnest(${int8s(accounts)}) AS account)
      ${sql.literal(markActive("SELECT account FROM used", "app_active_days"))}`),
  /** Returns the app's ids by account. Leaves out accounts that are not the app's. */
  externalIdsOf: (app: bigint, accounts: ReadonlyArray<AccountId>): Sql<ReadonlyMap<AccountId, string>> =>
    Effect.map(
      sql<{ id: string; account: AccountId }>`
        SELECT m.external_id AS id, m.account FROM unnest(${int8s(accounts)}) AS given (id)
        CROSS JOIN LATERAL ${byAccount(sql, app, "given.id")} m`,
      (rows) => new Map(rows.map(({ account, id }) => [account, id]))
    ),
  /** Returns those of the accounts that are deleted: being erased, or gone. */
  beingErased: (accounts: ReadonlyArray<AccountId>): Sql<ReadonlySet<AccountId>> =>
    Effect.map(
      sql<{ id: AccountId }>`
        SELECT id FROM unnest(${int8s(accounts)}) AS given (id)
        WHERE EXISTS (SELECT FROM account_removals WHERE account = given.id)
          OR NOT EXISTS (SELECT FROM accounts a WHERE a.id = given.id AND NOT a.gone)`,
      (rows) => new Set(rows.map(({ id }) => id))
    ),
  /** Returns the apps of people and groups, with their ids for them. Leaves out accounts of no app. */
  linksOf: (accounts: ReadonlyArray<AccountId>): Sql<ReadonlyArray<AppAccount>> => sql<AppAccount>`
      SELECT app, external_id AS "externalId", account FROM app_accounts WHERE account = ANY(${int8s(accounts)})
      UNION ALL SELECT app, external_id, account FROM app_groups WHERE account = ANY(${int8s(accounts)})`,
  /** Lets a new account have the id of a deleted one. */
  freeExternalId: (app: bigint, externalId: string): Sql<void> =>
    Effect.asVoid(sql`
      DELETE FROM app_accounts WHERE app = ${app} AND id_hash = external_id_hash(${externalId}) AND account IS NULL`)
})
