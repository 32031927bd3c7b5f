/**
 * The steps of the statement in PostPublish.ts, in its order. Each is one or more CTEs, followed by a comma unless it is
 * the last. Media, polls, quotes and mentions have their steps in their own files.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { SqlClient, Statement } from "effect/sql"
import { authorColumns, type StoredAuthor } from "../author/AuthorRows.ts"
import * as FollowerRows from "../author/FollowerRows.ts"
import { notRevoked } from "../cluster/WriteFence.ts"
import { uniqueLookup } from "../db/Lookups.ts"
import { int8s } from "../db/Statement.ts"
import { namedMembers, unlessSilenced } from "../groups/GroupWrites.ts"
import type { StoredMedia } from "../media/MediaRows.ts"
import { notifySubscribers } from "../notifications/Fanouts.ts"
import { insertNotifications, notificationKind } from "../notifications/NotificationWrites.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { parentAuthorOf } from "../replies/ReplySql.ts"
import { isKnownReader, isMessageOrInPrivateGroup, isOpen } from "./AudienceSql.ts"
import type { StoredMentions } from "./PostRows.ts"
import type { PublishRow } from "./PostTypes.ts"
import { columnsOf } from "./PublishRows.ts"

/** The parts of the statement that decide which rows it accepts. Each is SQL. */
export interface Rules {
  /** Condition on the author row `a`. */
  readonly author: string
  /** Joins the post `p` that the candidate `c` replies to. */
  readonly parent: Statement.Fragment
  readonly mayReply: string
  /** The account that `c` answers. */
  readonly answeredAuthor: string
  /** Joins the post `p` that the candidate `c` reposts. */
  readonly original: Statement.Fragment
  readonly mayRepost: string
  /** Whether to add rows to `quotes`. */
  readonly hasQuotes: boolean
  /** Whether all posts share one outbox row (migration 0073). */
  readonly sharesOutboxRow: boolean
}

/** About the row `a` of `accepted`. Made once, since each batch needs them. */
const conditions = {
  isOpen: isOpen("a"),
  // A post with a mark (Audience.ts) has no rows in `named_people`.
  isPrivateMention: isMessageOrInPrivateGroup("a"),
  parentAuthor: parentAuthorOf("a", "a.answered"),
  parentAuthorMayRead: isKnownReader("parent.author", "a")
}

/** `input`: the drafts, with their position from 1 as `ord`. */
export const readInput = (sql: SqlClient.SqlClient, rows: ReadonlyArray<PublishRow>): Statement.Fragment => {
  const columns = columnsOf(rows)
  return sql`
    input AS MATERIALIZED (
      SELECT * FROM unnest(${columns.ids}, ${columns.authors}, ${columns.versions}, ${columns.keys},
        ${columns.texts}, ${columns.spoilers}, ${columns.sensitive}, ${columns.visibility}, ${columns.languages},
        ${columns.replies}, ${columns.reposts}, ${columns.apps}, ${columns.parts}, ${columns.claims}) WITH ORDINALITY
      AS i (id, author, version, key, text, spoiler, sensitive, visibility, language, reply_to, repost_of, app, parts, claim, ord)
      WHERE ${notRevoked(sql, rows)}
    ),`
}

/** `fence`: the authors who have the expected version, locked. */
export const lockAuthors = (sql: SqlClient.SqlClient, rules: Rules): Statement.Fragment => sql`
    known AS MATERIALIZED (
      SELECT DISTINCT i.author, coalesce(i.version, a.version) AS version FROM input i JOIN authors a ON a.account = i.author
    ), fence AS MATERIALIZED (
      SELECT a.account, a.no FROM known k
      JOIN authors a ON a.account = k.author AND a.version = k.version AND ${sql.literal(rules.author)}
      ORDER BY a.account FOR UPDATE OF a
    ),`

