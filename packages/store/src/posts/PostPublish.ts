/**
 * Publishes posts of many authors in one statement. This is the hot path of writing.
 *
 * All statements take locks in the same order: authors, posts, counters, each by id. So batches cannot deadlock.
 *
 * The statement locks the author row at the expected version. If that succeeds, nobody else has used this author's
 * request keys or created reposts for them since the snapshot. Without an expected version, it uses the one in the
 * snapshot.
 *
 * The statements here and in PostChanges.ts count every post. A trigger subtracts private ones
 * (db/migrations/0033_private_counts.ts).
 */
import type { AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import * as Poll from "@rookery/domain/internal/polls/Poll"
import * as Audience from "@rookery/domain/internal/posts/Audience"
import * as Parts from "@rookery/domain/internal/posts/Parts"
import * as PartsBlob from "@rookery/domain/internal/posts/PartsBlob"
import type { Post } from "@rookery/domain/internal/posts/Post"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { authorColumns, authorOf, type StoredAuthor } from "../author/AuthorRows.ts"
import { storable } from "../db/Statement.ts"
import { isInGroup, notifyMembers, outsidersAmong, unlessSilenced } from "../groups/GroupWrites.ts"
import { mediaOf, type StoredMedia } from "../media/MediaRows.ts"
import { attachMedia, lockMedia } from "../media/PublishMedia.ts"
import { insertNotifications, notificationKind, notifiedMax } from "../notifications/NotificationWrites.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { insertPolls } from "../polls/PollWrites.ts"
import { forbiddenAmong, insertQuotes, isQuote } from "../quotes/QuoteWrites.ts"
import { threadAdmits } from "../replies/ReplySql.ts"
import { isMessageOrInPrivateGroup, isOpen, reachesFollowers } from "./AudienceSql.ts"
import { mentionsOf, type StoredMentions, unprunedMatch } from "./PostRows.ts"
import type { PublishResult, PublishRow } from "./PostTypes.ts"
import { insertConversations, insertMentionsAndTags } from "./PublishMentionsAndTags.ts"
import { refuse } from "./PublishRefusal.ts"
import { appOf, columnsOf, mayReply, mayRepost, partsOf, target, textOf } from "./PublishRows.ts"

interface PublishedRow extends StoredAuthor {
  readonly ord: bigint
  readonly outboxId: bigint
  readonly replyTo: PostId | null
  readonly replyToAuthor: AccountId | null
  readonly repostOf: PostId | null
  readonly mentions: StoredMentions
  readonly media: StoredMedia
  readonly mayHaveNotified: boolean
}

/** About the row `a` of `accepted`. Made once, since each batch needs them. */
const conditions = {
  isOpen: isOpen("a"),
  // A private group's post has no rows in `named_people`.
  isPrivateMention: isMessageOrInPrivateGroup("a"),
  reachesFollowers: reachesFollowers("a")
}

/** Selects the people whom the posts in `accepted` concern: authors of reposted posts, and mentioned people. */
export const notifyNamedPeople = (
  sql: SqlClient.SqlClient
): Statement.Fragment => sql`SELECT p.author, ${notificationKind.reblog}::int, a.author, a.wrapped, false
      FROM accepted a JOIN posts p ON ${sql.literal(unprunedMatch("p.id", "a.wrapped"))}
      UNION ALL
      SELECT n.account, ${notificationKind.mention}::int, a.author, a.id, ${sql.literal(conditions.isPrivateMention)}
      FROM named_people n JOIN accepted a ON a.id = n.post_id`

/** Selects the people who subscribed to the authors of the posts in `accepted`. */
export const notifySubscribers = (
  sql: SqlClient.SqlClient
): Statement.Fragment => sql`SELECT f.follower, ${notificationKind.status}::int, a.author, a.id, false FROM accepted a CROSS JOIN LATERAL (
        SELECT follower FROM follows WHERE followee = a.author AND active AND notify LIMIT ${notifiedMax}
      ) f
      WHERE a.wrapped IS NULL AND ${sql.literal(conditions.reachesFollowers)}
        AND (a.answered IS NULL OR a.answered_author = a.author)`

/** The parts of the statement that decide which rows it accepts. Each is SQL. */
interface Rules {
  /** Condition on the author row `a`. */
  readonly author: string
  /** Joins the post `p` that the candidate `c` replies to. */
  readonly parent: Statement.Fragment
  readonly mayReply: string
  /** Joins the post `p` that the candidate `c` reposts. */
  readonly original: Statement.Fragment
  readonly mayRepost: string
  /** Whether to add rows to `quotes`. */
  readonly hasQuotes: boolean
  /** Whether all posts share one outbox row (db/migrations/0073_shared_fanouts.ts). */
  readonly sharesOutboxRow: boolean
}

/** The CTE `reposted`, with a trailing comma. */
const reposted = (sql: SqlClient.SqlClient, rules: Rules): Statement.Fragment => sql`
    reposted AS MATERIALIZED (
      SELECT c.ord, c.author, p.id FROM candidate c ${rules.original}
      WHERE c.repost_of IS NOT NULL AND c.use = 1 AND ${sql.literal(rules.mayRepost)}
        AND NOT EXISTS (SELECT FROM reposts r WHERE r.account = c.author AND r.post_id = p.id)
      ORDER BY p.id FOR SHARE OF p
    ),`

/** Adds replies and reposts to `accepted`. */
const acceptedWithTarget = (sql: SqlClient.SqlClient, rules: Rules): Statement.Fragment => sql`
      UNION ALL
      SELECT c.*, p.id, p.author, NULL, coalesce(p.conversation, p.id) FROM candidate c ${rules.parent}
      WHERE c.reply_to IS NOT NULL AND c.use = 1 AND ${sql.literal(rules.mayReply)}
        AND c.ord NOT IN (SELECT ord FROM lacking)
      UNION ALL
      SELECT c.*, NULL, NULL, r.id, NULL FROM candidate c
      JOIN (SELECT min(ord) AS ord, id FROM reposted GROUP BY author, id) r ON r.ord = c.ord`

/** CTEs after `accepted`, with a trailing comma. */
const countTargets = `
    wrapping AS (
      INSERT INTO reposts (account, post_id, wrapper) SELECT author, wrapped, id FROM accepted WHERE wrapped IS NOT NULL
    ), counted AS (
      INSERT INTO post_counts AS n (post_id, reposts, replies)
      SELECT coalesce(wrapped, answered) AS target, count(wrapped), count(answered) FROM accepted
      WHERE named IS NOT NULL GROUP BY target ORDER BY target
      ON CONFLICT (post_id) DO UPDATE SET reposts = n.reposts + excluded.reposts, replies = n.replies + excluded.replies
    ),`

/** For a shared outbox row: the post that it stands for, and what its payload gets for the others. */
const oldestPost = "(SELECT * FROM accepted ORDER BY id LIMIT 1) oldest"
const otherPosts = `|| (
  SELECT jsonb_strip_nulls(jsonb_build_object('more', jsonb_agg(a.id))) FROM accepted a WHERE a.id <> oldest.id)`

const refersToOthers = ({ draft }: PublishRow): boolean =>
  draft.replyTo !== null || draft.repostOf !== null || (draft.mentions?.length ?? 0) > 0

const isMessage = ({ draft }: PublishRow): boolean => Audience.isMessage(Audience.of(draft))

/**
 * Postgres sets up every part of a statement each time, also those that get no rows. For a single post that takes
 * longer than the work. So the statement has only the parts that its batch needs.
 */
const insert = (sql: SqlClient.SqlClient, rows: ReadonlyArray<PublishRow>, rules: Rules) => {
  const columns = columnsOf(rows)
  const nothing = sql.literal("")
  const hasOthers = rows.some(refersToOthers)
  const hasGroups = rows.some(isInGroup)
  const concerned = sql.join(" UNION ALL ", false)([
    ...hasOthers ? [notifyNamedPeople(sql)] : [],
    notifySubscribers(sql),
    ...hasGroups ? [notifyMembers(sql)] : []
  ])
  const notified = hasGroups ? unlessSilenced(sql, "accepted", concerned) : concerned
  return sql<PublishedRow>`
    WITH input AS MATERIALIZED (
      SELECT * FROM unnest(${columns.ids}, ${columns.authors}, ${columns.versions}, ${columns.keys},
        ${columns.texts}, ${columns.spoilers}, ${columns.sensitive}, ${columns.visibility}, ${columns.languages},
        ${columns.replies}, ${columns.reposts}, ${columns.apps}, ${columns.parts}, ${columns.claims}) WITH ORDINALITY
      AS i (id, author, version, key, text, spoiler, sensitive, visibility, language, reply_to, repost_of, app, parts, claim, ord)
    ), known AS MATERIALIZED (
      SELECT DISTINCT i.author, coalesce(i.version, a.version) AS version FROM input i JOIN authors a ON a.account = i.author
    ), fence AS MATERIALIZED (
      SELECT a.account, a.no FROM known k
      JOIN authors a ON a.account = k.author AND a.version = k.version AND ${sql.literal(rules.author)}
      ORDER BY a.account FOR UPDATE OF a
    ), candidate AS MATERIALIZED (
      SELECT i.*, fence.no, coalesce(i.repost_of, i.reply_to) AS named,
        row_number() OVER (PARTITION BY i.author, i.key ORDER BY i.ord) AS use
      FROM fence JOIN input i ON i.author = fence.account
      WHERE NOT EXISTS (SELECT FROM write_keys k WHERE k.account = i.author AND k.key = i.key)
    ), ${lockMedia(sql, rows)}, ${hasOthers ? reposted(sql, rules) : nothing} accepted AS MATERIALIZED (
      SELECT c.*, NULL::bigint AS answered, NULL::bigint AS answered_author, NULL::bigint AS wrapped, NULL::bigint AS thread
      FROM candidate c WHERE c.named IS NULL AND c.use = 1 AND c.ord NOT IN (SELECT ord FROM lacking)
      ${hasOthers ? acceptedWithTarget(sql, rules) : nothing}
    ), ${insertMentionsAndTags(sql, rows)}, ${attachMedia(sql, rows)} ${insertPolls(sql, rows)} ${
      rules.hasQuotes ? insertQuotes(sql) : sql``
    } posted AS (
      INSERT INTO posts (id, author, author_no, visibility, sensitive, reply_to, reply_to_author, repost_of, text, spoiler, language,
        mentions, conversation, media, app, parts)
      SELECT id, author, no, visibility, sensitive, answered, answered_author, wrapped, text, spoiler, language, n.mentions, thread,
        m.media, app, parts::jsonb
      FROM accepted LEFT JOIN named_of n ON n.post_id = accepted.id LEFT JOIN media_of m ON m.ord = accepted.ord
    ), keyed AS (
      INSERT INTO write_keys (account, key, post_id) SELECT author, key, id FROM accepted
    ), ${hasOthers ? sql.literal(countTargets) : nothing} bumped AS (
      UPDATE authors SET version = authors.version + 1, statuses = statuses + made.posts,
        last_status_at = CASE WHEN made.open THEN now() ELSE last_status_at END
      FROM (SELECT author, count(*) AS posts, bool_or(${sql.literal(conditions.isOpen)})
        AS open FROM accepted a GROUP BY author) made
      WHERE account = made.author RETURNING ${sql.literal(authorColumns)}
    ), ${rows.some(isMessage) ? sql`${insertConversations(sql)},` : nothing} ${
      insertNotifications(sql, notified)
    }, told AS (
      INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
      SELECT author, ${taskKinds.Fanout}, id,
        jsonb_build_object('replyTo', answered::text, 'repostOf', wrapped::text, 'visibility', visibility)
          ${rules.sharesOutboxRow ? sql.literal(otherPosts) : nothing},
        clock_timestamp() + claim * interval '1 millisecond'
      FROM ${sql.literal(rules.sharesOutboxRow ? oldestPost : "accepted ORDER BY ord")} RETURNING id, post_id
    )
    SELECT a.ord, b.*, told.id AS "outboxId", a.answered AS "replyTo", a.answered_author AS "replyToAuthor",
      a.wrapped AS "repostOf", n.mentions, m.media, EXISTS (SELECT FROM fresh_notices) AS "mayHaveNotified"
    FROM accepted a LEFT JOIN named_of n ON n.post_id = a.id LEFT JOIN media_of m ON m.ord = a.ord 
    JOIN told ON ${
      sql.literal(rules.sharesOutboxRow ? "true" : "told.post_id = a.id")
    } JOIN bumped b ON b.author = a.author`
}

const publishedOf = (input: PublishRow, row: PublishedRow): PublishResult => {
  const { draft } = input
  const post: Post = {
    id: input.id,
    author: input.author,
    authorNo: row.authorNo,
    text: textOf(input),
    spoiler: storable(draft.spoiler),
    sensitive: draft.sensitive,
    visibility: draft.visibility,
    language: draft.language,
    replyTo: row.replyTo,
    replyToAuthor: row.replyToAuthor,
    repostOf: row.repostOf,
    editedAt: null,
    version: 1,
    likes: 0,
    reposts: 0,
    replies: 0,
    bookmarks: 0,
    pinned: false,
    mentions: mentionsOf(row.mentions),
    media: mediaOf(row.media),
    app: appOf(input),
    ...(draft.poll === undefined || row.repostOf !== null
      ? {}
      : { poll: Poll.ofDraft(draft.poll, Parts.createdAt(input.id, draft.parts)) })
  }
  return {
    _tag: "Published",
    post: PartsBlob.attach(post, partsOf(input)),
    author: authorOf(row),
    outboxId: row.outboxId,
    mayHaveNotified: row.mayHaveNotified || isQuote(input)
  }
}

const mayReplyInThread = `${mayReply} AND ${threadAdmits}`

const publishAllowed = (
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<PublishRow>,
  sharesOutboxRow: boolean
): Effect.Effect<ReadonlyArray<PublishResult>, SqlError.SqlError> =>
  Effect.gen(function*() {
    if (rows.length === 0) return []
    const results: Array<PublishResult | undefined> = rows.map(() => undefined)
    const bumped = new Map<AccountId, number>()
    const rules = {
      author: "NOT a.disabled",
      parent: sql.literal(target),
      mayReply: mayReplyInThread,
      original: sql.literal(target),
      mayRepost,
      hasQuotes: rows.some(isQuote),
      sharesOutboxRow
    }
    for (const row of yield* insert(sql, rows, rules)) {
      const at = Number(row.ord) - 1
      results[at] = publishedOf(rows[at]!, row)
      bumped.set(rows[at]!.author, Number(row.version))
    }
    const refusals = yield* refuse(sql, rows.filter((_, i) => results[i] === undefined), bumped)
    let next = 0
    return results.map((result) => result ?? refusals[next++]!)
  })

const publishAll =
  (sharesOutboxRow: boolean) =>
  (
    sql: SqlClient.SqlClient,
    rows: ReadonlyArray<PublishRow>
  ): Effect.Effect<ReadonlyArray<PublishResult>, SqlError.SqlError> =>
    Effect.gen(function*() {
      const forbidden = new Set([
        ...yield* forbiddenAmong(sql, rows.filter(isQuote)),
        ...yield* outsidersAmong(sql, rows.filter(isInGroup))
      ])
      const results = yield* publishAllowed(sql, rows.filter((row) => !forbidden.has(row)), sharesOutboxRow)
      let next = 0
      return rows.map((row): PublishResult => forbidden.has(row) ? { _tag: "NotFound" } : results[next++]!)
    })

export const publish = publishAll(false)
export const publishTogether = publishAll(true)

/**
 * Publishes a post that the database has lost. It was allowed at its time, so later blocks and suspensions do not
 * count, and its parent may be gone. Returns false if its author is deleted, or the post that it reposts.
 */
export const republish = (
  sql: SqlClient.SqlClient,
  row: PublishRow,
  thread: { readonly replyToAuthor: AccountId | null; readonly conversation: PostId | null }
): Effect.Effect<boolean, SqlError.SqlError> =>
  insert(sql, [row], {
    author: "NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.account)",
    parent:
      sql`CROSS JOIN LATERAL (SELECT c.reply_to AS id, ${thread.replyToAuthor}::bigint AS author, ${thread.conversation}::bigint AS conversation) p`,
    mayReply: "true",
    original: sql`JOIN posts p ON p.id = c.repost_of AND p.deleted_at IS NULL`,
    mayRepost: "true",
    // The caller adds the row, unless a revocation has brought it back already.
    hasQuotes: false,
    sharesOutboxRow: false
  }).pipe(Effect.map((published) => published.length > 0))
