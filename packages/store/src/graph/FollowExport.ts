/**
 * Writes accounts and follows as lines of CSV. Postgres makes the text, which is much faster than decoding a row for
 * each follow.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { atOneMoment, eachRange } from "./FollowSnapshot.ts"

const accountsTogether = 50_000

/** Gets some lines, each with its end, and the share of accounts or follows that is done. */
export type OnLines<E> = (lines: string, share: number) => Effect.Effect<void, E>

interface AccountLines {
  readonly lines: string | null
  readonly last: bigint | null
}

/**
 * Passes `id,username` of all accounts to `onAccounts`, then `follower,followee` of all follows to `onFollows`. Both
 * are from the same moment. Leaves out suspended accounts and their follows.
 */
export const exportFollows = <E>(onAccounts: OnLines<E>, onFollows: OnLines<E>) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    atOneMoment(
      sql,
      Effect.gen(function*() {
        const [total] = yield* sql<{ accounts: number }>`SELECT count(*)::float8 AS accounts FROM accounts`
        let done = 0
        for (let last: bigint | null = 0n; last !== null; done += accountsTogether) {
          const [row]: ReadonlyArray<AccountLines> = yield* sql<AccountLines>`
          SELECT string_agg(id || ',' || username || E'\\n', '' ORDER BY id) FILTER (WHERE disabled_at IS NULL) AS lines, max(id) AS last
          FROM (SELECT id, username, disabled_at FROM accounts WHERE id > ${last} ORDER BY id LIMIT ${accountsTogether}) a`
          last = row!.last
          yield* onAccounts(row!.lines ?? "", Math.min(1, (done + accountsTogether) / Math.max(1, total!.accounts)))
        }
        yield* eachRange(sql, (range, share) =>
          Effect.flatMap(
            sql<{ lines: string | null }>`
            SELECT string_agg(f.follower || ',' || f.followee || E'\\n', '') AS lines FROM follows f
            WHERE f.active AND ${range} AND NOT EXISTS (SELECT FROM authors a WHERE a.disabled AND a.account IN (f.follower, f.followee))`,
            ([row]) => onFollows(row?.lines ?? "", share)
          ))
      })
    ))
