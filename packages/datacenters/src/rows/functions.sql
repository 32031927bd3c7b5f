-- Whether another datacenter keeps copies of all counters, or may do so.
CREATE FUNCTION gossip_sends_counts() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT bool_or(gets_all_counts) FROM gossip_datacenters WHERE NOT own) IS NOT FALSE;
END $$;

-- Queues a backfill when a remote author gets the first follower here.
CREATE FUNCTION backfill_author() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE (number = home_of(NEW.account) OR EXISTS (SELECT FROM groups WHERE account = NEW.account))
    AND NOT own AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL);
  RETURN NULL;
END $$;
CREATE TRIGGER backfill_author AFTER UPDATE OF followers ON authors FOR EACH ROW
  WHEN (old.followers = 0 AND new.followers > 0) EXECUTE FUNCTION backfill_author();

-- Queues a backfill from each other datacenter when a hashtag gets the first follower here.
CREATE FUNCTION backfill_tag() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO backfills (datacenter, tag) SELECT number, NEW.tag FROM gossip_datacenters
  WHERE NOT own AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)
    AND NOT EXISTS (SELECT FROM followed_tags f WHERE f.tag = NEW.tag AND f.id < NEW.id);
  RETURN NULL;
END $$;
CREATE TRIGGER backfill_tag AFTER INSERT ON followed_tags FOR EACH ROW EXECUTE FUNCTION backfill_tag();

-- Queues a backfill when a remote author without followers here is first put on a list.
CREATE FUNCTION backfill_listed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE (number = home_of(NEW.account) OR EXISTS (SELECT FROM groups WHERE account = NEW.account))
    AND NOT own AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)
    AND NOT EXISTS (SELECT FROM authors WHERE account = NEW.account AND followers > 0)
    AND NOT EXISTS (SELECT FROM list_members m WHERE m.account = NEW.account AND m.id < NEW.id);
  RETURN NULL;
END $$;
CREATE TRIGGER backfill_listed AFTER INSERT ON list_members FOR EACH ROW EXECUTE FUNCTION backfill_listed();
