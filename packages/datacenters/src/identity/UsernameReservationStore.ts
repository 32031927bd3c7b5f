/**
 * Reserves usernames across datacenters. Reserve the name at the datacenter that decides it, create the account in its
 * own datacenter, then confirm. Clocks never decide who gets a name. If a reservation has expired, ask the datacenter
 * of that account. It either has the account or abandons it for good.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow, NewAccount, Rename, RenameResult, TakenField } from "@rookery/store/accounts/AccountStore"
import * as AccountStore from "@rookery/store/accounts/AccountStore"
import { int2s, int8s, operation, operations, type Sql, type Stored, texts } from "@rookery/store/db/Statement"
import { StoreError } from "@rookery/store/StoreError"
import { Data, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as PeerStore from "../site/PeerStore.ts"

/**
 * `key` is the name in the form used for comparison. `datacenter` is the number of the datacenter that owns the
 * account.
 */
export interface UsernameReservation {
  readonly key: string
  readonly account: AccountId
  readonly datacenter: number
}

/**
 * `Taken`: another account has the name or is getting it. `Overdue`: another account's reservation has expired, or its
 * account is unknown here. Ask that account's datacenter, then `confirm` or `release`.
 */
export type ReservationResult = { readonly _tag: "Reserved" } | { readonly _tag: "Taken" } | {
  readonly _tag: "Overdue"
  readonly by: UsernameReservation
}

/** Rolls back the transaction, so that the row of the attempt stays. */
class NotMade extends Data.TaggedError("NotMade")<{ readonly taken: TakenField }> {}

const columnsOf = (reservations: ReadonlyArray<UsernameReservation>) =>
  [
    texts(reservations.map(({ key }) => key)),
    int2s(reservations.map(({ datacenter }) => datacenter)),
    int8s(reservations.map(({ account }) => account))
  ] as const

/**
 * Reserves names that are free or already reserved for the same account. A name that another account here uses, or has
 * used, is never free, even with a reservation.
 */
const insert = (sql: SqlClient.SqlClient, reservations: ReadonlyArray<UsernameReservation>, millis: number) => {
  const [keys, datacenters, accounts] = columnsOf(reservations)
  return sql<{ key: string }>`
    INSERT INTO username_claims AS c (key, home, account, expires_at)
    SELECT i.key, i.home, i.account, now() + ${millis}::int * interval '1 millisecond'
    FROM unnest(${keys}, ${datacenters}, ${accounts}) AS i (key, home, account)
    WHERE NOT EXISTS (SELECT FROM accounts a WHERE a.username_key = i.key AND a.id <> i.account)
      AND NOT EXISTS (SELECT FROM former_usernames f WHERE f.username_key = i.key AND f.account <> i.account)
      AND NOT EXISTS (SELECT FROM retired_usernames r WHERE r.key = i.key) ORDER BY i.key
    ON CONFLICT (key) DO UPDATE SET expires_at = excluded.expires_at WHERE c.account = excluded.account
    RETURNING key`
}

/**
 * Returns reservations that have expired, and names whose accounts are unknown here: deleted, or not replicated yet.
 * A split can take an account away from the cell that has reserved its name.
 */
const overdueReservations = (sql: SqlClient.SqlClient, keys: ReadonlyArray<string>) => sql<UsernameReservation>`
  SELECT c.key, c.account, coalesce((SELECT home_of(c.account) FROM gossip_datacenters WHERE own), c.home) AS datacenter
  FROM username_claims c LEFT JOIN accounts a ON a.id = c.account AND NOT a.gone
  WHERE c.key = ANY(${texts(keys)}) AND CASE WHEN c.state = 0 THEN c.expires_at < now() ELSE a.id IS NULL END`

