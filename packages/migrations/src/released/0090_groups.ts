/**
 * Groups (docs/decisions/0208). Members are rows of `follows`, bans are rows of `blocks`, and a post names its group in
 * its parts. Only the datacenter that owns a group writes its rows of `groups`, `group_roles` and `group_invitations`.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

const tables = [
  `CREATE TABLE groups (
    account bigint PRIMARY KEY,
    private boolean NOT NULL,
    joining text NOT NULL,
    rules text NOT NULL DEFAULT '',
    pins bigint[] NOT NULL DEFAULT '{}'
  )`,
  "CREATE TABLE group_roles (group_id bigint, account bigint, role text NOT NULL, PRIMARY KEY (group_id, account))",
  "CREATE INDEX group_roles_of_account ON group_roles (account)",
  `CREATE TABLE group_invitations (
    group_id bigint, account bigint, id bigint NOT NULL DEFAULT global_id(), PRIMARY KEY (group_id, account)
  )`,
  "CREATE INDEX group_invitations_of_account ON group_invitations (account)",
  // A report that names posts of a group. The group's moderators see it if it names no others.
  `CREATE TABLE group_reports (
    group_id bigint, report bigint, shown boolean NOT NULL, resolved boolean NOT NULL DEFAULT false,
    PRIMARY KEY (group_id, report)
  )`,
  "CREATE INDEX group_reports_of_report ON group_reports (report)",
  "CREATE TABLE invitation_groups (invitation bigint, group_id bigint, PRIMARY KEY (invitation, group_id))",
  ...["groups", "group_roles", "group_invitations", "group_reports", "invitation_groups"].map((table) =>
    `SELECT replicate_table('${table}')`
  ),
  `CREATE TABLE group_markers (
    account bigint REFERENCES accounts ON DELETE CASCADE, group_id bigint, last_read_id bigint NOT NULL,
    PRIMARY KEY (account, group_id)
  )`,
  // New members who will join the groups of their invitation.
  `CREATE TABLE group_joins (
    account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE,
    invitation bigint NOT NULL,
    due_at timestamptz NOT NULL DEFAULT now()
  )`,
  // Set when the picture's post in a private group is deleted. It is served for some more minutes.
  "ALTER TABLE media ADD COLUMN group_id bigint",
  `CREATE INDEX posts_of_group ON posts (((parts ->> 'group')::bigint), id DESC)
   WHERE deleted_at IS NULL AND (parts ->> 'group')::bigint IS NOT NULL`
]

const changed = `
CREATE FUNCTION group_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (NEW.account, 7, '{}', clock_timestamp());
  RETURN NULL;
END $$`

/** A trigger, since every writer of posts needs it: earlier versions too, and the deletion of an account. */
const postChanged = `
CREATE FUNCTION group_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint := NEW.parts ->> 'group';
  task smallint := CASE WHEN TG_OP = 'INSERT' THEN 0 WHEN NEW.deleted_at IS NOT NULL THEN 1 ELSE 2 END;
BEGIN
  IF NEW.visibility = 3 AND task = 1 THEN
    UPDATE media SET group_id = target WHERE id IN (SELECT (m ->> 'id')::bigint FROM jsonb_array_elements(NEW.media) m);
  ELSIF NEW.visibility = 3 THEN
    DELETE FROM post_mentions WHERE post_id = NEW.id;
    UPDATE post_tags SET visibility = 3 WHERE post_id = NEW.id AND visibility <> 3;
  END IF;
  IF task <> 0 THEN
    INSERT INTO post_changes (post_id, author, kind) VALUES (NEW.id, target, CASE task WHEN 1 THEN 2 ELSE 3 END);
  END IF;
  INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
  SELECT account, task, NEW.id, '{"replyTo": null, "repostOf": null, "visibility": 2}', clock_timestamp()
  FROM authors WHERE account = target;
  RETURN NULL;
END $$`

/**
 * A front of an earlier version takes "@group text" for a public post with a mention. If such a post cannot go into the
 * group, as a reply or from an outsider, only its author sees it. No edit gives either kind of post its mentions back.
 */
const keptPrivate = `
CREATE FUNCTION group_post_kept_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint;
BEGIN
  IF NEW.parts -> 'group' IS NULL THEN
    SELECT g.account INTO target
    FROM jsonb_array_elements(NEW.mentions) m JOIN groups g ON g.account = (m ->> 'id')::bigint AND g.private
    WHERE lower(m ->> 'username') = lower(substring(NEW.text FROM '^\\s*.([A-Za-z0-9_]+)'));
    IF NOT FOUND THEN RETURN NEW; END IF;
    NEW.visibility := 3;
    IF TG_OP = 'INSERT' AND NEW.reply_to IS NULL
      AND EXISTS (SELECT FROM follows WHERE follower = NEW.author AND followee = target AND active) THEN
      NEW.parts := coalesce(NEW.parts, '{}') || jsonb_build_object('group', target::text);
    END IF;
  END IF;
  NEW.mentions := NULL;
  RETURN NEW;
END $$`

