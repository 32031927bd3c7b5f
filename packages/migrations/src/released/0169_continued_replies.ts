/** A reply to one's own post is no engagement, also if its `reply_to_author` names whom that post answered. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const engagementPosted = `
CREATE OR REPLACE FUNCTION engagement_posted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_OP = 'INSERT' AND (NOT is_open(NEW.visibility) OR NEW.deleted_at IS NOT NULL OR current_setting('rookery.quiet', true) IS NOT DISTINCT FROM 'on'
    OR (NEW.repost_of IS NULL AND NEW.reply_to_author = NEW.author)) THEN RETURN NULL; END IF;
  IF NEW.repost_of IS NULL THEN
    IF EXISTS (SELECT FROM post_by_id(NEW.reply_to) p WHERE p.author = NEW.author) THEN RETURN NULL; END IF;
  END IF;
  INSERT INTO engagements (account, post_id, kind)
  SELECT * FROM (SELECT NEW.author, coalesce(NEW.repost_of, NEW.reply_to),
      CASE WHEN NEW.repost_of IS NULL THEN 3 ELSE 2 END * CASE WHEN NEW.deleted_at IS NULL THEN 1 ELSE -1 END
    WHERE NEW.id >= ((date_part('epoch', now()) * 1000)::bigint - 1735862400000) << 22 OR NEW.deleted_at IS NOT NULL) AS e (account, post_id, kind)
  WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
    AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
  RETURN NULL;
END $function$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.asVoid(sql.unsafe(engagementPosted)))
