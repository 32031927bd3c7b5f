/**
 * Copies of remote accounts. They start as nameless placeholders until the profile arrives from the datacenter that
 * owns them.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { usernameKey, usualSettings } from "@rookery/store/accounts/AccountStore"
import { hasRow } from "@rookery/store/db/Lookups"
import { bools, int2s, int4s, int8s, storable, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { kinds, type ReplicatedAccount, type ReplicatedAccountCounts } from "../messages/ReplicatedChange.ts"
import { fieldsOf, type Settings } from "./Settings.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** A key that no username can have, unique for each account. */
const placeholderKey = (id: bigint): string => `#${id}`

/** An expression for the remote accounts among `ids` that have no row. Unknown ids of this datacenter belong to deleted accounts. */
export const unknownAmong = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>): Statement.Fragment => sql`ARRAY(
  SELECT i.id FROM unnest(${int8s(ids)}) AS i (id)
  WHERE is_remote(i.id) AND NOT EXISTS (SELECT FROM accounts a WHERE a.id = i.id))`

/** Creates placeholders for remote accounts. Returns the ids of those that had no row. */
export const addPlaceholders = (
  sql: SqlClient.SqlClient,
  { shardOf }: Pick<Settings, "shardOf">,
  ids: ReadonlyArray<bigint>
): Sql<ReadonlyArray<AccountId>> =>
  Effect.gen(function*() {
    if (ids.length === 0) return []
    const shards = ids.map((id) => shardOf(String(id)))
    const made = yield* sql<{ id: AccountId }>`
      WITH made AS (
        INSERT INTO accounts (id, shard, username, username_key, remote, disabled_at, gossip_version)
        SELECT id, shard, '', '#' || id, true, now(), 0
        FROM unnest(${int8s(ids)}, ${int2s(shards)}) AS i (id, shard) ORDER BY id
        ON CONFLICT DO NOTHING RETURNING id, no
      )
      INSERT INTO authors (account, no, disabled) SELECT id, no, true FROM made RETURNING account AS id`
    return made.map((row) => row.id)
  })

/** Creates placeholders for those of the accounts that are remote and unknown. */
export const ensure = (
  sql: SqlClient.SqlClient,
  settings: Pick<Settings, "shardOf">,
  ids: ReadonlyArray<bigint>
): Sql<unknown> =>
  Effect.flatMap(
    sql<{ unknown: ReadonlyArray<bigint> }>`SELECT ${unknownAmong(sql, ids)} AS unknown`,
    ([row]) => addPlaceholders(sql, settings, row!.unknown)
  )

/**
 * Returns the username keys for the changes. If another account here has the name, the key is a placeholder, and the
 * name is tried again later.
 */
const keysOf = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<Pick<ReplicatedAccount, "id" | "username" | "gone">>
) =>
  Effect.map(
    sql<{ key: string; id: AccountId }>`
      SELECT username_key AS key, id FROM accounts
      WHERE username_key = ANY(${texts(changes.map((change) => usernameKey(change.username)))})`,
    (rows) => {
      const holders = new Map<string, bigint>(rows.map((row) => [row.key, row.id]))
      return changes.map((change) => {
        const key = usernameKey(change.username)
        const holder = holders.get(key)
        if (change.gone || key === "" || (holder !== undefined && holder !== change.id)) {
          return placeholderKey(change.id)
        }
        holders.set(key, change.id)
        return key
      })
    }
  )

/** Condition for the profile `b`: the account was locked in a later version, which has overtaken it (AccessChanges.ts). */
const hasLaterLock = hasRow("access_changes", `kind = ${kinds.Account} AND account = b.id AND version > b.version`)

/**
 * Updates the copies. Returns accounts that are visible again: people must now be notified of what these did before.
 */
