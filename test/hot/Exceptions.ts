/** Scans that may read more than `Judge.ts` allows. */
import { readMax } from "@rookery/domain/posts/Replies"

interface Exception {
  readonly why: string
  readonly rowsMax: number
  /** A finding must contain them all. It has the step, the statement with single spaces, and the scan. */
  readonly parts: ReadonlyArray<string>
}

const allow = (why: string, rowsMax: number, ...parts: ReadonlyArray<string>): Exception => ({ why, rowsMax, parts })

/** Their own limit is higher. */
const bounded = [
  allow("a thread without a page size", readMax + 1, "/context: ", "AS branch"),
  allow("its next pages", readMax + 1, "/context?page_size=4096", "AS branch"),
  allow("a page counts up to 1,001 notifications of each group", 5_005, "(group_key = group_heads.key)"),
  allow("a runner loads the recent post ids in pages", 10_000, "AS generation", "AS floor FROM"),
  allow("a change names up to 5,000 notified people", 5_000, "notifications_of_sender"),
  allow("an edit looks up which of them have filters", 5_000, "unnest(people) p WHERE EXISTS", "on filters"),
  allow("a front reads each logged change once, and the log prunes itself", 51_000, "FROM cache_changes WHERE xid"),
  allow(
    "the lookup of one group includes the buffers of a function, whose own scans are judged apart",
    1,
    "SELECT queue_webhooks(",
    "using groups_pkey"
  ),
  allow("finished outbox rows are deleted together", 20_000, "DELETE FROM outbox o", "Cond: (id = ANY"),
  allow(
    "512 claims are renewed together, and the index has their dead versions",
    4_000,
    "progress = (",
    "Cond: (id = ANY"
  ),
  allow("a slice of the search index", 4_000, 'AS "pollOptions"', "post_search"),
  allow("a slice of members, with three follows each", 2_000, "UPDATE readers r SET private_groups"),
  allow("trends rank the newest posts", 100_000, "SELECT post_id, likes, reposts FROM post_counts"),
  allow("trends rank the newest hashtags", 100_000, "recent AS MATERIALIZED ( SELECT post_id, tag, author"),
  allow("a hashtag's history counts its newest posts", 100_000, "count(DISTINCT u.author)"),
  allow("a slice of the weekly activity", 20_000, "INSERT INTO activity_weeks"),
  allow("a slice of a deleted poll's votes", 5_100, "DELETE FROM poll_votes"),
  allow(
    "the changes of a slice of deleted reposts share their time",
    3_000,
    "UPDATE post_changes SET tags",
    "on post_changes"
  ),
  allow('"For you" offers some of the newest posts', 2_000, "row_number() OVER (PARTITION BY p.author"),
  allow("a runner loads the recent engagement in pages", 20_100, "SELECT at, who AS account"),
  allow("housekeeping keeps a number of engagements", 50_001, "DELETE FROM engagements"),
  allow("a runner caches the latest follows of an account", 20_000, "AS packed FROM accounts"),
  allow(
    "the directory has the authors of the newest posts",
    20_000,
    "recent AS MATERIALIZED ( SELECT author FROM posts"
  )
]

/** They grow with the server, or with its recent writes, whoever makes them. */
const ofServer = [
  allow("the cached list of popular accounts", Infinity, "WITH counts AS NOT MATERIALIZED", "on authors"),
  allow("the cached figures of the server", Infinity, "SELECT everybody.accounts"),
  allow("the cached weekly activity", Infinity, "SELECT week, 'posts' AS kind"),
  allow("the nightly job reads the whole graph", Infinity, "AS edges FROM follows"),
  allow(
    "housekeeping looks at the deletions of two days",
    Infinity,
    "p.deleted_at > now() - interval '2 days'",
    "on posts"
  ),
  allow("keywords are checked in the changes since the last post", Infinity, "true AS is_new", "on post_changes"),
  allow("a claim passes the rows that others have claimed", Infinity, "on outbox", "(claimed_until <= "),
  allow("a claim may sort the backlog", Infinity, "WITH oldest AS", "Scan on outbox_notices"),
  allow("the indexer may sort its backlog", Infinity, "ORDER BY post_changes.arrived"),
  allow("the backlog is counted", Infinity, 'AS "lowestFanout"')
]

/** These do grow with a crowd. */
const growing = [
  allow("the first read passes the dead entries of cleared notifications", 100, "without rows", "on notifications"),
  allow("housekeeping passes the dead entries of reposts once", 100, "without rows", "using reposts_of_post"),
  allow("a removal passes the dead entries of its followers once", 100, "without rows", 'DELETE FROM "follows"'),
  allow(
    "a removal passes the dead entries of its notification requests once",
    Infinity,
    'ONLY "public"."notification_requests"',
    "\nBitmap Index Scan"
  ),
  allow("the same with a plain index scan", 100, "without rows", 'ONLY "public"."notification_requests"'),
  allow("the size of a large group of notifications is cached", Infinity, "\nSELECT count(*)::int AS size"),
  allow(
    "no index has the notifications from one sender",
    Infinity,
    "/notifications",
    "?account_id=",
    "on notifications"
  ),
  allow("a notification request counts all that its sender has sent", Infinity, "held.count AS notifications"),
  allow("a request's newest notifications are sorted out of those", Infinity, "/requests", ") n WHERE r.account = "),
  allow("an author's actor keeps all followers in memory", Infinity, "packed.chunk FROM authors"),
  allow("the staff's view of a delivery counts followers by shard", Infinity, "SELECT follower_shard::int AS shard"),
  allow("a search reads all matches of a period, within a time limit", Infinity, "FROM post_search WHERE words @@"),
  allow("no index has the posts with two hashtags", Infinity, "all[]=", "on post_tags"),
  allow("no index has a hashtag's pictures", Infinity, "timelines/tag/", "only_media=true"),
  allow("no index has a group's pictures", Infinity, "/timeline?only_media=true"),
  allow("no index has a group's hashtags", Infinity, "/timeline?tagged="),
  allow("a profile passes its author's direct messages", Infinity, "star: GET v1/accounts/", "(visibility <= 2)"),
  allow("a conversation is removed with its list of messages", Infinity, "DELETE FROM conversations WHERE id"),
  allow("the search for due mails passes each like once", Infinity, "INSERT INTO mail_progress", "on notifications"),
  allow("Postgres chooses the index that checks a withheld reaction's foreign key", Infinity, 'ONLY "public"."likes"')
]

export const excuses = (finding: string, rows: number): boolean =>
  [...bounded, ...ofServer, ...growing].some(({ parts, rowsMax }) =>
    rows <= rowsMax && parts.every((part) => finding.includes(part))
  )
