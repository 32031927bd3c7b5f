/** What the writes of an app's import share, and those for people and follows. They bypass the actors, as BulkImport.ts does. */
import type { AccountId, AppId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import * as AppAccounts from "../apps/AppAccounts.ts"
import { byAccount } from "../apps/AppAccountSql.ts"
import { bools, int8s, type Sql, storable, texts } from "../db/Statement.ts"
import type * as BulkImport from "../graph/BulkImport.ts"
import { countedFollows } from "../relations/RelationLimits.ts"
import { blockedText } from "../relations/RelationRules.ts"
import { isUndone } from "./Undos.ts"

export interface ImportingApp {
  /** The other datacenters that the app has chosen for some of its accounts. */
  readonly chosen?: ReadonlyArray<number>
  readonly id: bigint
  /** What its posts name as their application. */
  readonly client: AppId
}

export interface NewPerson {
  readonly account: AccountId
  readonly externalId: string
  readonly displayName: string
  readonly note: string
  readonly locked: boolean
  /** As `CustomFields.textOf` returns it. */
  readonly custom?: string
}

export interface Limited {
  /** The rows that were new. */
  readonly count: number
  /** Those that met a limit which the check of the file could not see, as for a person of another cell. */
  readonly tooMany: number
}

export interface FeedFollow {
  readonly account: AccountId
  readonly tag: string
}

/**
 * Proposes an id of that time (PastIds.ts) for a post of the account, and above the post `above`. Without an account,
 * the id is for a new one.
 */
export type Propose = (millis: number, account?: AccountId, above?: bigint) => bigint

/** Returns an id for each item that no account or post has, or had. `propose` also gets the ids of the earlier items. */
export const freeIds = Effect.fnUntraced(function*<A>(
  sql: SqlClient.SqlClient,
  wanted: ReadonlyArray<A>,
  propose: (item: A, ids: ReadonlyArray<bigint>) => bigint
): Effect.fn.Return<ReadonlyArray<bigint>, SqlError.SqlError> {
  const ids: Array<bigint> = []
  const seen = new Set<bigint>()
  for (let open = [...wanted.keys()]; open.length > 0;) {
    for (const i of open) {
      do ids[i] = propose(wanted[i]!, ids)
      while (seen.has(ids[i]))
      seen.add(ids[i])
    }
    const proposed = int8s(open.map((i) => ids[i]!))
    const rows = yield* sql<{ id: bigint }>`
      SELECT id FROM posts WHERE id = ANY(${proposed}) UNION ALL SELECT id FROM accounts WHERE id = ANY(${proposed})
      UNION ALL SELECT id FROM accounts_gone WHERE id = ANY(${proposed})`
    const taken = new Set(rows.map(({ id }) => id))
    open = open.filter((i) => taken.has(ids[i]!))
  }
  return ids
})

/** Gives accounts their profiles and their app. Call it in the transaction that creates them. */
export const adopt = (sql: SqlClient.SqlClient, app: ImportingApp, people: ReadonlyArray<NewPerson>): Sql<void> =>
  Effect.andThen(
    sql`
      UPDATE accounts a SET display_name = p.name, note = p.note, locked = p.locked, custom = p.custom
      FROM unnest(${int8s(people.map(({ account }) => account))},
        ${texts(people.map(({ displayName }) => storable(displayName)))},
        ${texts(people.map(({ note }) => storable(note)))}, ${bools(people.map(({ locked }) => locked))},
        ${texts(people.map(({ custom }) => CustomFields.hasAny(custom) ? custom! : null))})
        AS p (id, name, note, locked, custom)
      WHERE a.id = p.id AND (p.name <> '' OR p.note <> '' OR p.locked OR p.custom IS NOT NULL)`,
    AppAccounts.link(sql, app.id, people)
  )

/** Leaves out follows that exist or were ended, and those between people of whom one has blocked or asked the other. */
export const undecided = (
  sql: SqlClient.SqlClient,
  edges: ReadonlyArray<BulkImport.ImportEdge>
): Sql<ReadonlyArray<BulkImport.ImportEdge>> =>
  Effect.map(
    sql<{ ord: bigint }>`
      SELECT ord FROM unnest(${int8s(edges.map(({ follower }) => follower))},
        ${int8s(edges.map(({ followee }) => followee))}) WITH ORDINALITY AS e (follower, followee, ord)
      WHERE NOT EXISTS (SELECT FROM follows f WHERE f.follower = e.follower AND f.followee = e.followee OFFSET 0)
        AND NOT EXISTS (SELECT FROM follow_requests r WHERE r.account = e.follower AND r.target = e.followee)
        AND NOT ${sql.literal(blockedText("e.follower", "e.followee"))}`,
    (rows) => rows.map(({ ord }) => edges[Number(ord) - 1]!)
  )

export const tooManyFollows = `a person can follow ${Limits.followeesMax} others`

/** Leaves out the new follows for which their followers have no room. Call it in the transaction that writes the rest. */
export const withinLimit = (
  sql: SqlClient.SqlClient,
  edges: ReadonlyArray<BulkImport.ImportEdge>
): Sql<ReadonlyArray<BulkImport.ImportEdge>> =>
  Effect.map(
    sql<{ account: AccountId; following: number }>`
      SELECT account, ${sql.literal(countedFollows("r"))} AS following FROM readers r
      WHERE account = ANY(${int8s(edges.map(({ follower }) => follower))}) ORDER BY account FOR UPDATE`,
    (rows) => {
      const room = new Map(rows.map(({ account, following }) => [account, Limits.followeesMax - following]))
      const taken = new Map(rows.map(({ account }) => [account, new Set<AccountId>()]))
      return edges.filter(({ followee, follower }) => {
        const followees = taken.get(follower)
        if (followees !== undefined && followees.size < room.get(follower)!) followees.add(followee)
        return followees?.has(followee) ?? true
      })
    }
  )

export const tooManyFeeds = `a person can follow ${Limits.followedTagsMax} feeds and hashtags`

/** Call it in a transaction. It raises the followers' versions, so that snapshots of their windows are no longer used. */
export const followFeeds = (sql: SqlClient.SqlClient, follows: ReadonlyArray<FeedFollow>): Sql<Limited> => {
  const accounts = int8s(follows.map(({ account }) => account))
  return Effect.andThen(
    sql`SELECT FROM readers WHERE account = ANY(${accounts}) ORDER BY account FOR UPDATE`,
    Effect.map(
      sql<Limited>`
        WITH fresh AS (
          SELECT account, tag, min(ord) AS ord, row_number() OVER (PARTITION BY account ORDER BY min(ord))
            + (SELECT count(*) FROM followed_tags t WHERE t.account = i.account) <= ${Limits.followedTagsMax} AS fits
          FROM unnest(${accounts}, ${texts(follows.map(({ tag }) => tag))}) WITH ORDINALITY AS i (account, tag, ord)
          WHERE EXISTS (SELECT FROM readers r WHERE r.account = i.account)
            AND NOT EXISTS (SELECT FROM followed_tags t WHERE t.account = i.account AND t.tag = i.tag)
            AND NOT ${sql.literal(isUndone("feed_follow", "i.account", "i.tag"))}
          GROUP BY account, tag
        ), made AS (
          INSERT INTO followed_tags (account, tag) SELECT account, tag FROM fresh WHERE fits ORDER BY ord RETURNING account
        ), raised AS (
          UPDATE readers SET follow_version = follow_version + 2 WHERE account IN (SELECT account FROM made)
        )
        SELECT count(*) FILTER (WHERE fits)::int AS count, count(*) FILTER (WHERE NOT fits)::int AS "tooMany" FROM fresh`,
      ([row]) => row!
    )
  )
}

/** Returns those of the usernames' keys that belong to the app's people. */
export const namesOfApp = (sql: SqlClient.SqlClient, app: ImportingApp, keys: ReadonlyArray<string>) =>
  Effect.map(
    sql<{ key: string }>`
      SELECT username_key AS key FROM (
        SELECT id, username_key FROM accounts UNION ALL SELECT account, username_key FROM former_usernames
      ) a WHERE username_key = ANY(${texts(keys)}) AND EXISTS ${byAccount(sql, app.id, "a.id")}`,
    (rows) => new Set(rows.map(({ key }) => key))
  )