const fill = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedAccount>, keys: ReadonlyArray<string>) =>
  Effect.map(
    sql<{ id: AccountId }>`
      WITH input AS MATERIALIZED (
        SELECT * FROM unnest(${int8s(changes.map((change) => change.id))}, ${
          int8s(changes.map((change) => BigInt(change.version)))
        },
          ${texts(keys)}, ${texts(changes.map((change) => storable(change.username)))},
          ${texts(changes.map((change) => storable(change.displayName)))}, ${
            texts(changes.map((change) => storable(change.note)))
          },
          ${texts(changes.map((change) => storable(fieldsOf(change))))}, ${
            bools(changes.map((change) => change.locked))
          },
          ${bools(changes.map((change) => change.bot))}, ${bools(changes.map((change) => change.discoverable))},
          ${bools(changes.map((change) => change.suspended || change.gone))}, ${
            bools(changes.map((change) => change.gone))
          },
          ${texts(changes.map((change) => change.avatar))}, ${texts(changes.map((change) => change.header))},
          ${texts(changes.map((change) => storable(JSON.stringify(change.settings ?? usualSettings))))},
          ${texts(changes.map((change) => change.custom ?? null))})
        AS i (id, version, key, username, display_name, note, fields, locked, bot, discoverable, disabled, gone, avatar, header, settings, custom)
      ), before AS MATERIALIZED (
        SELECT i.*, a.disabled_at FROM accounts a JOIN input i ON i.id = a.id
        WHERE a.remote AND a.gossip_version < i.version ORDER BY a.id FOR UPDATE OF a
      ), changed AS (
        UPDATE accounts a SET username = b.username, username_key = b.key, display_name = b.display_name, note = b.note,
          fields = b.fields::jsonb, locked = b.locked OR ${
            sql.literal(hasLaterLock)
          }, bot = b.bot, discoverable = b.discoverable, gone = b.gone,
          avatar = b.avatar, header = b.header, indexable = (b.settings::jsonb->'indexable')::boolean,
          hide_collections = (b.settings::jsonb->'hideCollections')::boolean, show_media = (b.settings::jsonb->'showMedia')::boolean,
          show_media_replies = (b.settings::jsonb->'showMediaReplies')::boolean, show_featured = (b.settings::jsonb->'showFeatured')::boolean,
          avatar_description = b.settings::jsonb->>'avatarDescription', header_description = b.settings::jsonb->>'headerDescription',
          disabled_at = CASE WHEN b.disabled THEN coalesce(a.disabled_at, now()) END, gossip_version = b.version,
          custom = b.custom
        FROM before b WHERE a.id = b.id
        RETURNING a.id, a.disabled_at, b.disabled_at AS disabled_before
      ), author AS (
        UPDATE authors SET disabled = changed.disabled_at IS NOT NULL FROM changed WHERE account = changed.id
      )
      SELECT id FROM changed WHERE disabled_before IS NOT NULL AND disabled_at IS NULL`,
    (rows) => rows.map((row) => row.id)
  )

const unnamedMax = 100

/**
 * Assigns names that were taken when their account arrived and may be free now. This is rare, since names are reserved
 * across datacenters.
 */
export const assignFreeNames = (sql: SqlClient.SqlClient) =>
  Effect.gen(function*() {
    const waiting = yield* sql<{ id: AccountId; username: string }>`
      SELECT id, username FROM accounts WHERE remote AND NOT gone AND left(username_key, 1) = '#' AND username <> ''
      ORDER BY id LIMIT ${unnamedMax}`
    if (waiting.length === 0) return
    const keys = yield* keysOf(sql, waiting.map((row) => ({ ...row, gone: false })))
    yield* sql`
      UPDATE accounts a SET username_key = i.key
      FROM unnest(${int8s(waiting.map((row) => row.id))}, ${
        texts(keys)
      }) AS i (id, key) WHERE a.id = i.id AND a.username_key <> i.key`
  })

export const profiles = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<ReplicatedAccount>
): Sql<ReadonlyArray<AccountId>> =>
  Effect.gen(function*() {
    if (changes.length === 0) return []
    const reappeared = yield* fill(sql, changes, yield* keysOf(sql, changes))
    yield* assignFreeNames(sql)
    return reappeared
  })

export const numbers = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedAccountCounts>): Sql<void> =>
  changes.length === 0 ? Effect.void : Effect.asVoid(sql`
    WITH fresh AS (
      INSERT INTO account_counts AS c (account, version, followers, following, statuses, last_status_at)
      SELECT * FROM unnest(${int8s(changes.map((change) => change.id))}, ${
        int8s(changes.map((change) => BigInt(change.version)))
      },
        ${int4s(changes.map((change) => change.followers))}, ${int4s(changes.map((change) => change.following))},
        ${int4s(changes.map((change) => change.statuses))}, ${
          int8s(changes.map((change) => BigInt(change.lastStatusAt)))
        }) ORDER BY 1
      ON CONFLICT (account) DO UPDATE SET version = excluded.version, followers = excluded.followers,
        following = excluded.following, statuses = excluded.statuses, last_status_at = excluded.last_status_at
      WHERE c.version < excluded.version RETURNING c.*
    )
    UPDATE authors a SET followers_elsewhere = f.followers, following_elsewhere = f.following, statuses = f.statuses,
      last_status_at = CASE WHEN f.last_status_at > 0 THEN timestamptz 'epoch' + f.last_status_at * interval '1 millisecond' END
    FROM fresh f WHERE a.account = f.account`)
