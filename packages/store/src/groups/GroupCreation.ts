/** Creates a group in one transaction, so that a crash leaves all of it or nothing. */
import type { GroupVisibility, Joining, Posting } from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type Sql, storable } from "../db/Statement.ts"
import { edgeChange, flagColumns } from "../relations/EdgeChange.ts"

/** What a group has in addition to a new account. */
export interface NewGroup {
  /** A person of this datacenter, or an app with its id for the group. */
  readonly owner: AccountId | { readonly app: bigint; readonly externalId: string }
  readonly visibility: GroupVisibility
  readonly joining: Joining
  readonly posting?: Posting
  readonly rules: string
  readonly note: string
  readonly discoverable: boolean
}

/** A group follows nobody, so this policy drops all its notifications. Nobody would read them. */
export const silence = (sql: SqlClient.SqlClient, id: AccountId): Sql<void> =>
  Effect.asVoid(
    sql`INSERT INTO notification_policies (account, not_following) VALUES (${id}, 2) ON CONFLICT DO NOTHING`
  )

/** The owner's actor finds its version stale and loads it again. Any runner delivers the edge from the outbox. */
const addOwner = (sql: SqlClient.SqlClient, id: AccountId, owner: AccountId) =>
  Effect.andThen(
    sql`SELECT FROM readers WHERE account = ${owner} FOR UPDATE`,
    sql`
      WITH pair AS (
        SELECT a.id AS follower, a.no AS follower_no, a.shard, b.id AS followee, b.no AS followee_no, ${
          flagColumns(sql, {})
        }
        FROM accounts a, accounts b WHERE a.id = ${owner} AND b.id = ${id}
      ), owned AS (INSERT INTO group_roles VALUES (${id}, ${owner}, 'owner')), ${edgeChange(sql, true, 0)}`
  )

/**
 * `insertAccount` writes the account `id`. It comes second, so that its triggers do not take it for a person. It must
 * set `hide_collections` for a private group, since datacenters of 0.11 look for that in the first version they get.
 */
export const create = (
  sql: SqlClient.SqlClient,
  id: AccountId,
  group: NewGroup,
  insertAccount: Sql<unknown>
): Sql<void> =>
  sql.withTransaction(Effect.gen(function*() {
    const isPrivate = group.visibility === "private"
    yield* sql`
      INSERT INTO groups (account, private, joining, posting, rules)
      VALUES (${id}, ${isPrivate}, ${group.joining}, ${group.posting ?? "members"}, ${storable(group.rules)})`
    yield* insertAccount
    yield* sql`
      UPDATE accounts SET note = ${storable(group.note)}, discoverable = ${group.discoverable}
      WHERE id = ${id}`
    yield* silence(sql, id)
    const { owner } = group
    yield* typeof owner === "bigint" ? addOwner(sql, id, owner) : sql`
      INSERT INTO app_groups VALUES (${owner.app}, external_id_hash(${owner.externalId}), ${owner.externalId}, ${id})`
  }))
