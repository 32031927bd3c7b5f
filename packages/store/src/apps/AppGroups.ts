/** Which group an app means by its own id. The app's datacenter adds the rows, and the table is replicated. */
import type { GroupRole } from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { int8s, type Sql } from "../db/Statement.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import { byAccount } from "./AppAccountSql.ts"

/** What decides whether an app can put a person into a group. */
export interface Candidate {
  readonly id: AccountId
  /** Null unless they are a member. */
  readonly role: GroupRole | null
  /** False while the account is on its way from another datacenter. */
  readonly hasArrived: boolean
  readonly obstacle: "unknown" | "banned" | "suspended" | "staff" | null
}

const isDeleted = (account: string): string =>
  `(${hasRow("account_removals", `account = ${account}`)} OR ${hasRow("accounts", `id = ${account} AND gone`)})`

export const make = (sql: SqlClient.SqlClient) => {
  const named = (app: bigint, externalId: string) => sql`m.app = ${app} AND m.id_hash = external_id_hash(${externalId})`
  return {
    /** Undefined for a deleted group, even before it is erased. */
    groupOf: (app: bigint, externalId: string): Sql<AccountId | undefined> =>
      Effect.map(
        sql<{ id: AccountId | null }>`
          SELECT account AS id FROM app_groups m WHERE ${named(app, externalId)} AND NOT ${
            sql.literal(isDeleted("m.account"))
          }`,
        ([row]) => row?.id ?? undefined
      ),
    /** Lets a new group have the id of a deleted one. */
    freeGroupId: (app: bigint, externalId: string): Sql<void> =>
      Effect.asVoid(sql`
        DELETE FROM app_groups m WHERE ${named(app, externalId)}
          AND (account IS NULL OR ${sql.literal(isDeleted("m.account"))})`),
    /** Returns each person's present role in a group of this datacenter, and what keeps an app from adding them. */
    candidates: (group: AccountId, people: ReadonlyArray<AccountId>): Sql<ReadonlyArray<Candidate>> => sql<Candidate>`
      SELECT p.id, coalesce(a.gone OR a.username <> '', false) AS "hasArrived",
        CASE WHEN (SELECT active FROM follows WHERE follower = p.id AND followee = g.id)
          THEN coalesce((SELECT role FROM group_roles WHERE group_id = g.id AND account = p.id), 'member') END AS role,
        CASE WHEN ${sql.literal(isDeleted("p.id"))} THEN 'unknown'
          WHEN ${sql.literal(hasRow("blocks", "account = g.id AND target = p.id"))} THEN 'banned'
          WHEN a.disabled_at IS NOT NULL OR ${sql.literal(isFrozen("p.id"))} THEN 'suspended'
          WHEN ${sql.literal(hasRow("account_roles", "account = p.id"))} THEN 'staff' END AS obstacle
      FROM (SELECT ${group}::bigint AS id) g CROSS JOIN unnest(${int8s(people)}) AS p (id)
      LEFT JOIN LATERAL (SELECT * FROM accounts WHERE id = p.id OFFSET 0) a ON true`,
    /**
     * Returns the app's accounts in a group of this datacenter, with those whom an interrupted request has left invited.
     * Undefined if there are more than `limit` members, of the app or not.
     */
    ownMembers: (app: bigint, group: AccountId, limit: number): Sql<ReadonlyArray<AccountId> | undefined> =>
      Effect.map(
        sql<{ id: AccountId; isOwn: boolean }>`
          SELECT p.id, EXISTS ${byAccount(sql, app, "p.id")} AS "isOwn" FROM (
            (SELECT follower AS id FROM follows WHERE followee = ${group} AND active LIMIT ${limit + 1})
            UNION (SELECT account FROM group_invitations WHERE group_id = ${group} AND inviter IS NULL LIMIT ${limit})
          ) p`,
        (rows) => rows.length > limit ? undefined : rows.flatMap(({ id, isOwn }) => isOwn ? [id] : [])
      )
  }
}
