/** The queue of new members who will follow their inviter. A row is written together with its account. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { operations } from "../db/Statement.ts"

export interface InviterFollow {
  readonly account: AccountId
  readonly inviter: AccountId
}

export const make = (sql: SqlClient.SqlClient) =>
  operations("SignUpStore.inviterFollows", {
    /** Rows of pending accounts wait: the inviter must not learn of somebody whom nobody may see yet. */
    claim: (limit: number, millis: number) =>
      Claims.claim<InviterFollow>(sql, {
        table: "inviter_follows",
        key: "account",
        due: "due_at",
        where: sql`EXISTS (SELECT FROM accounts a WHERE a.id = q.account AND a.disabled_at IS NULL)`,
        limit,
        millis,
        returning: "account, inviter"
      }),
    finish: (account: AccountId) => Effect.asVoid(sql`DELETE FROM inviter_follows WHERE account = ${account}`)
  })
