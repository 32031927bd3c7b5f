/**
 * Link previews (docs/community/link-previews.md). Triggers keep the tables in step with posts, whichever version of a
 * runner writes them.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** A number for a URL: 60 bits of its hash. */
const linkId = `CREATE FUNCTION link_id(url text) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
  SELECT ('x' || substr(encode(sha256(convert_to(url, 'UTF8')), 'hex'), 1, 15))::bit(60)::bigint $$`

/**
 * A job's `version` is that of the post when it was queued. A page without a `preview` has none, or `is_failed` for
 * now. Other datacenters do not get the parts of posts, so `post_links` tells them which public posts link where.
 */
const tables = [
  `CREATE TABLE link_jobs (
    post_id bigint PRIMARY KEY,
    author bigint NOT NULL,
    version integer NOT NULL,
    attempts integer NOT NULL DEFAULT 0,
    queued_at timestamptz NOT NULL DEFAULT now(),
    due_at timestamptz NOT NULL DEFAULT now()
  )`,
  "CREATE INDEX link_jobs_due ON link_jobs (due_at)",
  `CREATE TABLE link_pages (
    link bigint PRIMARY KEY,
    preview jsonb,
    is_failed boolean NOT NULL,
    expires_at timestamptz NOT NULL
  )`,
  "CREATE INDEX link_pages_expiring ON link_pages (expires_at)",
  "CREATE TABLE card_pictures (picture bigint NOT NULL, post_id bigint NOT NULL, PRIMARY KEY (picture, post_id))",
  "CREATE TABLE post_links (post_id bigint PRIMARY KEY, author bigint NOT NULL, link bigint NOT NULL, host text NOT NULL)",
  "CREATE INDEX post_links_of_link ON post_links (link, post_id)",
  "SELECT replicate_table('post_links')",
  "CREATE TABLE trending_links (link bigint PRIMARY KEY, host text NOT NULL, score float8 NOT NULL)"
]

/** Direct posts (visibility 3) cause no request. */
const queue = [
  `CREATE FUNCTION link_queued() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO link_jobs (post_id, author, version) VALUES (NEW.id, NEW.author, NEW.version)
  ON CONFLICT (post_id) DO UPDATE SET version = NEW.version, attempts = 0, queued_at = now(), due_at = now();
  RETURN NULL;
END $$`,
  `CREATE TRIGGER link_published AFTER INSERT ON posts FOR EACH ROW
   WHEN (strpos(NEW.text, '://') > 0 AND NEW.visibility < 3) EXECUTE FUNCTION link_queued()`,
  `CREATE TRIGGER link_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
   WHEN (NEW.edited_at IS DISTINCT FROM OLD.edited_at AND NEW.visibility < 3
     AND (strpos(NEW.text, '://') > 0 OR NEW.parts -> 'card' IS NOT NULL)) EXECUTE FUNCTION link_queued()`
]

const pictureOf = (card: string): string => `substring(${card} #>> '{picture,key}' FROM '/([0-9]+)-')::bigint`

/**
 * Posts share a picture. It expires two days after its last post, which is longer than `link_pages` offers it to new
 * ones. The lock on its row lets each change see the one before. State 1 is a stored picture.
 */
const cards = [
  `CREATE FUNCTION card_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  card jsonb := CASE WHEN NEW.deleted_at IS NULL THEN NEW.parts -> 'card' END;
  dropped bigint := ${pictureOf("OLD.parts -> 'card'")};
  added bigint := ${pictureOf("card")};
BEGIN
  PERFORM FROM media WHERE id IN (dropped, added) ORDER BY id FOR UPDATE;
  DELETE FROM card_pictures WHERE picture = dropped AND post_id = NEW.id;
  INSERT INTO card_pictures SELECT added, NEW.id WHERE added IS NOT NULL ON CONFLICT DO NOTHING;
  UPDATE media SET expires_at = NULL WHERE id = added AND state = 1 AND expires_at IS NOT NULL;
  UPDATE media SET expires_at = now() + interval '2 days'
  WHERE id = dropped AND expires_at IS NULL AND NOT EXISTS (SELECT FROM card_pictures WHERE picture = dropped);
  DELETE FROM post_links WHERE post_id = NEW.id;
  INSERT INTO post_links SELECT NEW.id, NEW.author, link_id(card ->> 'url'), rtrim(host, '.')
  FROM substring(card ->> 'url' FROM '://([^/:]+)') AS host WHERE host IS NOT NULL AND NEW.visibility = 0;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER card_changed AFTER UPDATE OF parts, deleted_at ON posts FOR EACH ROW
   WHEN (OLD.parts -> 'card' IS DISTINCT FROM NEW.parts -> 'card'
     OR (OLD.parts -> 'card' IS NOT NULL AND OLD.deleted_at IS DISTINCT FROM NEW.deleted_at))
   EXECUTE FUNCTION card_changed()`
]

/** Only an account's own datacenter has its attribution domains, and any datacenter may make a card that names it. */
const attributions = [
  "CREATE TABLE attributions (account bigint PRIMARY KEY, domains jsonb NOT NULL)",
  `CREATE FUNCTION attribution_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM attributions WHERE account = OLD.id;
  INSERT INTO attributions SELECT NEW.id, to_jsonb(NEW.attribution_domains) WHERE NEW.attribution_domains <> '{}';
  RETURN NULL;
END $$`,
  "INSERT INTO attributions SELECT id, to_jsonb(attribution_domains) FROM accounts WHERE attribution_domains <> '{}' AND NOT remote",
  `CREATE TRIGGER attribution_changed AFTER UPDATE OF attribution_domains ON accounts FOR EACH ROW
   WHEN (OLD.attribution_domains <> NEW.attribution_domains AND NOT NEW.remote) EXECUTE FUNCTION attribution_changed()`,
  `CREATE TRIGGER attribution_removed AFTER DELETE ON accounts FOR EACH ROW
   WHEN (OLD.attribution_domains <> '{}' AND NOT OLD.remote) EXECUTE FUNCTION attribution_changed()`,
  "SELECT replicate_table('attributions')"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([linkId, ...tables, ...attributions, ...queue, ...cards], (text) => sql.unsafe(text), {
      discard: true
    })
)
