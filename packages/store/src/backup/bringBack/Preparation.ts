/** Changes the restored backup, which is a scratch copy, so that its rows can be copied as they are. */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import { Array, Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { unpackAll } from "../../archive/EditArchived.ts"
import { int2s, int8s, type Sql } from "../../db/Statement.ts"
import { purposes } from "../../media/MediaRows.ts"
import { narrow } from "../../posts/audience/Narrowing.ts"
import { createReturning, rowsToReturn } from "./Copy.ts"
import { type Plan, type Post, returning } from "./Plan.ts"

const postsPerStep = 1_000

/** Repeats what authors have narrowed since the backup, so that mentions, pins, links and quotes return as they were last. */
const narrowAgain = Effect.fnUntraced(function*(backup: SqlClient.SqlClient, posts: ReadonlyArray<Post>) {
  for (const alike of Map.groupBy(posts, ({ author, visibility }) => `${author} ${visibility}`).values()) {
    const target = Narrowing.targetOf(alike[0]!.visibility)
    if (target !== undefined) yield* narrow(backup, alike[0]!.author, alike.map(({ id }) => id), target, true)
  }
})

/** The number of shards may have changed since the backup. */
export const prepare = Effect.fnUntraced(
  function*(backup: SqlClient.SqlClient, plan: Plan, shardOf: (id: AccountId) => number) {
    yield* createReturning(backup, plan)
    const accounts = returning(plan.accounts).map(({ id }) => id)
    yield* backup`
      UPDATE accounts a SET shard = s.shard FROM unnest(${int8s(accounts)}, ${
        int2s(accounts.map(shardOf))
      }) s (id, shard)
      WHERE a.id = s.id`
    for (const posts of Array.chunksOf(returning(plan.posts), postsPerStep)) {
      yield* unpackAll(backup, posts.map(({ id }) => id))
      yield* narrowAgain(backup, posts)
    }
  }
)

export interface Medium {
  readonly id: MediaId
  readonly objects: ReadonlyArray<string>
  /** Such as "the post 123". */
  readonly shownBy: string
}

export const media = (backup: SqlClient.SqlClient): Sql<ReadonlyArray<Medium>> => backup<Medium>`
  SELECT id, objects, CASE WHEN post_id IS NOT NULL THEN 'the post ' || post_id WHEN purpose = ${purposes.card} THEN 'a link preview'
    ELSE 'the profile of ' || (SELECT username FROM accounts WHERE id = r.account) END AS "shownBy"
  FROM (${backup.literal(rowsToReturn("media"))}) r ORDER BY id`

/** Takes lost media out of their posts and profiles. Otherwise every later backup would report them as damaged. */
export const leaveOut = (backup: SqlClient.SqlClient, lost: ReadonlyArray<Medium>): Sql<unknown> => backup`
  WITH lost AS (
    DELETE FROM media WHERE id IN (SELECT unnest(${
      int8s(lost.map(({ id }) => id))
    })) RETURNING id, account, post_id, objects
  ), profiles AS (
    UPDATE accounts a SET avatar = CASE WHEN avatar <> ALL (l.objects) THEN avatar END,
      header = CASE WHEN header <> ALL (l.objects) THEN header END
    FROM (SELECT account, array_agg(key) AS objects FROM lost, unnest(objects) key WHERE post_id IS NULL GROUP BY account) l
    WHERE a.id = l.account
  ), cards AS (
    DELETE FROM card_pictures WHERE picture IN (SELECT id FROM lost) RETURNING post_id
  )
  UPDATE posts p SET parts = CASE WHEN p.id IN (TABLE cards) THEN nullif(parts - 'card', '{}') ELSE parts END, media = (
    SELECT jsonb_agg(one) FROM jsonb_array_elements(p.media) one WHERE (one ->> 'id')::bigint NOT IN (SELECT id FROM lost))
  WHERE p.id IN (SELECT post_id FROM lost UNION TABLE cards)`