/** `candidate`: their drafts with a new request key. Of several with the same key, the first has `use` 1. */
export const skipRepeatedRequests = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    candidate AS MATERIALIZED (
      SELECT i.*, fence.no, coalesce(i.repost_of, i.reply_to) AS named,
        row_number() OVER (PARTITION BY i.author, i.key ORDER BY i.ord) AS use
      FROM fence JOIN input i ON i.author = fence.account
      WHERE NOT EXISTS (SELECT FROM write_keys k WHERE k.account = i.author AND k.key = i.key)
    ),`

const earlierRepost = uniqueLookup("reposts", { account: "c.author", post_id: "p.id" })

/** `reposted`: the originals that may be reposted, locked in id order against their deletion. */
export const lockOriginals = (sql: SqlClient.SqlClient, rules: Rules): Statement.Fragment => sql`
    reposted AS MATERIALIZED (
      SELECT * FROM (
        SELECT c.ord, c.author, p.id FROM candidate c ${rules.original}
        WHERE c.repost_of IS NOT NULL AND c.use = 1 AND ${sql.literal(rules.mayRepost)}
          AND NOT EXISTS ${sql.literal(earlierRepost)}
        ORDER BY p.id OFFSET 0
      ) allowed WHERE share_lock_post(id)
    ),`

/** Adds replies and reposts to `accepted`. */
const acceptedWithTarget = (sql: SqlClient.SqlClient, rules: Rules): Statement.Fragment => sql`
      UNION ALL
      SELECT c.*, p.id, ${sql.literal(rules.answeredAuthor)}, NULL, coalesce(p.conversation, p.id)
      FROM candidate c ${rules.parent}
      WHERE c.reply_to IS NOT NULL AND c.use = 1 AND ${sql.literal(rules.mayReply)}
        AND c.ord NOT IN (SELECT ord FROM lacking)
      UNION ALL
      SELECT c.*, NULL, NULL, r.id, NULL FROM candidate c
      JOIN (SELECT min(ord) AS ord, id FROM reposted GROUP BY author, id) r ON r.ord = c.ord`

/** `accepted`: the drafts that become posts, with their parent (`answered`) or original (`wrapped`). */
export const accept = (sql: SqlClient.SqlClient, rules: Rules, hasOthers: boolean): Statement.Fragment => sql`
    accepted AS MATERIALIZED (
      SELECT c.*, NULL::bigint AS answered, NULL::bigint AS answered_author, NULL::bigint AS wrapped, NULL::bigint AS thread
      FROM candidate c WHERE c.named IS NULL AND c.use = 1 AND c.ord NOT IN (SELECT ord FROM lacking)
      ${hasOthers ? acceptedWithTarget(sql, rules) : sql.literal("")}
    ),`

/** Writes the posts and their request keys. */
export const insertPosts = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    posted AS (
      INSERT INTO posts (id, author, author_no, visibility, sensitive, reply_to, reply_to_author, repost_of, text, spoiler, language,
        mentions, conversation, media, app, parts)
      SELECT id, author, no, visibility, sensitive, answered, answered_author, wrapped, text, spoiler, language, n.mentions, thread,
        m.media, app, parts::jsonb
      FROM accepted LEFT JOIN mentions_of_posts n ON n.post_id = accepted.id LEFT JOIN media_of m ON m.ord = accepted.ord
    ), keyed AS (
      INSERT INTO write_keys (account, key, post_id) SELECT author, key, id FROM accepted
    ),`

/** Records reposts, and counts them and the replies. */
export const countTargets = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    reposts_saved AS (
      INSERT INTO reposts (account, post_id, wrapper) SELECT author, wrapped, id FROM accepted WHERE wrapped IS NOT NULL
    ), counted AS (
      INSERT INTO post_counts AS n (post_id, reposts, replies)
      SELECT coalesce(wrapped, answered) AS target, count(wrapped), count(answered) FROM accepted
      WHERE named IS NOT NULL GROUP BY target ORDER BY target
      ON CONFLICT (post_id) DO UPDATE SET reposts = n.reposts + excluded.reposts, replies = n.replies + excluded.replies
    ),`

/** `bumped`: the authors with their new version and counters. */
export const updateAuthors = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    bumped AS (
      UPDATE authors SET version = authors.version + 1, statuses = statuses + made.posts,
        last_status_at = CASE WHEN made.open THEN now() ELSE last_status_at END
      FROM (SELECT author, count(*) AS posts, bool_or(${sql.literal(conditions.isOpen)})
        AS open FROM accepted a GROUP BY author) made
      WHERE account = made.author RETURNING ${sql.literal(authorColumns)}
    ),`

/**
 * Selects the people whom the posts in `accepted` concern: authors of reposted and answered posts, and mentioned people.
 * A reply with an id below `repliesFrom` concerns only those whom it mentions.
 */
