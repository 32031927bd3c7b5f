-- Returns 60 bits of the hash of a URL.
CREATE FUNCTION link_id(url text) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
  SELECT ('x' || substr(encode(sha256(convert_to(url, 'UTF8')), 'hex'), 1, 15))::bit(60)::bigint $$;

-- Queues a new or edited post for its preview.
CREATE FUNCTION link_queued() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' AND is_message(NEW.visibility, NEW.parts) THEN RETURN NULL; END IF;
  INSERT INTO link_jobs (post_id, author, version) VALUES (NEW.id, NEW.author, NEW.version)
  ON CONFLICT (post_id) DO UPDATE SET version = NEW.version, attempts = 0, queued_at = now(), due_at = now();
  RETURN NULL;
END $$;
CREATE TRIGGER link_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
  WHEN (new.edited_at IS DISTINCT FROM old.edited_at AND NOT is_message(new.visibility, new.parts)
    AND (strpos(new.text, '://') > 0 OR (new.parts -> 'card') IS NOT NULL)) EXECUTE FUNCTION link_queued();
CREATE TRIGGER link_published AFTER INSERT ON posts FOR EACH ROW
  WHEN (strpos(new.text, '://') > 0) EXECUTE FUNCTION link_queued();

-- Keeps a card's picture while a post has it, and records the links of public posts for trends.
CREATE FUNCTION card_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  card jsonb := CASE WHEN NEW.deleted_at IS NULL THEN NEW.parts -> 'card' END;
  dropped bigint := substring(OLD.parts -> 'card' #>> '{picture,key}' FROM '/([0-9]+)-')::bigint;
  added bigint := substring(card #>> '{picture,key}' FROM '/([0-9]+)-')::bigint;
BEGIN
  PERFORM FROM media WHERE id IN (dropped, added) ORDER BY id FOR UPDATE;
  DELETE FROM card_pictures WHERE picture = dropped AND post_id = NEW.id;
  INSERT INTO card_pictures SELECT added, NEW.id WHERE added IS NOT NULL ON CONFLICT DO NOTHING;
  UPDATE media SET expires_at = NULL WHERE id = added AND state = :mediaState.stored AND expires_at IS NOT NULL;
  UPDATE media SET expires_at = now() + interval '2 days'
  WHERE id = dropped AND expires_at IS NULL AND NOT EXISTS (SELECT FROM card_pictures WHERE picture = dropped);
  DELETE FROM post_links WHERE post_id = NEW.id;
  INSERT INTO post_links SELECT NEW.id, NEW.author, link_id(card ->> 'url'), rtrim(host, '.')
  FROM substring(card ->> 'url' FROM '://([^/:]+)') AS host WHERE host IS NOT NULL AND is_public(NEW.visibility);
  RETURN NULL;
END $$;
CREATE TRIGGER card_changed AFTER UPDATE OF parts, deleted_at ON posts FOR EACH ROW
  WHEN ((old.parts -> 'card') IS DISTINCT FROM (new.parts -> 'card') OR (old.parts -> 'card') IS NOT NULL
    AND old.deleted_at IS DISTINCT FROM new.deleted_at) EXECUTE FUNCTION card_changed();

-- Copies the domains that may credit an account into the replicated table.
CREATE FUNCTION attribution_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM attributions WHERE account = OLD.id;
  INSERT INTO attributions SELECT NEW.id, to_jsonb(NEW.attribution_domains) WHERE NEW.attribution_domains <> '{}';
  RETURN NULL;
END $$;
CREATE TRIGGER attribution_changed AFTER UPDATE OF attribution_domains ON accounts FOR EACH ROW
  WHEN (old.attribution_domains <> new.attribution_domains AND NOT new.remote) EXECUTE FUNCTION attribution_changed();
CREATE TRIGGER attribution_removed AFTER DELETE ON accounts FOR EACH ROW
  WHEN (old.attribution_domains <> '{}'::text[] AND NOT old.remote) EXECUTE FUNCTION attribution_changed();