/** All who see a post of a private group see its replies, so they count. */
const uncountPrivate = `
CREATE OR REPLACE FUNCTION uncount_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change integer := CASE WHEN TG_OP = 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  IF TG_OP = 'INSERT' AND NEW.repost_of IS NOT NULL THEN
    UPDATE reposts SET private = true WHERE account = NEW.author AND post_id = NEW.repost_of AND wrapper = NEW.id;
  END IF;
  IF is_remote(NEW.id) THEN RETURN NULL; END IF;
  UPDATE authors SET statuses = statuses - change WHERE account = NEW.author;
  IF NEW.repost_of IS NOT NULL THEN
    UPDATE post_counts SET reposts = reposts - change, private_reposts = private_reposts + change WHERE post_id = NEW.repost_of;
  ELSIF NEW.reply_to IS NOT NULL AND NEW.parts -> 'group' IS NULL THEN
    UPDATE post_counts SET replies = replies - change WHERE post_id = NEW.reply_to;
  END IF;
  RETURN NULL;
END $$`

/**
 * An invitation admits a remote person once. A private group refuses people whose datacenter knows no groups, since it
 * would publish what they post to the group. Groups came with the same version as `answers_reads`.
 */
const decide = `
CREATE OR REPLACE FUNCTION gossip_decide(f bigint, e bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  said smallint;
  invited boolean;
BEGIN
  IF NOT EXISTS (SELECT FROM remote_follows WHERE follower = f AND followee = e AND active AND answer_version < version) THEN
    RETURN;
  END IF;
  IF EXISTS (SELECT FROM groups WHERE account = e AND private)
    AND NOT EXISTS (SELECT FROM gossip_datacenters WHERE number = home_of(f) AND answers_reads) THEN
    PERFORM gossip_answered(f, e, 3::smallint);
    RETURN;
  END IF;
  DELETE FROM group_invitations WHERE group_id = e AND account = f;
  invited := FOUND;
  SELECT CASE
    WHEN a.disabled_at IS NOT NULL OR EXISTS (SELECT FROM blocks WHERE account = e AND target = f) THEN 3
    WHEN invited THEN 2
    WHEN a.locked OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited) THEN 1 ELSE 2 END INTO said
  FROM accounts a WHERE a.id = e;
  PERFORM gossip_answered(f, e, coalesce(said, 3)::smallint);
END $$`

const inGroup = "NEW.parts -> 'group' IS NOT NULL"
const isOwnWrite = "current_setting('rookery.quiet', true) IS DISTINCT FROM 'on'"
const mayHaveCard = `(NEW.visibility < 3 OR ${inGroup})`

const triggers = [
  "CREATE TRIGGER group_changed AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION group_changed()",
  `CREATE TRIGGER group_posted AFTER INSERT ON posts FOR EACH ROW
   WHEN (${inGroup} AND NEW.deleted_at IS NULL AND ${isOwnWrite}) EXECUTE FUNCTION group_post_changed()`,
  `CREATE TRIGGER group_post_changed AFTER UPDATE OF version, deleted_at ON posts FOR EACH ROW
   WHEN (${inGroup} AND OLD.deleted_at IS NULL AND (NEW.deleted_at IS NOT NULL OR NEW.version <> OLD.version))
   EXECUTE FUNCTION group_post_changed()`,
  `CREATE TRIGGER group_addressed BEFORE INSERT ON posts FOR EACH ROW
   WHEN (NEW.mentions IS NOT NULL AND NEW.text ~ '^\\s*[@\\uff20]' AND NEW.parts -> 'group' IS NULL)
   EXECUTE FUNCTION group_post_kept_private()`,
  `CREATE TRIGGER group_mentioned BEFORE UPDATE OF mentions ON posts FOR EACH ROW
   WHEN (NEW.mentions IS NOT NULL AND NEW.visibility = 3 AND (${inGroup} OR OLD.mentions IS NULL))
   EXECUTE FUNCTION group_post_kept_private()`,
  `CREATE OR REPLACE TRIGGER link_published AFTER INSERT ON posts FOR EACH ROW
   WHEN (strpos(NEW.text, '://') > 0 AND ${mayHaveCard}) EXECUTE FUNCTION link_queued()`,
  `CREATE OR REPLACE TRIGGER link_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
   WHEN (NEW.edited_at IS DISTINCT FROM OLD.edited_at AND ${mayHaveCard}
     AND (strpos(NEW.text, '://') > 0 OR NEW.parts -> 'card' IS NOT NULL)) EXECUTE FUNCTION link_queued()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  const statements = [...tables, changed, postChanged, keptPrivate, uncountPrivate, decide, ...triggers]
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
