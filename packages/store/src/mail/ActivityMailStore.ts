/**
 * Members' choices of mails about activity, and the queue of members for whom one may be due. Posts and likes write
 * nothing for it: a search looks at the members whose notifications have just become old enough. For digests and changed
 * choices, it also goes round all members who want mail, a part each time.
 */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Choices, Defaults } from "@rookery/domain/mail/MailChoices"
import { groupKinds, type NotificationKind } from "@rookery/domain/notifications/Notification"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import { isNoOrdinaryPost, kindNumbers } from "../notifications/NotificationRows.ts"
import { newestBefore, pauseInterval, recipients, unreadInterval } from "./MailRecipients.ts"

export interface Recipient extends Required<Choices> {
  readonly id: AccountId
  readonly no: LocalNo
  readonly shard: number
  readonly username: string
  readonly email: string | null
  readonly isRefused: boolean
  /** Whether the address and the standing of the account allow mail. */
  readonly getsMail: boolean
  /** Whether they want mail about notifications, and the last one is old enough. */
  readonly mayBeNotified: boolean
  /** Ids of notifications. Up to this one, they are read or dealt with. */
  readonly notifiedUpTo: bigint
  /** Up to this one, they are old enough to cause a mail. */
  readonly overdueUpTo: bigint
  /** Up to this one, they are old enough to go along. No lower id is still uncommitted. */
  readonly settledUpTo: bigint
  /** The member's markers. */
  readonly readUpTo: bigint
  readonly homeReadUpTo: bigint
  readonly isDigestDue: boolean
  /** The time of the last digest, as Postgres writes it. */
  readonly lastDigest: string | null
  /** Where the next digest begins. */
  readonly awaySince: Date | null
}

export interface DueMember {
  readonly account: AccountId
  /** With this one. */
  readonly attempts: number
}

export const mailedKinds: ReadonlyArray<NotificationKind> = [
  "mention",
  "quote",
  "follow_request",
  ...groupKinds,
  "report.decision"
]

/** With important posts, which have the kind `status`. */
export const mailed = { kinds: [...mailedKinds, "status"], withoutOrdinaryPosts: true } as const

/** How long a front has for one step of the search, in milliseconds. */
const stepMillis = 60_000

