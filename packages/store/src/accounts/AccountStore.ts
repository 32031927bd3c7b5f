/** Accounts as rows: profiles, counters and credentials. */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Mention } from "@rookery/domain/posts/Post"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { int4s, int8s, operation, operations, type Sql, storable, type Stored, texts } from "../db/Statement.ts"
import * as GroupCreation from "../groups/GroupCreation.ts"
import { activityOf } from "../instance/Activity.ts"
import * as SecondFactorState from "../logIn/SecondFactorState.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { waitsForSql } from "../signUp/Applications.ts"
import type { OwnRecord, RecordQuery } from "../transfer/OwnRecords.ts"
import { ownRecords } from "../transfer/OwnRecordsPostgres.ts"
import { removeAccount } from "./AccountRemoval.ts"
import { accountOf, type Row, selectAccounts, selectOwnCounters } from "./AccountRows.ts"
import type { AccountRow, Credentials, DirectoryOrder, NewAccount, ProfileChange, TakenField } from "./AccountTypes.ts"
import { directory, type DirectoryQuery } from "./Directory.ts"
import * as EmailSql from "./EmailSql.ts"
import * as NameSql from "./NameSql.ts"
import * as Renames from "./Renames.ts"

export * from "./AccountTypes.ts"
export type { Rename, RenameResult } from "./Renames.ts"

const totalsOfAuthors = `
  SELECT count(*) AS accounts, coalesce(sum(statuses), 0)::bigint AS posts,
    count(*) FILTER (WHERE last_status_at > (SELECT now() - interval '30 days')) AS active
  FROM authors WHERE NOT is_remote(account)`

/** Normalises a username for comparison: NFKC, lower case. */
export const usernameKey = (username: string): string => storable(username).normalize("NFKC").toLowerCase()

/** Normalises an e-mail address for comparison. */
export const emailKey = (email: string): string => EmailSpellings.keyOf(storable(email))

