/**
 * Important posts, as a part of `GroupStore`. Only the group's datacenter marks posts, and triggers notify the members
 * (`notify_of_important_post`). Each datacenter has the acknowledgements of its own people.
 */
import { membersMax, perDayMax, type Refusal } from "@rookery/domain/groups/ImportantPosts"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { allFollowers } from "../accounts/FollowerSql.ts"
import { type CursorQuery, pageBy } from "../db/Paging.ts"
import type { Sql } from "../db/Statement.ts"

interface NewMarking {
  readonly post: PostId
  readonly author: AccountId
  readonly by: AccountId
}

interface Marking extends NewMarking {
  readonly id: bigint
  readonly markedAt: Date
  /** By the person who asks. */
  readonly isAcknowledged: boolean
}

interface Acknowledgements {
  /** The members who are asked to acknowledge, and those of them who have not. */
  readonly asked: number
  readonly waiting: number
  /** One page of the latter. */
  readonly ids: ReadonlyArray<AccountId>
}

/** Pins a post. Returns false if the group has too many pins. */
type Pin = (group: AccountId, post: PostId) => Sql<boolean>

const day = "interval '24 hours'"

/** Condition for the marking `m`. Those who wrote or marked a post need not acknowledge it. */
const isAsked = (person: string): string => `${person} NOT IN (m.author, m.marked_by)`

const hasAcknowledged = (person: string, marking: string): string =>
  `EXISTS (SELECT FROM acknowledgements k WHERE k.account = ${person} AND k.marking = ${marking})`

/** Condition: the post is important, and the person has not acknowledged it. Arguments are SQL. */
export const awaits = (post: string, person: string): string =>
  `(marking_of(${post}) IS NOT NULL AND NOT ${hasAcknowledged(person, `marking_of(${post})`)})`

export const make = (sql: SqlClient.SqlClient, pin: Pin) => {
  const aDay = sql.literal(day)

  /** The lock on the group serializes the checks of the limit. What a clock that ran ahead has dated does not count. */
  const mark = Effect.fnUntraced(function*(
    group: AccountId,
    { author, by, post }: NewMarking
  ): Effect.fn.Return<Refusal | undefined, SqlError.SqlError> {
    yield* sql`SELECT 1 FROM groups WHERE account = ${group} FOR UPDATE`
    const [state] = yield* sql<{ isMarked: boolean; members: number; today: number }>`
      SELECT marking_of(${post}) IS NOT NULL AS "isMarked", (${sql.literal(allFollowers("a"))})::int AS members,
        (SELECT count(*)::int FROM important_posts
          WHERE group_id = a.id AND created_at BETWEEN now() - ${aDay} AND now() + ${aDay}) AS today
      FROM accounts a JOIN authors w ON w.account = a.id WHERE a.id = ${group}`
    if (state === undefined || state.isMarked) return undefined
    if (state.members > membersMax) return "TooLarge"
    if (state.today >= perDayMax) return "TooOften"
    if (!(yield* pin(group, post))) return "TooManyPins"
    yield* sql`
      INSERT INTO important_posts (group_id, post_id, author, marked_by) VALUES (${group}, ${post}, ${author}, ${by})`
    return undefined
  })

  return {
    /** Pins the post too. Returns why it has changed nothing. Undefined if the post is important now. */
    markImportant: (group: AccountId, marking: NewMarking): Sql<Refusal | undefined> =>
      sql.withTransaction(mark(group, marking)),
    /** The post stays pinned. */
    unmarkImportant: (group: AccountId, post: PostId) =>
      Effect.asVoid(
        sql`UPDATE important_posts SET ended = true WHERE post_id = ${post} AND group_id = ${group} AND NOT ended`
      ),
    /** The markings in force, the latest first. They are no more than the pins. */
    markings: (group: AccountId, viewer: AccountId) => sql<Marking>`
      SELECT m.id, m.post_id AS post, m.author, m.marked_by AS "by", m.created_at AS "markedAt",
        ${sql.literal(`NOT ${isAsked("v.id")} OR ${hasAcknowledged("v.id", "m.id")}`)} AS "isAcknowledged"
      FROM important_posts m, (SELECT ${viewer}::bigint) v (id) WHERE m.group_id = ${group} AND NOT m.ended
      ORDER BY m.id DESC`,
    /** The lock keeps the marking from ending before its acknowledgements can be found. */
    acknowledge: (account: AccountId, marking: bigint) =>
      Effect.asVoid(sql`
        INSERT INTO acknowledgements (account, marking)
        SELECT ${account}, id FROM important_posts WHERE id = ${marking} AND NOT ended FOR SHARE ON CONFLICT DO NOTHING`),
    /** About this datacenter's present members who are not suspended. The page is by account id, in any order. */
    acknowledgements: (
      group: AccountId,
      marking: Pick<Marking, "author" | "by" | "id">,
      query: CursorQuery
    ): Sql<Acknowledgements> =>
      Effect.map(
        sql<Acknowledgements>`
          WITH asked AS MATERIALIZED (
            SELECT a.id, ${sql.literal(hasAcknowledged("a.id", "m.id"))} AS has
            FROM (SELECT ${marking.id}::bigint, ${marking.author}::bigint, ${marking.by}::bigint) m (id, author, marked_by),
              follows f JOIN accounts a ON a.id = f.follower
            WHERE f.followee = ${group} AND f.active AND NOT a.remote AND a.disabled_at IS NULL
              AND ${sql.literal(isAsked("a.id"))}
          )
          SELECT count(*)::int AS asked, count(*) FILTER (WHERE NOT has)::int AS waiting,
            ARRAY(SELECT id FROM asked WHERE NOT has AND ${pageBy(sql, "id", query)}) AS ids
          FROM asked`,
        ([row]) => row!
      )
  }
}

/** Deletes at most `rows` ended markings of this datacenter's groups that no longer count. Returns how many. */
export const sweepEnded = (sql: SqlClient.SqlClient, rows: number): Sql<number> =>
  Effect.map(
    sql`
      DELETE FROM important_posts WHERE id IN (
        SELECT id FROM important_posts WHERE ended AND created_at < now() - ${sql.literal(day)}
          AND NOT is_remote(group_id) ORDER BY created_at LIMIT ${rows} FOR UPDATE SKIP LOCKED
      ) RETURNING 1`,
    (deleted) => deleted.length
  )