const reserve = (
  sql: SqlClient.SqlClient,
  reservations: ReadonlyArray<UsernameReservation>,
  millis: number
): Effect.Effect<ReadonlyArray<ReservationResult>, SqlError.SqlError> =>
  Effect.gen(function*() {
    const reserved = new Set((yield* insert(sql, reservations, millis)).map(({ key }) => key))
    const others = reservations.flatMap(({ key }) => reserved.has(key) ? [] : [key])
    const holders = new Map(
      others.length === 0
        ? []
        : (yield* overdueReservations(sql, others)).map((reservation) => [reservation.key, reservation])
    )
    return reservations.map(({ key }): ReservationResult => {
      const by = holders.get(key)
      if (reserved.has(key)) return { _tag: "Reserved" }
      return by === undefined ? { _tag: "Taken" } : { _tag: "Overdue", by }
    })
  })

const confirm = (sql: SqlClient.SqlClient, reservations: ReadonlyArray<UsernameReservation>) => {
  const [keys, datacenters, accounts] = columnsOf(reservations)
  return Effect.asVoid(sql`
    INSERT INTO username_claims AS c (key, home, account, state, expires_at)
    SELECT key, home, account, 1, now() FROM unnest(${keys}, ${datacenters}, ${accounts}) AS i (key, home, account) ORDER BY key
    ON CONFLICT (key) DO UPDATE SET state = 1 WHERE c.account = excluded.account`)
}

const release = (sql: SqlClient.SqlClient, reservations: ReadonlyArray<UsernameReservation>) => {
  const [keys, , accounts] = columnsOf(reservations)
  return Effect.asVoid(sql`
    WITH locked AS MATERIALIZED (
      SELECT c.key FROM username_claims c JOIN unnest(${keys}, ${accounts}) AS i (key, account) ON i.key = c.key AND i.account = c.account
      ORDER BY c.key FOR UPDATE OF c
    )
    DELETE FROM username_claims c USING locked WHERE c.key = locked.key`)
}

/**
 * Deletes the records of started creations and returns those that existed. A concurrent caller waits for the row lock,
 * so only one of them gets the record.
 */
const takeAttempts = (sql: SqlClient.SqlClient, accounts: ReadonlyArray<AccountId>) => sql`
  WITH locked AS MATERIALIZED (
    SELECT account FROM username_attempts WHERE account = ANY(${int8s(accounts)}) ORDER BY account FOR UPDATE
  )
  DELETE FROM username_attempts a USING locked WHERE a.account = locked.account RETURNING 1`

const existsOrAbandon = (
  sql: SqlClient.SqlClient,
  reservations: ReadonlyArray<Pick<UsernameReservation, "account" | "key">>
) =>
  sql.withTransaction(Effect.gen(function*() {
    const accounts = reservations.map(({ account }) => account)
    yield* takeAttempts(sql, accounts)
    const found = yield* sql<{ id: AccountId }>`
      SELECT i.id FROM unnest(${int8s(accounts)}, ${texts(reservations.map(({ key }) => key))}) AS i (id, key)
      WHERE EXISTS (SELECT FROM accounts a WHERE a.id = i.id AND a.username_key = i.key)
        OR EXISTS (SELECT FROM former_usernames f WHERE f.account = i.id AND f.username_key = i.key)
        OR EXISTS (SELECT FROM retired_usernames r WHERE r.account = i.id AND r.key = i.key)`
    const existing = new Set(found.map(({ id }) => id))
    return accounts.map((account) => existing.has(account))
  }))

/** Records that a creation starts. Also deletes records older than a day, which crashes left behind. */
const beginCreation = (sql: SqlClient.SqlClient, accounts: ReadonlyArray<AccountId>) =>
  Effect.andThen(
    sql`DELETE FROM username_attempts WHERE started_at < now() - interval '1 day'`,
    sql`INSERT INTO username_attempts (account) SELECT * FROM unnest(${int8s(accounts)}) ORDER BY 1`
  )

/**
 * Records that a rename starts, in place of an earlier attempt of the account. Returns the mark of this attempt, or
 * undefined if the name is the account's own, now or formerly.
 */
const beginRename = (sql: SqlClient.SqlClient, { account, key }: UsernameReservation): Sql<string | undefined> =>
  Effect.map(
    sql<{ mark: string }>`
      INSERT INTO username_attempts (account) SELECT ${account}
      WHERE NOT EXISTS (SELECT FROM accounts WHERE id = ${account} AND username_key = ${key})
        AND NOT EXISTS (SELECT FROM former_usernames WHERE account = ${account} AND username_key = ${key})
      ON CONFLICT (account) DO UPDATE SET started_at = clock_timestamp()
      RETURNING extract(epoch FROM started_at)::text AS mark`,
    ([row]) => row?.mark
  )