const takenBy = (error: SqlError.SqlError): TakenField | undefined => {
  if (error.reason._tag !== "UniqueViolation") return undefined
  if (error.reason.constraint === "accounts_username_taken") return "username"
  if (["app_accounts_pkey", "app_groups_pkey"].includes(error.reason.constraint)) return "username"
  return error.reason.constraint === "accounts_email_taken" ? "email" : undefined
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const from = sql.literal(selectAccounts)
  /**
   * Returns accounts in any order, without unknown ones. At most 1,000 ids. Rows without a name stand for remote accounts
   * that are deleted or have not arrived.
   */
  const byIds = (ids: ReadonlyArray<AccountId>): Sql<ReadonlyArray<AccountRow>> =>
    Effect.map(
      sql<Row>`${from} WHERE a.id = ANY(${int8s(ids)}) AND a.username <> '' AND NOT a.gone`,
      (rows) => rows.map(accountOf)
    )

  const insert = ({ email, ofApp, signUp, ...account }: NewAccount) => {
    const address = email === null ? null : EmailSpellings.storedFormOf(storable(email))
    const isPending = signUp !== undefined && !(signUp.isApproved && signUp.isConfirmed)
    const signedUp = signUp === undefined ? sql.literal("") : sql`, signed_up AS (
        INSERT INTO sign_ups (account, approved, confirmed, username, email, reason, invited_by, ip, locale, vouched, group_only)
        SELECT id, ${signUp.isApproved}, ${signUp.isConfirmed}, username, CASE WHEN ${isPending} THEN email END,
          ${storable(signUp.reason)}, ${signUp.invitedBy}::bigint, ${signUp.ip}::text::inet, ${signUp.locale},
          ${signUp.isVouchedFor === true}, ${signUp.isGroupOnly === true} FROM made
      ), queued AS (
        INSERT INTO inviter_follows (account, inviter)
        SELECT id, ${signUp.invitedBy}::bigint FROM made WHERE ${signUp.followsInviter === true}
      ), joining AS (
        INSERT INTO group_joins (account, invitation) SELECT id, ${signUp.invitation ?? null}::bigint FROM made
        WHERE EXISTS (SELECT FROM invitation_groups WHERE invitation = ${signUp.invitation ?? null}::bigint)
      ), mailed AS (
        INSERT INTO mails (kind, login, language, recipient)
        SELECT 'confirm-address', username, ${signUp.locale}, email FROM made WHERE NOT ${signUp.isConfirmed}
      )`
    const linked = ofApp === undefined ? sql.literal("") : sql`, linked AS (
        INSERT INTO app_accounts (app, id_hash, external_id, account)
        SELECT ${ofApp.app}, external_id_hash(${ofApp.externalId}), ${ofApp.externalId}, id FROM made
      )`
    return sql`
      WITH made AS (
        INSERT INTO accounts (id, shard, username, username_key, email, password_hash, admin, locked, disabled_at,
          display_name, custom, hide_collections, proven_email)
        VALUES (${account.id}, ${account.shard}, ${storable(account.username)}, ${usernameKey(account.username)},
          ${address}, ${account.passwordHash}, ${account.admin}, ${account.locked === true},
          CASE WHEN ${isPending} THEN now() END, ${storable(account.displayName ?? "")}, ${account.custom ?? null},
          ${account.group?.visibility === "private"}, ${signUp?.isAddressProven === true ? address : null})
        RETURNING id, no, username, email
      ), author AS (INSERT INTO authors (account, no, disabled) SELECT id, no, ${isPending} FROM made)${signedUp}${linked}
      INSERT INTO readers (account) SELECT id FROM made`
  }

  const write = (account: NewAccount): Sql<unknown> =>
    account.group === undefined
      ? insert(account)
      : GroupCreation.create(sql, account.id, account.group, insert(account))

  /** Creates the account with its author and reader rows. Returns the new row, or the field that is already taken. */
  const create = (account: NewAccount): Sql<AccountRow | TakenField> =>
    EmailSql.unlessTaken(sql, account.email ?? "", write(account)).pipe(
      Effect.flatMap((done): Sql<AccountRow | TakenField> =>
        done === "Taken" ? Effect.succeed("email") : Effect.map(byIds([account.id]), (rows) => rows[0]!)
      ),
      Effect.catch((error) => {
        const taken = takenBy(error)
        return taken === undefined ? Effect.fail(error) : Effect.succeed(taken)
      })
    )

  /** Returns undefined for unknown accounts and for those of other datacenters. */
  const update = (id: AccountId, change: ProfileChange): Stored<AccountRow | undefined> =>
    sql`
      WITH before AS MATERIALIZED (
        SELECT id AS account, locked AS was_locked FROM accounts WHERE id = ${id} AND NOT remote FOR UPDATE
      ), changed AS (
        UPDATE accounts SET
        display_name = coalesce(${
          change.displayName === undefined ? null : storable(change.displayName)
        }, display_name),
        note = coalesce(${change.note === undefined ? null : storable(change.note)}, note),
        locked = coalesce(${change.locked ?? null}, locked),
        bot = coalesce(${change.bot ?? null}, bot),
        discoverable = coalesce(${change.discoverable ?? null}, discoverable),
        fields = coalesce(${
          change.fields === undefined ? null : storable(JSON.stringify(change.fields))
        }::jsonb, fields),
        default_privacy = coalesce(${change.defaultPrivacy ?? null}, default_privacy),
        default_sensitive = coalesce(${change.defaultSensitive ?? null}, default_sensitive),
        default_quote_policy = coalesce(${change.defaultQuotePolicy ?? null}, default_quote_policy),
        replies_as_comments = coalesce(${change.repliesAsComments ?? null}, replies_as_comments),
        indexable = coalesce(${change.indexable ?? null}, indexable),
        hide_collections = coalesce(${change.hideCollections ?? null}, hide_collections),
        show_media = coalesce(${change.showMedia ?? null}, show_media),
        show_media_replies = coalesce(${change.showMediaReplies ?? null}, show_media_replies),
        show_featured = coalesce(${change.showFeatured ?? null}, show_featured),
        avatar_description = coalesce(${
          change.avatarDescription === undefined ? null : storable(change.avatarDescription)
        }, avatar_description),
        header_description = coalesce(${
          change.headerDescription === undefined ? null : storable(change.headerDescription)
        }, header_description),
        attribution_domains = CASE WHEN ${change.attributionDomains === undefined} THEN attribution_domains
          ELSE ${texts((change.attributionDomains ?? []).map(storable))} END,
        default_language = CASE WHEN ${change.defaultLanguage !== undefined}
          THEN ${change.defaultLanguage ?? null} ELSE default_language END
        FROM before WHERE id = before.account RETURNING id, was_locked AND NOT locked AS unlocked
      )
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      SELECT id, ${taskKinds.Unlocked}, '{}', clock_timestamp() FROM changed WHERE unlocked`.pipe(
      Effect.andThen(byIds([id])),
      Effect.map((rows) => rows.find((row) => !row.remote)),
      (effect) => operation("AccountStore.update", effect)
    )

  /** Finds credentials by username or e-mail address. Of two accounts with one address, the typed spelling decides. */
  const credentials = (login: string): Sql<Credentials | undefined> => {
    const forms = texts(EmailSpellings.formsOf(storable(login)))
    return Effect.map(
      sql<Omit<Credentials, "disabledAt"> & { disabledAt: Date | null }>`
        SELECT id, username, email, ${sql.literal(waitsForSql("accounts.id"))} AS "waitsFor",
          password_hash AS "passwordHash", disabled_at AS "disabledAt" FROM accounts
        WHERE NOT remote AND (username_key = ${usernameKey(login)} OR email = ANY(${forms}))
        ORDER BY username_key = ${usernameKey(login)} DESC, array_position(${forms}, email) LIMIT 1`,
      ([row]): Credentials | undefined => row && { ...row, disabledAt: row.disabledAt?.getTime() ?? null }
    )
  }

  /** Counts this datacenter's own people. The few other accounts are subtracted, since a lookup for each is slow. */
  const totals = Effect.map(
    sql<{ accounts: bigint; posts: bigint; activeMonth: bigint }>`
      SELECT everybody.accounts - others.accounts AS accounts, everybody.posts - others.posts AS posts,
        everybody.active - others.active AS "activeMonth"
      FROM (${sql.literal(totalsOfAuthors)}) everybody, (
        ${sql.literal(totalsOfAuthors)}
        AND account = ANY(ARRAY(SELECT account FROM groups UNION ALL SELECT account FROM sign_ups WHERE pending))
      ) others`,
    ([row]) => ({
      accounts: Number(row!.accounts),
      posts: Number(row!.posts),
      activeMonth: Number(row!.activeMonth)
    })
  )

  return {
    ...operations("AccountStore", {
      create,
      byIds,
      /** Those of the ids that `byIds` would find. */
      existing: (ids: ReadonlyArray<AccountId>): Sql<ReadonlyArray<AccountId>> =>
        Effect.map(
          sql<{ id: AccountId }>`SELECT id FROM accounts WHERE id = ANY(${int8s(ids)}) AND username <> '' AND NOT gone`,
          (rows) => rows.map(({ id }) => id)
        ),
      /** Whether the account belongs to an app that has the switch `protect_fields`. */
      hasProtectedFields: (id: AccountId): Sql<boolean> =>
        Effect.map(
          sql`SELECT FROM app_switches WHERE name = 'protect_fields' AND app = (SELECT app FROM app_accounts WHERE account = ${id})`,
          (rows) => rows.length > 0
        ),
      /** Leaves out the accounts of other datacenters. */
      ownCounters: (ids: ReadonlyArray<AccountId>) => selectOwnCounters(sql, ids),
      byNos: (nos: ReadonlyArray<LocalNo>): Sql<ReadonlyArray<AccountRow>> =>
        Effect.map(sql<Row>`${from} WHERE a.no = ANY(${int4s(nos)})`, (rows) => rows.map(accountOf)),
      /** Ignores case and compares in NFKC form. Also finds an account by a former name that leads to it. */
      byUsername: (username: string): Sql<AccountRow | undefined> =>
        Effect.map(
          sql<Row>`${from} WHERE a.username <> '' AND NOT a.gone
            AND a.id = ${NameSql.accountNamed(sql, sql`${usernameKey(username)}`)}`,
          ([row]) => row && accountOf(row)
        ),
      /** Returns whom a text with these names mentions. For an edit, `before` has the post's earlier mentions. */
      mentioned: (keys: ReadonlyArray<string>, before: ReadonlyArray<Mention>) =>
        NameSql.mentionedBy(sql, keys, before),
      currentNames: (ids: ReadonlyArray<AccountId>) => NameSql.currentNames(sql, ids),
      findNames: (ids: ReadonlyArray<AccountId>) => NameSql.findNames(sql, ids),
      currentLogin: (typed: string) => NameSql.currentLogin(sql, typed, usernameKey(typed)),
      /** In lower case, also those that lead nowhere. */
      formerNames: (id: AccountId): Sql<ReadonlyArray<string>> =>
        Effect.map(
          sql<{ key: string }>`SELECT username_key AS key FROM former_usernames WHERE account = ${id}`,
          (rows) => rows.map(({ key }) => key)
        ),
      /** Those of the keys that are former names and lead nowhere, with their accounts. */
      withoutRedirect: (keys: ReadonlyArray<string>): Sql<ReadonlyArray<Mention>> => sql<Mention>`
          SELECT account AS id, username FROM former_usernames f WHERE username_key = ANY(${texts(keys)})
            AND NOT redirects AND (SELECT id FROM accounts WHERE username_key = f.username_key) IS NULL`,
      /**
       * Those of the keys of usernames that lead to no account here. A disabled copy of a remote account does not
       * count, since its own datacenter may have approved or confirmed the account by now.
       */
      unknownUsernames: (keys: ReadonlyArray<string>): Sql<ReadonlyArray<string>> =>
        Effect.map(
          sql<{ key: string }>`
            SELECT key FROM unnest(${texts(keys)}) key WHERE NOT EXISTS (
              SELECT FROM accounts WHERE id = ${NameSql.accountNamed(sql, sql`key`)}
                AND (disabled_at IS NULL OR gone OR NOT remote))`,
          (rows) => rows.map(({ key }) => key)
        ),
      /** Those of the keys that lead to active accounts of this datacenter. */
      ownUsernames: (keys: ReadonlyArray<string>): Sql<ReadonlyArray<string>> =>
        Effect.map(
          sql<{ key: string }>`
            SELECT n.post_id AS key
            FROM (${NameSql.mentioned(sql, sql`SELECT key AS post_id, key FROM unnest(${texts(keys)}) key`)}) n
            JOIN accounts a ON a.id = n.account AND NOT a.remote`,
          (rows) => rows.map(({ key }) => key)
        ),
      /** With other datacenters, the new name must be reserved first. */
      rename: (wanted: Renames.Rename) => Renames.rename(sql, wanted, usernameKey(wanted.username)),
      credentials,
      secondFactor: (id: AccountId) => SecondFactorState.read(sql, id),
      /** Queues the account's deletion, ahead of the staff's batches. `nextRemoval` returns it until `remove` is done. */
      requestRemoval: (id: AccountId) =>
        Effect.asVoid(sql`
        INSERT INTO account_removals (account, tried_at) SELECT id, now() - interval '1 day' FROM accounts
        WHERE id = ${id} AND NOT remote ON CONFLICT DO NOTHING`),
      /** Returns an account that must be deleted; another one each time, if there are several. */
      nextRemoval: Effect.map(
        sql<{ account: AccountId }>`
        UPDATE account_removals SET tried_at = clock_timestamp()
        WHERE account = (SELECT account FROM account_removals ORDER BY tried_at LIMIT 1) RETURNING account`,
        ([row]) => row?.account
      ),
      /** Frees the username of a deleted account of this datacenter. Returns false if there is none. */
      freeUsername: (username: string) =>
        Effect.map(
          sql`DELETE FROM retired_usernames WHERE key = ${usernameKey(username)} RETURNING 1`,
          (rows) => rows.length > 0
        ),
      /**
       * Returns the discoverable accounts at the top of the directory. `isLocal` leaves out those of other datacenters.
       */
      directory: (order: DirectoryOrder, isLocal: boolean, limit: number) =>
        Effect.map(directory(sql, { order, isLocal, limit }), (rows) => rows.map(({ id }) => id)),
      /** The same in a form that can be merged with the lists of other datacenters. */
      directoryEntries: (query: DirectoryQuery) => directory(sql, query),
      /** Lists this datacenter's own accounts above `after`, ascending by id. */
      list: (after: AccountId | undefined, limit: number): Sql<ReadonlyArray<AccountRow>> =>
        Effect.map(
          sql<Row>`${from} WHERE a.id > ${after ?? 0n} AND NOT a.remote ORDER BY a.id LIMIT ${limit}`,
          (rows) => rows.map(accountOf)
        ),
      totals,
      /** The activity of this datacenter in the last twelve weeks, this week first. */
      activity: activityOf(sql)
    }),
    update,
    /**
     * Deletes the account for good, with its posts, follows, likes and tokens. Nobody else gets its username until
     * `freeUsername`. Returns false for unknown and remote accounts.
     */
    remove: (id: AccountId): Stored<boolean> => removeAccount(sql, id),
    /** Returns a page of what the person made, for the download of their data. */
    records: (id: AccountId, query: RecordQuery): Stored<ReadonlyArray<OwnRecord>> => ownRecords(sql, id, query)
  }
})

export class AccountStore extends Context.Service<AccountStore>()("rookery/store/AccountStore", { make }) {}
