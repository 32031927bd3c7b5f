/** Brings this datacenter's accounts to the state that the others know. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { AccountStore, usernameKey, usualSettings } from "@rookery/store/accounts/AccountStore"
import { int2s, int8s, texts } from "@rookery/store/db/Statement"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { ReplicatedAccount } from "../messages/ReplicatedChange.ts"
import type { Move } from "../moves/Step.ts"
import type { Settings } from "../postgres/Settings.ts"

/**
 * Creates hidden placeholders for own accounts that the backup lacks. Each is queued for deletion until it gets a
 * profile. If nobody has its profile, the deletion ends its follows and likes everywhere. Replication must be off.
 */
export const ensure = (sql: SqlClient.SqlClient, { shardOf }: Settings, ids: ReadonlyArray<bigint>) => sql`
    WITH made AS (
      INSERT INTO accounts (id, shard, username, username_key, disabled_at, gossip_version)
      SELECT id, shard, '', '#' || id, now(), 0 FROM unnest(${int8s(ids)}, ${
        int2s(ids.map((id) => shardOf(String(id))))
      }) AS i (id, shard)
      WHERE NOT is_remote(id) AND NOT EXISTS (SELECT FROM accounts a WHERE a.id = i.id) AND NOT EXISTS (SELECT FROM accounts_gone g WHERE g.id = i.id)
      RETURNING id, no
    ), author AS (
      INSERT INTO authors (account, no, disabled) SELECT id, no, true FROM made
    ), reader AS (
      INSERT INTO readers (account) SELECT id FROM made
    )
    INSERT INTO account_removals (account) SELECT id FROM made`

/** If another account has the name in the backup, that one was deleted or renamed since. */
const takeName = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { id, username }: ReplicatedAccount) {
  const key = usernameKey(username)
  yield* sql`DELETE FROM retired_usernames WHERE key = ${key}`
  yield* sql`UPDATE accounts SET username_key = '#' || id WHERE username_key = ${key} AND id <> ${id}`
  yield* sql`UPDATE accounts SET username = ${username}, username_key = ${key} WHERE id = ${id}`
})

/** A picture that the person has replaced must not return, and the new one is lost. */
const dropReplacedPicture = (sql: SqlClient.SqlClient, copy: ReplicatedAccount, picture: "avatar" | "header") => sql`
    WITH replaced AS MATERIALIZED (
      SELECT id, ${sql(picture)} AS key FROM accounts WHERE id = ${copy.id} AND ${sql(picture)} IS DISTINCT FROM ${
        copy[picture]
      }::text
    ), expired AS (
      UPDATE media m SET expires_at = now() FROM replaced r WHERE m.account = r.id AND r.key = ANY(m.objects)
    )
    UPDATE accounts a SET ${sql(picture)} = NULL FROM replaced r WHERE a.id = r.id`

const recovered = { by: null, reason: "recovered from other datacenters" }

const adoptProfile = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, copy: ReplicatedAccount, isNew: boolean) {
  const { bot, discoverable, displayName, fields, id, locked, note, settings = usualSettings } = copy
  if (isNew) yield* sql`DELETE FROM account_removals WHERE account = ${id}`
  yield* takeName(sql, copy)
  // A copy without custom fields may come from an earlier version, which does not store them.
  if (copy.custom !== undefined) yield* sql`UPDATE accounts SET custom = ${copy.custom} WHERE id = ${id}`
  yield* (yield* AccountStore).update(id, { bot, discoverable, displayName, fields, locked, note, ...settings })
  yield* (yield* ModerationStore).setSuspended(id, copy.suspended, recovered)
  yield* dropReplacedPicture(sql, copy, "avatar")
  yield* dropReplacedPicture(sql, copy, "header")
})

/**
 * Adopts the profiles that are newer than those here, and queues deletions. Returns the accounts that were created
 * since the backup.
 */
export const profiles = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, copies: ReadonlyArray<ReplicatedAccount>) {
    const rows = yield* sql<{ id: AccountId; version: bigint }>`
    SELECT id, gossip_version AS version FROM accounts WHERE id = ANY(${int8s(copies.map(({ id }) => id))})`
    const versions = new Map(rows.map(({ id, version }) => [id, Number(version)]))
    const created: Array<ReplicatedAccount> = []
    for (const copy of copies) {
      const version = versions.get(copy.id) ?? Infinity
      if (copy.gone) yield* (yield* AccountStore).requestRemoval(copy.id)
      else if (version < copy.version) {
        yield* adoptProfile(sql, copy, version === 0)
        if (version === 0) created.push(copy)
      }
    }
    return created
  }
)

/**
 * Unsuspends the accounts that the rejoin has suspended after `since`, if their sanction has ended. Their copies still
 * say suspended, since only this datacenter could have updated them.
 */
export const endPastSuspensions = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, since: Date) {
  const ended = yield* sql<{ id: AccountId }>`
    SELECT id FROM accounts a WHERE NOT remote AND disabled_at >= ${since}
      AND id IN (SELECT account FROM sanctions WHERE kind = 'suspend')
      AND NOT EXISTS (SELECT FROM restrictions WHERE account = a.id AND suspended_at IS NOT NULL)
      AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id)`
  for (const { id } of ended) yield* (yield* ModerationStore).setSuspended(id, false, recovered)
})

/**
 * Stores moves that began after the backup, so that they can be finished. A move to this datacenter is done here if its
 * account is open, or if the other datacenter has finished it. 0.11 does not say so, and there a suspended account counts
 * as filled. A move away must run again, since local followers are back with the former account. Returns the usernames of
 * the moves away. A move without a username is the note of a third datacenter, which 0.11 passes on after a rollback.
 */
export const moves = (
  sql: SqlClient.SqlClient,
  known: ReadonlyArray<Move & { readonly username: string; readonly finished?: boolean }>
) => sql<{ username: string }>`
    WITH stored AS (
      INSERT INTO account_moves AS m (former, successor, username, finished)
      SELECT i.*, a.id = i.successor AND (a.disabled_at IS NULL
        OR i.former = ANY(${int8s(known.filter(({ finished }) => finished).map(({ former }) => former))})
        OR (EXISTS (SELECT FROM restrictions WHERE account = a.id AND suspended_at IS NOT NULL)
          AND i.former <> ALL(${
            int8s(known.filter(({ finished }) => finished === false).map(({ former }) => former))
          })))
      FROM unnest(${int8s(known.map(({ former }) => former))}, ${int8s(known.map(({ successor }) => successor))}, ${
        texts(known.map(({ username }) => username))
      })
        AS i (former, successor, username)
      JOIN accounts a ON a.id IN (i.former, i.successor) AND NOT a.remote
      WHERE i.username <> ''
      ON CONFLICT (former) DO UPDATE SET finished = excluded.finished WHERE NOT m.finished RETURNING former, username
    )
    SELECT username FROM stored WHERE NOT is_remote(former)`

/** Deletes the queued accounts. Returns how many. */
export const removeQueued = Effect.gen(function*() {
  const accounts = yield* AccountStore
  for (let removed = 0;; removed++) {
    const account = yield* accounts.nextRemoval
    if (account === undefined) return removed
    yield* accounts.remove(account)
  }
})
