/** The follow graph as lists of local numbers, and what suggestions need besides. */
import { facts } from "@rookery/domain/graph/FollowVisibility"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { lacksRowInBulk } from "../db/Lookups.ts"
import { int4s, int8s, operations, type Sql, type Stored, texts } from "../db/Statement.ts"
import { isPerson } from "../groups/GroupSql.ts"
import { isLimited, isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import { heavyRead } from "../replicas/Routing.ts"
import { byDiscounted } from "../trends/Exclusions.ts"

/**
 * What the graph knows about an account:
 * - `followees`, `followers`: whom the account follows, and who follows it.
 * - `dismissed`: suggestions that it does not want to see again.
 * - `community`: a single number above 0, from the published run of the whole-graph job (GraphRunStore.ts). Empty if
 *   there is none.
 * - `facts`: the sum of `facts` in domain/graph/FollowVisibility.ts, and then the numbers of {@link factWords}.
 */
export type GraphListKind = "followees" | "followers" | "dismissed" | "community" | "facts"

/**
 * Positions in the list `facts`. They find the account's actors, and show whether these are up to date. Versions are
 * cut to 32 bits.
 */
export const factWords = { shard: 1, idHigh: 2, idLow: 3, followVersion: 4, edgeSequence: 5 } as const

export interface GraphList {
  readonly no: number
  /** Local numbers are ascending. */
  readonly numbers: Uint32Array
}

export interface NumberedAccount {
  readonly id: AccountId
  readonly no: number
}

export interface LatestFollowees {
  readonly id: AccountId
  readonly followees: ReadonlyArray<AccountId>
}

export interface PeopleOf {
  readonly id: AccountId
  readonly people: ReadonlyArray<AccountId>
}

/** Of the people of one datacenter. `follows` counts the followers of all of them. */
export interface MostFollowed {
  readonly follows: number
  readonly accounts: ReadonlyArray<{ readonly id: AccountId; readonly followers: number }>
}

/** Maximum length of a list. If there are more follows, the list has the latest ones. */
export const graphListMax = 20_000

/** Maximum suggestions that one account can dismiss. Beyond it, the oldest are forgotten. */
export const dismissedMax = 1_000

export interface PopularAccount {
  readonly no: number
  /** The account's share of all follows. */
  readonly share: number
}

interface Packed {
  readonly no: number
  /** 4 bytes for each number, big-endian. Null for an empty list. */
  readonly packed: Uint8Array | null
}

/** If the planner knew the limit, it might read and sort all rows, since an average account has fewer. */
const pack = (column: string, from: string): string =>
  `(SELECT string_agg(int4send(${column}), '') FROM (SELECT ${column} FROM ${from} LIMIT (SELECT ${graphListMax})) f)`

const columns: Readonly<Record<GraphListKind, string>> = {
  followees: pack("followee_no", "follows WHERE follower = a.id AND active ORDER BY id DESC"),
  followers: pack("follower_no", "follows WHERE followee = a.id AND active ORDER BY id DESC"),
  dismissed: pack("target_no", "dismissed_suggestions WHERE account = a.id"),
  community: `(SELECT int4send(s.community + 1) FROM graph_scores s
    WHERE s.run = (SELECT id FROM graph_runs WHERE published_at IS NOT NULL) AND s.account_no = a.no)`,
  facts: `int4send(a.hide_collections::int * ${facts.hidesFollows} + a.locked::int * ${facts.locked}
    + (a.disabled_at IS NOT NULL)::int * ${facts.suspended} + (a.discoverable AND NOT ${isLimited("a.id")} AND ${
      isPerson("a.id")
    })::int * ${facts.discoverable}
    + a.remote::int * ${facts.remote}) || coalesce((
      SELECT int4send(a.shard) || int8send(a.id) || substr(int8send(r.follow_version), 5) || substr(int8send(w.edge_sequence), 5)
      FROM readers r, authors w WHERE r.account = a.id AND w.account = a.id AND NOT a.remote), '')`
}

const numbersIn = (kind: GraphListKind, packed: Uint8Array): Uint32Array => {
  const bytes = Buffer.from(new Uint8Array(packed).buffer)
  const numbers = new Uint32Array(bytes.swap32().buffer)
  return kind === "facts" ? numbers : numbers.sort()
}

const nothing = new Uint32Array(0)

/** Latest posts of each hashtag that `authorsOf` counts, and that it reads to find them. */
const postsPerTag = 50
const scannedPerTag = 500

/**
 * The CTEs `top (account, followers)` and `total (follows)`, about the people among the authors that match `condition`.
 * `top` has twice `limit`, because some may not be suggested. Groups are taken out afterwards, and accounts are joined
 * later, since a lookup for every author would take seconds.
 */
const mostFollowed = (sql: SqlClient.SqlClient, condition: string, limit: number): Statement.Fragment => sql`
    WITH counts AS NOT MATERIALIZED (
      SELECT account, disabled, followers + followers_elsewhere AS followers FROM authors
      WHERE followers + followers_elsewhere > 0 AND ${sql.literal(condition)}
    ), discounted AS MATERIALIZED (
      SELECT followee, count(*) AS followers
      FROM ${
        sql.literal(byDiscounted("SELECT followee FROM follows WHERE follower = newcomer AND active"))
      } f GROUP BY 1
    ), top AS MATERIALIZED (
      SELECT account, followers::float8 FROM (
        SELECT account, counts.followers - coalesce(d.followers, 0) AS followers
        FROM counts LEFT JOIN discounted d ON d.followee = account
        WHERE counts.followers > coalesce(d.followers, 0) AND NOT disabled
          AND ${sql.literal(lacksRowInBulk("restrictions r", "r.account = counts.account AND r.limited"))}
        ORDER BY 2 DESC LIMIT ${2 * limit}::int + (SELECT count(*) FROM groups)
      ) c WHERE ${sql.literal(isPerson("c.account"))} ORDER BY c.followers DESC LIMIT ${2 * limit}
    ), total AS MATERIALIZED (
      SELECT ((SELECT sum(followers) FROM counts) - (
        SELECT coalesce(sum(followers), 0) FROM counts WHERE account = ANY(ARRAY(SELECT account FROM groups))
      ))::float8 AS follows
    )`

/** What other datacenters ask about the accounts of this one. Those that hide their follows are left out. */
const forOthers = (sql: SqlClient.SqlClient) => {
  const isShown = sql.literal("NOT a.remote AND NOT a.hide_collections AND a.disabled_at IS NULL")
  const ownPopular = (limit: number) => sql<MostFollowed["accounts"][number] & Pick<MostFollowed, "follows">>`
    ${mostFollowed(sql, "NOT is_remote(account)", limit)}
    SELECT a.id, t.followers, (TABLE total) AS follows FROM top t JOIN accounts a ON a.id = t.account
    WHERE a.discoverable AND a.disabled_at IS NULL ORDER BY t.followers DESC, a.id LIMIT ${limit}`
  return {
    ...operations("GraphStore", {
      /** Returns the latest follows of each account. */
      ownLists: (kind: "followees" | "followers", ids: ReadonlyArray<AccountId>, limit: number) => {
        const [own, other] = kind === "followees" ? ["follower", "followee"] : ["followee", "follower"]
        return sql<PeopleOf>`
          SELECT a.id, array(
            SELECT ${sql(other)} FROM follows WHERE ${sql(own)} = a.id AND active ORDER BY id DESC LIMIT ${limit}
          ) AS people FROM accounts a WHERE a.id = ANY(${int8s(ids)}) AND ${isShown}`
      },
      /** For each of `ids`, returns the people here who follow it, and whom the viewer follows. */
      ownFamiliar: (viewer: AccountId, ids: ReadonlyArray<AccountId>, limit: number) => sql<PeopleOf>`
        WITH followed AS MATERIALIZED (
          SELECT a.id FROM follows v JOIN accounts a ON a.id = v.followee WHERE v.follower = ${viewer} AND v.active AND ${isShown}
        )
        SELECT t.id, array(
          SELECT f.follower FROM followed JOIN follows f ON f.follower = followed.id AND f.followee = t.id AND f.active
          LIMIT ${limit}
        ) AS people FROM unnest(${int8s(ids)}) AS t (id)`
    }),
    /** Counters are public, so this has them all. It reads all accounts. */
    ownPopular: (limit: number): Stored<MostFollowed> =>
      Effect.map(
        heavyRead(sql, "GraphStore.ownPopular", ownPopular(limit)),
        (accounts) => ({ follows: accounts[0]?.follows ?? 0, accounts })
      )
  }
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** Returns lists in any order, without unknown accounts. At most 512 accounts. */
  const lists = (kind: GraphListKind, nos: ReadonlyArray<number>): Sql<ReadonlyArray<GraphList>> =>
    Effect.map(
      sql<Packed>`SELECT a.no, ${sql.literal(columns[kind])} AS packed FROM accounts a WHERE a.no = ANY(${int4s(nos)})`,
      (rows) =>
        rows.map(({ no, packed }): GraphList => ({ no, numbers: packed === null ? nothing : numbersIn(kind, packed) }))
    )

  /** Returns the local numbers of accounts, in any order, without unknown ones. */
  const numbersOf = (ids: ReadonlyArray<AccountId>) =>
    sql<NumberedAccount>`SELECT id, no FROM accounts WHERE id = ANY(${int8s(ids)})`

  /** Returns those accounts that another datacenter owns. */
  const remoteAmong = (nos: ReadonlyArray<number>) =>
    sql<NumberedAccount>`SELECT id, no FROM accounts WHERE no = ANY(${int4s(nos)}) AND remote`

  /**
   * Returns the latest followees of accounts of this datacenter, at most `limit` of each. Leaves out accounts that hide
   * them, and locked ones.
   */
  const latestFollowees = (ids: ReadonlyArray<AccountId>, limit: number) => sql<LatestFollowees>`
    SELECT a.id, array(SELECT followee FROM follows WHERE follower = a.id AND active ORDER BY id DESC LIMIT ${limit}) AS followees
    FROM accounts a WHERE a.id = ANY(${
      int8s(ids)
    }) AND NOT a.remote AND NOT a.hide_collections AND NOT a.locked AND a.disabled_at IS NULL`

  const popular = (limit: number) => sql<PopularAccount>`
    ${mostFollowed(sql, "true", limit)}
    SELECT a.no, t.followers / (TABLE total) AS share FROM top t JOIN accounts a ON a.id = t.account
    WHERE a.discoverable AND a.disabled_at IS NULL ORDER BY t.followers DESC, a.no LIMIT ${limit}`

  /** The published run of the whole-graph job. Communities change with it. */
  const publishedRun = Effect.map(
    sql<{ id: bigint }>`SELECT id FROM graph_runs WHERE published_at IS NOT NULL`,
    ([row]) => row?.id
  )

  /** Returns the authors of the latest public posts with these hashtags, those with most posts first. */
  const authorsOf = (tags: ReadonlyArray<string>, limit: number): Sql<ReadonlyArray<number>> =>
    Effect.map(
      sql<{ no: number }>`
        SELECT a.no FROM unnest(${texts(tags)}) AS i (tag)
        CROSS JOIN LATERAL (
          SELECT author FROM (
            SELECT author FROM post_tags t
            WHERE t.tag = i.tag AND ${sql.literal(isPublic("t"))} ORDER BY post_id DESC LIMIT ${scannedPerTag}
          ) latest
          WHERE NOT ${sql.literal(isSuspended("author"))}
            AND NOT ((SELECT discounts_newcomers()) AND is_newcomer(author))
          LIMIT ${postsPerTag}
        ) p JOIN accounts a ON a.id = p.author
        GROUP BY a.no ORDER BY count(*) DESC, a.no LIMIT ${limit}`,
      (rows) => rows.map(({ no }) => no)
    )

  const dismiss = (account: AccountId, target: AccountId) =>
    Effect.andThen(
      sql`
        INSERT INTO dismissed_suggestions (account, target, target_no)
        SELECT ${account}, id, no FROM accounts WHERE id = ${target} ON CONFLICT DO NOTHING`,
      sql`
        DELETE FROM dismissed_suggestions WHERE account = ${account} AND id <= (
          SELECT id FROM dismissed_suggestions WHERE account = ${account} ORDER BY id DESC OFFSET ${dismissedMax} LIMIT 1)`
    )

  return {
    ...forOthers(sql),
    ...operations("GraphStore", {
      lists,
      numbersOf,
      remoteAmong,
      latestFollowees,
      publishedRun,
      authorsOf,
      /** Returns the newcomers whose follows do not count. */
      discountedAmong: (nos: ReadonlyArray<number>): Sql<ReadonlySet<number>> =>
        Effect.map(
          sql<{ no: number }>`
            SELECT no FROM accounts WHERE no = ANY(${
              int4s(nos)
            }) AND (SELECT discounts_newcomers()) AND is_newcomer(id)`,
          (rows) => new Set(rows.map(({ no }) => no))
        ),
      /** Does nothing if `target` does not exist. */
      dismiss: (account: AccountId, target: AccountId) => Effect.asVoid(dismiss(account, target))
    }),
    /** Returns the most followed accounts that may be suggested. This reads all accounts. */
    popular: (limit: number): Stored<ReadonlyArray<PopularAccount>> =>
      heavyRead(sql, "GraphStore.popular", popular(limit))
  }
})

export class GraphStore extends Context.Service<GraphStore>()("rookery/store/GraphStore", { make }) {}