/** One step covers at most this much time. After a longer gap, the steps go back a day, since no mail has older news. */
const spanInterval = "interval '2 minutes'"

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const isMailed = sql`n.kind = ANY(${kindNumbers(mailed.kinds)}) AND ${sql.literal(isNoOrdinaryPost)}`

  /** Queues those of the members for whom a mail may be due. The others skip their likes and reposts for good. */
  const queueAmong = (defaults: Defaults, members: Statement.Fragment) => sql<{ last: bigint | null; count: number }>`
      WITH batch AS MATERIALIZED (${members}),
      recipients AS MATERIALIZED (
        SELECT r.id, r."isDigestDue", r."notifiedUpTo",
          CASE WHEN r."mayBeNotified" THEN ${newestBefore(sql, unreadInterval)} ELSE 0 END AS overdue
        FROM (${recipients(sql, defaults)}) r WHERE r.id = ANY(ARRAY(SELECT id FROM batch)) AND r."getsMail"
      ), found AS MATERIALIZED (
        SELECT w.*, w."isDigestDue" OR EXISTS (
          SELECT FROM notifications n WHERE n.account = w.id AND n.id > w."notifiedUpTo" AND n.id <= w.overdue
            AND ${isMailed}
        ) AS due
        FROM recipients w WHERE w."isDigestDue" OR w.overdue > w."notifiedUpTo"
      ), saved AS (
        INSERT INTO mail_progress AS p (account, due_at, notified_up_to)
        SELECT id, CASE WHEN due THEN now() END, CASE WHEN due THEN 0 ELSE overdue END FROM found ORDER BY id
        ON CONFLICT (account) DO UPDATE
        SET due_at = excluded.due_at, notified_up_to = greatest(p.notified_up_to, excluded.notified_up_to)
        WHERE p.due_at IS NULL
      )
      SELECT max(id) AS last, count(*)::int AS count FROM batch`

  const nextMembers = (defaults: Defaults, after: bigint, limit: number) => {
    const members = defaults.mail_notifications || defaults.mail_digest !== "off"
      ? sql`SELECT id FROM accounts WHERE NOT remote`
      : sql`SELECT account AS id FROM mail_choices`
    return sql`SELECT id FROM (${members}) m WHERE id > ${after} ORDER BY id LIMIT ${limit}`
  }

  /** Those for whom a notification became old enough, or the pause after a mail ended. Times are Postgres' texts. */
  const membersBetween = (from: string, to: string) => {
    const wasBefore = (interval: string) => sql`
      BETWEEN ${from}::text::timestamptz - ${sql.literal(interval)} AND ${to}::text::timestamptz - ${
        sql.literal(interval)
      }`
    return sql`
      SELECT account AS id FROM (SELECT account, kind, object FROM notifications WHERE created_at ${
        wasBefore(unreadInterval)
      } OFFSET 0) n
      WHERE ${isMailed}
      UNION SELECT account FROM mail_progress WHERE notified_at ${wasBefore(pauseInterval)}`
  }

  /**
   * Takes the next step of the search, which all fronts share. Once it has caught up, it looks at the next `limit`
   * members, and rests for `restMillis`. Returns whether another step follows at once.
   */
  const search = Effect.fnUntraced(function*(defaults: Defaults, limit: number, restMillis: number) {
    const since = sql.literal("greatest(coalesce(checked_to, now()), now() - interval '1 day')")
    const until = sql`${since} + ${sql.literal(spanInterval)}`
    const [turn] = yield* sql<{ after: bigint; from: string; to: string; isBehind: boolean }>`
      INSERT INTO mail_search AS s (due_at) VALUES (${Claims.after(sql, stepMillis)})
      ON CONFLICT (single) DO UPDATE SET due_at = excluded.due_at WHERE s.due_at <= now()
      RETURNING after, ${since}::text AS "from", least(${until}, now())::text AS "to", ${until} < now() AS "isBehind"`
    if (turn === undefined) return false
    yield* queueAmong(defaults, membersBetween(turn.from, turn.to))
    const [part] = turn.isBehind ? [] : yield* queueAmong(defaults, nextMembers(defaults, turn.after, limit))
    yield* sql`
      UPDATE mail_search SET after = ${part === undefined ? turn.after : part.count === limit ? part.last : 0n},
        checked_to = ${turn.to}::text::timestamptz, due_at = ${Claims.after(sql, turn.isBehind ? 0 : restMillis)}`
    return turn.isBehind
  })

  const change = (account: AccountId, set: ReturnType<typeof Claims.after>) =>
    Effect.asVoid(sql`UPDATE mail_progress SET ${set} WHERE account = ${account}`)

  return operations("ActivityMailStore", {
    /** Undefined for an account that this datacenter does not own. */
    recipient: (account: AccountId, defaults: Defaults): Sql<Recipient | undefined> =>
      Effect.map(
        sql<Recipient>`
          SELECT r.*, ${newestBefore(sql, unreadInterval)} AS "overdueUpTo",
            ${newestBefore(sql, "interval '1 minute'")} AS "settledUpTo"
          FROM (${recipients(sql, defaults)}) r WHERE r.id = ${account}`,
        ([row]) => row
      ),
    /** What is not named stays as it is. A refused address is tried again. */
    choose: (account: AccountId, chosen: Partial<Choices>) =>
      Effect.asVoid(sql`
        WITH refusal_cleared AS (UPDATE mail_progress SET refused_address = NULL WHERE account = ${account})
        INSERT INTO mail_choices AS c (account, mentions, messages, follow_requests, groups, digest, language)
        SELECT id, ${chosen.mentions ?? null}::boolean, ${chosen.messages ?? null}::boolean,
          ${chosen.follow_requests ?? null}::boolean, ${chosen.groups ?? null}::boolean,
          ${chosen.digest ?? null}::text, ${chosen.language ?? null}::text
        FROM accounts WHERE id = ${account}
        ON CONFLICT (account) DO UPDATE SET mentions = coalesce(excluded.mentions, c.mentions),
          messages = coalesce(excluded.messages, c.messages),
          follow_requests = coalesce(excluded.follow_requests, c.follow_requests),
          groups = coalesce(excluded.groups, c.groups),
          digest = coalesce(excluded.digest, c.digest), language = coalesce(excluded.language, c.language)`),
    search,
    /** Returns the first posts of the threads that these posts are in, each once. */
    threadsOf: (posts: ReadonlyArray<bigint>): Sql<ReadonlyArray<bigint>> =>
      Effect.map(
        sql<{ thread: bigint }>`
          SELECT DISTINCT coalesce((SELECT conversation FROM posts WHERE id = given.id), given.id) AS thread
          FROM unnest(${int8s(posts)}) given (id)`,
        (rows) => rows.map(({ thread }) => thread)
      ),
    /** Nobody else gets these members for `millis`. */
    claim: (limit: number, millis: number): Sql<ReadonlyArray<DueMember>> =>
      Claims.claim<DueMember>(sql, {
        table: "mail_progress",
        key: "account",
        due: "due_at",
        limit,
        millis,
        set: "attempts = attempts + 1",
        returning: "account, attempts"
      }),
    postpone: (account: AccountId, millis: number) => change(account, sql`due_at = ${Claims.after(sql, millis)}`),
    /** Postpones a member, and does not count the attempt. */
    putBack: (account: AccountId, millis: number) =>
      change(account, sql`due_at = ${Claims.after(sql, millis)}, attempts = greatest(attempts - 1, 0)`),
    finish: (account: AccountId) => change(account, sql`due_at = NULL, attempts = 0`),
    /** Notifications up to this id cause no further mail. */
    markNotified: (account: AccountId, upTo: bigint, wasMailed: boolean) =>
      change(
        account,
        sql`notified_up_to = greatest(notified_up_to, ${upTo}),
          notified_at = CASE WHEN ${wasMailed} THEN now() ELSE notified_at END`
      ),
    /** Records a digest before it is sent. Returns false if another front has done so since `to` was read. */
    takeDigest: (to: Recipient) =>
      Effect.map(
        sql`
          UPDATE mail_progress SET digest_at = now()
          WHERE account = ${to.id} AND digest_at IS NOT DISTINCT FROM ${to.lastDigest}::text::timestamptz RETURNING 1`,
        (rows) => rows.length > 0
      ),
    /** Undoes `takeDigest`, for a digest that has certainly not arrived. */
    returnDigest: (to: Recipient) => change(to.id, sql`digest_at = ${to.lastDigest}::text::timestamptz`),
    markRefused: (to: Recipient) => change(to.id, sql`refused_address = ${to.email}`)
  })
})

export class ActivityMailStore
  extends Context.Service<ActivityMailStore>()("rookery/store/ActivityMailStore", { make })
{}
