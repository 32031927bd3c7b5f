/**
 * The "For you" timeline: a log of recent engagement, which runners follow, and what each reader has chosen and seen.
 * Triggers write the log, so it also has the writes of earlier versions and of other datacenters.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lowestIdAt } from "./lowestIdAt.ts"

const account = "account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE"

const tables = [
  // `at` is in microseconds since 1970. Kinds: 1 like, 2 repost, 3 reply; negative if it is taken back.
  `CREATE TABLE engagements (
    at bigint NOT NULL DEFAULT (date_part('epoch', clock_timestamp()) * 1e6)::bigint,
    arrived xid8 NOT NULL DEFAULT pg_current_xact_id(),
    account bigint NOT NULL,
    post_id bigint NOT NULL,
    kind smallint NOT NULL
  )`,
  "CREATE INDEX engagements_time ON engagements (at)",
  `CREATE TABLE for_you_controls (${account} PRIMARY KEY, strangers smallint NOT NULL, languages text[] NOT NULL)`,
  `CREATE TABLE for_you_less (
    ${account},
    post_id bigint NOT NULL,
    author bigint NOT NULL,
    tags text[] NOT NULL,
    id bigint GENERATED ALWAYS AS IDENTITY,
    PRIMARY KEY (account, post_id)
  )`,
  // Ids do not compress.
  `CREATE TABLE for_you_seen (${account} PRIMARY KEY, post_ids bigint[] STORAGE EXTERNAL NOT NULL)`,
  `CREATE TABLE for_you_lists (
    ${account},
    id bigint GENERATED ALWAYS AS IDENTITY,
    created_at timestamptz NOT NULL DEFAULT now(),
    entries text NOT NULL,
    PRIMARY KEY (account, id)
  )`,
  "CREATE INDEX for_you_lists_age ON for_you_lists (created_at)"
]

/** The lowest id of the last days. */
const since = (days: number): string =>
  `((date_part('epoch', now()) * 1000)::bigint - ${1_735_689_600_000 + days * 86_400_000}) << 22`

const isOn = "NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false')"

/** Removals are logged even while the timeline is off, so that a like that was taken back never returns with it. */
const logging = (name: string, rows: string): string => `
  CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (${rows}) AS e (account, post_id, kind) WHERE e.post_id >= ${since(14)} AND (e.kind < 0 OR ${isOn});
    RETURN NULL;
  END $$`

const functions = [
  logging("engagement_liked", "SELECT account, post_id, 1 FROM new_rows"),
  logging("engagement_unliked", "SELECT OLD.account, OLD.post_id, -1"),
  logging(
    "engagement_liked_elsewhere",
    `SELECT NEW.account, NEW.post_id, CASE WHEN NEW.active THEN 1 ELSE -1 END
      WHERE is_remote(NEW.account) AND NEW.active <> coalesce(OLD.active, false)`
  ),
  logging(
    "engagement_posted",
    `SELECT NEW.author, coalesce(NEW.repost_of, NEW.reply_to),
        CASE WHEN NEW.repost_of IS NULL THEN 3 ELSE 2 END * CASE WHEN NEW.deleted_at IS NULL THEN 1 ELSE -1 END
      WHERE NEW.id >= ${since(2)} OR NEW.deleted_at IS NOT NULL`
  )
]

/** A repost, or a reply to somebody else, that everybody may see. */
const isEngagement = (row: string): string =>
  `${row}.visibility <= 1 AND (${row}.repost_of IS NOT NULL OR ${row}.reply_to_author <> ${row}.author)`

/** Excludes rows that only move to another partition. */
const isNewRow = "current_setting('rookery.quiet', true) IS DISTINCT FROM 'on'"

const triggers = [
  `CREATE TRIGGER engagement_liked AFTER INSERT ON likes REFERENCING NEW TABLE AS new_rows
   FOR EACH STATEMENT EXECUTE FUNCTION engagement_liked()`,
  "CREATE TRIGGER engagement_unliked AFTER DELETE ON likes FOR EACH ROW EXECUTE FUNCTION engagement_unliked()",
  `CREATE TRIGGER engagement_liked_elsewhere AFTER INSERT OR UPDATE OF active ON remote_likes
   FOR EACH ROW EXECUTE FUNCTION engagement_liked_elsewhere()`,
  `CREATE TRIGGER engagement_posted AFTER INSERT ON posts FOR EACH ROW
   WHEN (${isEngagement("NEW")} AND NEW.deleted_at IS NULL AND ${isNewRow}) EXECUTE FUNCTION engagement_posted()`,
  `CREATE TRIGGER engagement_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
   WHEN (${isEngagement("NEW")} AND NEW.deleted_at IS NOT NULL AND OLD.deleted_at IS NULL)
   EXECUTE FUNCTION engagement_posted()`
]

/** Rows of `likes` and of `posts` that the log starts with. Writers wait meanwhile, so it must take well under 1 s. */
const startRowsMax = 20_000

/** Likes have no time, so they get that of their post. */
const start = (from: bigint): string => `
  INSERT INTO engagements (at, account, post_id, kind)
  SELECT ((id >> 22) + 1735689600000) * 1000, account, post_id, kind FROM (
    (SELECT post_id AS id, account, post_id, 1 AS kind FROM likes WHERE post_id >= ${from} ORDER BY post_id DESC LIMIT ${startRowsMax})
    UNION ALL
    SELECT id, author, coalesce(repost_of, reply_to), CASE WHEN repost_of IS NULL THEN 3 ELSE 2 END
    FROM (SELECT * FROM posts WHERE id >= ${from} ORDER BY id DESC LIMIT ${startRowsMax}) p
    WHERE ${isEngagement("p")} AND deleted_at IS NULL
  ) e ORDER BY id`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const run = (texts: ReadonlyArray<string>) => Effect.forEach(texts, (text) => sql.unsafe(text), { discard: true })
  // The locks can deadlock with a writer. A savepoint releases them before the next attempt.
  const lock = sql`LOCK TABLE accounts, posts, likes, remote_likes IN SHARE ROW EXCLUSIVE MODE`
  yield* Effect.retry(sql.withTransaction(lock), { times: 10 })
  yield* run([...tables, ...functions, ...triggers, start(lowestIdAt(Date.now() - 48 * 3_600_000))])
})
