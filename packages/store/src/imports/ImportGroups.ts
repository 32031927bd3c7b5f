/** Writes an app's earlier groups and roles. Their members are follows, and their bans are blocks. */
import type { GroupRole } from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql, storable, texts } from "../db/Statement.ts"
import * as GroupCreation from "../groups/GroupCreation.ts"
import { blockedText } from "../relations/RelationRules.ts"
import type { ImportingApp } from "./ImportWrites.ts"

export interface EarlierGroup extends Omit<GroupCreation.NewGroup, "owner"> {
  readonly externalId: string
  readonly username: string
  readonly displayName: string
  readonly custom?: string | undefined
  /** In milliseconds since 1970. */
  readonly at: number
}

export interface Role {
  readonly group: AccountId
  readonly account: AccountId
  readonly role: Exclude<GroupRole, "member">
}

/** Leaves out the groups that the app has, or has had. */
export const fresh = (sql: SqlClient.SqlClient, app: ImportingApp, groups: ReadonlyArray<EarlierGroup>) =>
  Effect.map(
    sql<{ ord: bigint }>`
      SELECT ord FROM unnest(${texts(groups.map(({ externalId }) => externalId))}) WITH ORDINALITY AS g (id, ord)
      WHERE NOT EXISTS (SELECT FROM app_groups WHERE app = ${app.id} AND id_hash = external_id_hash(g.id) OFFSET 0)`,
    (rows) => rows.map(({ ord }) => groups[Number(ord) - 1]!)
  )

/** Makes a group of a new account. Call it in the transaction that creates the account. */
export const adopt = (sql: SqlClient.SqlClient, app: ImportingApp, id: AccountId, group: EarlierGroup): Sql<void> =>
  GroupCreation.create(
    sql,
    id,
    { ...group, owner: { app: app.id, externalId: group.externalId } },
    sql`
      UPDATE accounts SET display_name = ${storable(group.displayName)}, locked = ${group.joining !== "open"},
        hide_collections = ${group.visibility === "private"}, custom = ${
          CustomFields.hasAny(group.custom) ? group.custom! : null
        }
      WHERE id = ${id}`
  )

/**
 * Gives roles to people who have never been in their groups. Call it before their follows are written, so that an
 * interrupted import loses no role, and a repeated import does not give back a role that was taken away.
 * A role has no effect without the follow.
 */
export const giveRoles = (sql: SqlClient.SqlClient, roles: ReadonlyArray<Role>): Sql<void> =>
  Effect.asVoid(sql`
    INSERT INTO group_roles (group_id, account, role)
    SELECT * FROM unnest(${int8s(roles.map(({ group }) => group))}, ${int8s(roles.map(({ account }) => account))},
      ${texts(roles.map(({ role }) => role))}) AS r (group_id, account, role)
    WHERE NOT EXISTS (SELECT FROM follows WHERE follower = r.account AND followee = r.group_id OFFSET 0)
      AND NOT ${sql.literal(blockedText("r.account", "r.group_id"))}
    ON CONFLICT DO NOTHING`)
