/** Which posts an app means by its own ids. A datacenter knows that only for the accounts that it owns. */
import { AppId, type PostId } from "@rookery/domain/ids/Ids"
import * as ExternalIds from "@rookery/domain/posts/ExternalIds"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, texts } from "../db/Statement.ts"
import { byAccount } from "./AppAccountSql.ts"

/** A post by our id, or by the app's. Without `author`, the app's id stands for the posts of all who have used it. */
export interface Wanted {
  readonly id?: bigint
  readonly externalId?: string
  readonly author?: string
}

export interface Found {
  /** Which of the wanted it is, from 0. */
  readonly place: number
  /** The app's id of the account. */
  readonly author: string
  readonly id: PostId
}

export const make = (sql: SqlClient.SqlClient) => ({
  /** Returns at most `limit` posts of the app's accounts, deleted ones too. */
  postsOf: Effect.fnUntraced(function*(app: bigint, wanted: ReadonlyArray<Wanted>, limit: number) {
    const [client] = yield* sql<{ id: bigint }>`SELECT id FROM oauth_apps WHERE client_id = ${`app:${app}`}`
    if (client === undefined) return []
    const keyOf = ({ externalId }: Wanted) =>
      externalId === undefined ? null : ExternalIds.requestKey(AppId.make(client.id), externalId)
    return yield* sql<Found>`
      SELECT w.place::int - 1 AS place, m.external_id AS author, found.id
      FROM unnest(${int8s(wanted.map(({ id }) => id ?? 0n))}, ${texts(wanted.map(keyOf))},
        ${texts(wanted.map(({ author }) => author ?? null))}) WITH ORDINALITY AS w (id, key, author, place)
      CROSS JOIN LATERAL (
        SELECT author AS account, id FROM posts WHERE w.key IS NULL AND id = w.id AND NOT is_remote(id)
        UNION ALL
        SELECT k.account, k.post_id FROM write_keys k WHERE k.key = w.key AND k.account = (
          SELECT account FROM app_accounts WHERE app = ${app} AND id_hash = external_id_hash(w.author))
        UNION ALL
        SELECT account, post_id FROM write_keys WHERE w.author IS NULL AND key = w.key AND key LIKE 'x:%'
        LIMIT ${limit}
      ) found
      CROSS JOIN LATERAL ${byAccount(sql, app, "found.account")} m LIMIT ${limit}`
  })
})