const endRename = (sql: SqlClient.SqlClient, account: AccountId, mark: string): Sql<boolean> =>
  Effect.map(
    sql`DELETE FROM username_attempts WHERE account = ${account} AND extract(epoch FROM started_at)::text = ${mark} RETURNING 1`,
    (rows) => rows.length > 0
  )

export const make = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const accounts = yield* AccountStore.make

  const createReserved = (
    account: NewAccount
  ): Effect.Effect<AccountRow | "Abandoned", SqlError.SqlError | StoreError | NotMade> =>
    Effect.gen(function*() {
      if ((yield* takeAttempts(sql, [account.id])).length === 0) return "Abandoned"
      const made = yield* accounts.create(account)
      return typeof made === "string" ? yield* new NotMade({ taken: made }) : made
    })

  /** Creates an account after `beginCreation`. Returns `Abandoned` if the creation was abandoned meanwhile. */
  const create = (account: NewAccount): Stored<AccountRow | TakenField | "Abandoned"> =>
    sql.withTransaction(createReserved(account)).pipe(
      Effect.catchTag("NotMade", ({ taken }) => Effect.succeed(taken)),
      Effect.catchTag(
        "SqlError",
        (cause) => Effect.fail(new StoreError({ operation: "UsernameReservationStore.create", cause }))
      )
    )

  /** Renames an account after `beginRename`. Returns `Abandoned` if that attempt was given up or replaced meanwhile. */
  const rename = (wanted: Rename, mark: string | undefined): Stored<RenameResult | "Abandoned"> =>
    Effect.gen(function*() {
      const isCurrent = mark === undefined || (yield* endRename(sql, wanted.account, mark))
      return isCurrent ? yield* accounts.rename(wanted) : "Abandoned" as const
    }).pipe(
      sql.withTransaction,
      Effect.catchTag(
        "SqlError",
        (cause) => Effect.fail(new StoreError({ operation: "UsernameReservationStore.rename", cause }))
      )
    )

  return {
    rename,
    ...operations("UsernameReservationStore", {
      beginRename: (reservation: UsernameReservation) => beginRename(sql, reservation),
      /**
       * Reserves names at the datacenter that decides them. After `millis`, a reservation is overdue. Repeating a call
       * renews it.
       */
      reserve: (reservations: ReadonlyArray<UsernameReservation>, millis: number) => reserve(sql, reservations, millis),
      /** Makes the reservations permanent, once the accounts exist. */
      confirm: (reservations: ReadonlyArray<UsernameReservation>) => confirm(sql, reservations),
      /** Frees the names of these accounts, reserved or confirmed. */
      release: (reservations: ReadonlyArray<UsernameReservation>) => release(sql, reservations),
      /**
       * Returns for each account whether it has or had this name. The other accounts can never be created, or get
       * that name, by an attempt that has begun already.
       */
      existsOrAbandon: (
        reservations: ReadonlyArray<Pick<UsernameReservation, "account" | "key">>
      ): Sql<ReadonlyArray<boolean>> => existsOrAbandon(sql, reservations)
    }),
    /** Records in the account's datacenter that it will create the accounts. Returns the keys of the names. */
    beginCreation: (people: ReadonlyArray<Pick<NewAccount, "id" | "username">>): Stored<ReadonlyArray<string>> => {
      const keys = people.map(({ username }) => AccountStore.usernameKey(username))
      return operation(
        "UsernameReservationStore.beginCreation",
        Effect.as(beginCreation(sql, people.map(({ id }) => id)), keys)
      )
    },
    create,
    /** The store of the quorum peers. */
    peers: yield* PeerStore.make
  }
})

/** All methods take many names, at most 10,000, each name and account once. Results are in the same order. */
export type UsernameReservationStore = Effect.Success<typeof make>
