/** Reads a database as lines that are equal in two plays of a story. The catalogue supplies the tables, so new ones count. */
import * as Catalog from "@rookery/store/catalog/Catalog"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** What two cells that were always separate would not agree on either, and why. */
const leftOut = Object.values({
  "the progress of processes and jobs": `activity_progress cache_changes clock_state cluster_settings gossip_datacenters
    bloated_partitions keyword_progress mail_search rookery_migrations search_progress topology_readers trend_progress problems`,
  "logs, which expire": "access_changes engagements expired_posts late_posts post_changes",
  "versions and positions": "replicated_cursors replicated_rows replicated_tables",
  "reservations of usernames, whose slots stay": "username_claims",
  "random keys, and views, which are counted now and then": "post_views server_secrets",
  "OAuth clients, which are copied when they are needed": "oauth_apps"
}).flatMap(Catalog.wordsOf)

/** Numbers that each database counts by itself, and random values. */
const unsteady =
  /^(?:no|shard|place|bucket|version|epoch|.*_(?:no|shard|version|sequence|hash|key)|app|app_id|group_key|objects|shown|device)$/

/** What counts in some tables, in place of their rows. */
const selections = {
  // A follow that has ended before the split has no record.
  remote_follows:
    "SELECT follower, followee, gossip_verdict(t) FROM remote_follows t WHERE active AND gossip_verdict(t) < 3",
  remote_blocks: "SELECT account, target FROM remote_blocks WHERE active",
  remote_likes: "SELECT account, post_id, emoji, place IS NOT NULL AS is_listed FROM remote_likes WHERE active",
  follows: "SELECT * FROM follows WHERE active",
  // A report stays when its share has fallen to likes alone, and the totals in post_counts agree either way.
  post_counts_elsewhere: "SELECT * FROM post_counts_elsewhere WHERE (reposts, replies) <> (0, 0)",
  post_counts:
    `SELECT * FROM post_counts c WHERE (likes, reposts, replies, bookmarks, private_reposts) <> (0, 0, 0, 0, 0)
    AND EXISTS (SELECT FROM posts WHERE id = c.post_id AND deleted_at IS NULL)`,
  quote_counts: "SELECT * FROM quote_counts WHERE quotes <> 0",
  group_counts: "SELECT group_id, sum(posts) FROM group_counts GROUP BY 1 HAVING sum(posts) <> 0",
  tags: "SELECT tag, posts FROM tags WHERE posts <> 0",
  // A job copies the counters of remote accounts from time to time.
  authors:
    `SELECT account, disabled, followers, CASE WHEN NOT is_remote(account) THEN (followers_elsewhere, statuses)::text END
    FROM authors`,
  posts: `SELECT id, author, deleted_at IS NOT NULL AS is_deleted, content,
    CASE WHEN deleted_at IS NULL THEN (visibility, version, sensitive, reply_to, reply_to_author, repost_of, conversation, text,
      spoiler, language, mentions, jsonb_array_length(media), parts #- '{narrowed,at}')::text END FROM posts`,
  // The token of a client stays with the cell that has made it.
  oauth_tokens: "SELECT * FROM oauth_tokens WHERE account IS NOT NULL",
  scheduled_posts: "SELECT account, draft - 'app' AS draft FROM scheduled_posts",
  // Some terms stand for the time of the post.
  post_search: `SELECT post_id, visibility,
    ARRAY(SELECT w FROM unnest(tsvector_to_array(words)) w WHERE w !~ '^:[abc][0-9]') FROM post_search`,
  post_edits: "SELECT post_id, version, text, spoiler FROM post_edits",
  write_keys: "SELECT account, post_id FROM write_keys",
  conversation_posts:
    "SELECT (SELECT account FROM conversations WHERE id = conversation), post_id FROM conversation_posts"
}

export const named = (labels: ReadonlyMap<string, string>) => (text: string) =>
  text.replaceAll(/\d{15,20}/g, (id) => `<${labels.get(id) ?? "id"}>`)

export const read = Effect.fnUntraced(function*(labels: ReadonlyMap<string, string>) {
  const sql = yield* SqlClient.SqlClient
  const columns = yield* sql<{ table: string; name: string; isUnsteady: boolean }>`
    SELECT table_name::text AS "table", column_name::text AS name,
      is_identity = 'YES' OR udt_name IN ('timestamptz', 'xid8') AS "isUnsteady" FROM information_schema.columns
    WHERE table_schema = current_schema()`
  const selects = Catalog.entries.filter(({ name }) => !leftOut.includes(name)).map(({ name }) => {
    const dropped = columns.filter((one) => one.table === name && (one.isUnsteady || unsteady.test(one.name)))
    return `SELECT '${name} ' || (to_jsonb(t) - '{${dropped.map((one) => one.name).join()}}'::text[])::text AS line
      FROM (${selections[name] ?? `TABLE ${name}`}) t`
  })
  const rows = yield* sql.unsafe<{ line: string }>(selects.join(" UNION ALL "))
  return rows.map(({ line }) => named(labels)(line))
})

/** The lines of `these` that `those` lacks, each as often as it does. */
export const without = (these: ReadonlyArray<string>, those: ReadonlyArray<string>): Array<string> => {
  const counts = Map.groupBy(those, (line) => line)
  return these.filter((line) => counts.get(line)?.pop() === undefined).sort()
}
