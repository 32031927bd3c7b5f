/**
 * Remembers the posts of an app's deleted accounts, so that an import does not bring them back when the app uses the
 * person's id again. A row is one hash of the app's ids for the person and for the post.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Sql, texts } from "../db/Statement.ts"

/** Of the person `m` and the post `p`. */
const hash = "external_id_hash(concat_ws(' ', m.app, m.id_hash, p.external_id))"

/** `externalIds` selects the ids of posts. It does nothing for an account without an app. */
export const remember = (sql: SqlClient.SqlClient, account: AccountId, externalIds: Statement.Fragment) => sql`
  INSERT INTO erased_imports SELECT ${sql.literal(hash)} FROM app_accounts m, (${externalIds}) p (external_id)
  WHERE m.account = ${account} ON CONFLICT DO NOTHING`

export const without = <Post extends { readonly author: AccountId; readonly externalId: string }>(
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<Post>
): Sql<ReadonlyArray<Post>> =>
  Effect.map(
    sql<{ place: number }>`
      SELECT p.place::int - 1 AS place
      FROM unnest(${int8s(posts.map(({ author }) => author))}, ${texts(posts.map(({ externalId }) => externalId))})
        WITH ORDINALITY AS p (author, external_id, place)
      JOIN app_accounts m ON m.account = p.author JOIN erased_imports e ON e.hash = ${sql.literal(hash)}`,
    (rows) => {
      const erased = new Set(rows.map(({ place }) => place))
      return posts.filter((_, i) => !erased.has(i))
    }
  )