export const notifyNamedPeople = (
  sql: SqlClient.SqlClient,
  repliesFrom?: bigint
): Statement.Fragment => sql`SELECT p.author, ${notificationKind.reblog}::int, a.author, a.wrapped, false
      FROM accepted a JOIN post_by_id(a.wrapped) p ON a.wrapped IS NOT NULL
      UNION ALL
      SELECT parent.author, ${notificationKind.mention}::int, a.author, a.id, false
      FROM accepted a, LATERAL (SELECT ${sql.literal(conditions.parentAuthor)} OFFSET 0) parent (author)
      WHERE parent.author <> a.author AND ${sql.literal(conditions.parentAuthorMayRead)}
        ${repliesFrom === undefined ? sql`` : sql`AND a.id >= ${repliesFrom}`}
      UNION ALL
      SELECT n.account, ${notificationKind.mention}::int, a.author, a.id, ${sql.literal(conditions.isPrivateMention)}
      FROM named_people n JOIN accepted a ON a.id = n.post_id`

/** `new_notifications`: the notifications of those people, and of the members whom posts in groups name. */
export const notifyNamed = (sql: SqlClient.SqlClient, hasOthers: boolean, hasGroups: boolean): Statement.Fragment => {
  const named = sql.join(" UNION ALL ", false)([
    ...hasOthers ? [notifyNamedPeople(sql)] : [],
    ...hasGroups ? [namedMembers(sql)] : []
  ])
  return sql`${insertNotifications(sql, hasGroups ? unlessSilenced(sql, "accepted", named) : named, "accepted")},`
}

/** `subscribers_notified`: whether subscribers were notified at once. */
export const ringBells = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    subscribers_notified AS (${sql.literal(notifySubscribers)}),`

/** For a shared outbox row: the post that it stands for, and what its payload gets for the others. */
const oldestPost = "(SELECT * FROM accepted ORDER BY id LIMIT 1) oldest"
const otherPosts = `|| (
  SELECT jsonb_strip_nulls(jsonb_build_object('more', jsonb_agg(a.id))) FROM accepted a WHERE a.id <> oldest.id)`

/** `queued`: the outbox rows from which followers get the posts. */
export const queueFanout = (sql: SqlClient.SqlClient, rules: Rules): Statement.Fragment => sql`
    queued AS (
      INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
      SELECT author, ${taskKinds.Fanout}, id,
        jsonb_build_object('replyTo', answered::text, 'repostOf', wrapped::text, 'visibility', visibility)
          ${sql.literal(rules.sharesOutboxRow ? otherPosts : "")},
        clock_timestamp() + claim * interval '1 millisecond'
      FROM ${sql.literal(rules.sharesOutboxRow ? oldestPost : "accepted ORDER BY ord")} RETURNING id, post_id
    )`

export interface PublishedRow extends StoredAuthor, FollowerRows.Packed {
  readonly ord: bigint
  readonly outboxId: bigint
  readonly replyTo: PostId | null
  readonly replyToAuthor: AccountId | null
  readonly repostOf: PostId | null
  readonly mentions: StoredMentions
  readonly media: StoredMedia
  readonly mayHaveNotified: boolean
}

/** The commit holds its locks while it reads followers, so larger sets get a statement of their own. */
const followersMax = 256

/**
 * The packed followers for the last post of each author who wants them. The locked row `b` may be newer than the
 * statement's snapshot, which then lacks followers.
 */
const followersOf = (sql: SqlClient.SqlClient, rows: ReadonlyArray<PublishRow>): Statement.Fragment => {
  const places = new Map(rows.flatMap((row, i) => row.wantsFollowers === true ? [[row.author, BigInt(i + 1)]] : []))
  return sql`CASE WHEN a.ord = ANY(${int8s([...places.values()])}) AND b.followers <= ${followersMax}::int THEN (
    SELECT (${sql.literal(FollowerRows.select("a.author"))}) FROM authors
    WHERE account = a.author AND edge_sequence = b."edgeSequence") END`
}

/** Selects a `PublishedRow` for each post. `mayName` tells whether the statement has `notifyNamed`. */
export const selectPublished = (
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<PublishRow>,
  rules: Rules,
  mayName: boolean
): Statement.Fragment => sql`
    SELECT a.ord, b.*, queued.id AS "outboxId", a.answered AS "replyTo", a.answered_author AS "replyToAuthor",
      a.wrapped AS "repostOf", n.mentions, m.media, ${followersOf(sql, rows)} AS chunk,
      (TABLE subscribers_notified) ${
        sql.literal(mayName ? "OR EXISTS (SELECT FROM new_notifications)" : "")
      } AS "mayHaveNotified"
    FROM accepted a LEFT JOIN mentions_of_posts n ON n.post_id = a.id LEFT JOIN media_of m ON m.ord = a.ord
    JOIN queued ON ${
      sql.literal(rules.sharesOutboxRow ? "true" : "queued.post_id = a.id")
    } JOIN bumped b ON b.author = a.author`
