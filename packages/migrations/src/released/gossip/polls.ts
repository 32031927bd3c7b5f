/**
 * Replicates polls to other datacenters. The owner of the post counts all votes, and sends the whole poll. A new or
 * edited poll is sent at once. A vote only marks the poll (kind 3 in `gossip_marks`), so a thousand votes are one
 * message. Later the poll gets a new version, which sends it.
 */
const poll = `
CREATE FUNCTION gossip_poll(q polls) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', (q).post_id::text, 'author', (q).author::text, 'version', (q).version, 'options', (q).options,
    'multiple', (q).multiple, 'hideTotals', (q).hide_totals, 'expiresAt', millis_of((q).expires_at), 'ballot', (q).ballot,
    'votes', (q).votes, 'voters', (q).voters)
$$`

const versions = `
CREATE FUNCTION gossip_poll_version() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' OR (NEW.ballot, NEW.options, NEW.multiple, NEW.hide_totals, NEW.expires_at) IS DISTINCT FROM
    (OLD.ballot, OLD.options, OLD.multiple, OLD.hide_totals, OLD.expires_at) THEN
    NEW.version := nextval('gossip_versions');
  END IF;
  RETURN NEW;
END $$`

const changed = `
CREATE FUNCTION gossip_polled() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.post_id) OR NOT EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' OR NEW.version <> OLD.version THEN
    INSERT INTO gossip_outbox (destination, kind, key, payload)
    SELECT d, 11, NEW.post_id, gossip_poll(NEW) FROM posts p CROSS JOIN LATERAL gossip_destinations(p.visibility, p.mentions) d WHERE p.id = NEW.post_id;
  ELSIF (NEW.votes, NEW.voters) <> (OLD.votes, OLD.voters) THEN
    INSERT INTO gossip_marks (kind, key) VALUES (3, NEW.post_id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$`

/** The triggers do not run while changes from other datacenters are applied. */
const trigger = (
  name: string,
  moment: string
) => `CREATE TRIGGER ${name} ${moment} INSERT OR UPDATE ON polls FOR EACH ROW
   WHEN (current_setting('rookery.quiet', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION ${name}()`

export const replicatedPolls: ReadonlyArray<string> = [
  poll,
  versions,
  changed,
  trigger("gossip_poll_version", "BEFORE"),
  trigger("gossip_polled", "AFTER")
]
