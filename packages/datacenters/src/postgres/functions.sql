-- Returns the follower's side of a follow as it is sent.
CREATE FUNCTION gossip_follow(r remote_follows) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('follower', (r).follower::text, 'followee', (r).followee::text, 'version', (r).version,
    'active', (r).active, 'asked', (r).asked)
$$;

-- Returns the followee's answer as it is sent.
CREATE FUNCTION gossip_answer(r remote_follows) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('follower', (r).follower::text, 'followee', (r).followee::text, 'version', (r).answer_version,
    'verdict', (r).verdict)
$$;

-- Returns the answer to the current version of a follow, or 0 if there is none yet.
CREATE FUNCTION gossip_verdict(r remote_follows) RETURNS smallint LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN (r).answer_version = (r).version THEN (r).verdict ELSE 0 END::smallint
$$;

-- Records and sends that a local person wants to follow a remote one, or no longer does.
CREATE FUNCTION gossip_follow_changed(f bigint, e bigint, wanted boolean, as_request boolean) RETURNS void LANGUAGE sql AS $$
  WITH changed AS (
    INSERT INTO remote_follows AS r (follower, followee, version, active, asked) VALUES (f, e, 1, wanted, as_request)
    ON CONFLICT (follower, followee) DO UPDATE SET version = r.version + 1, active = excluded.active, asked = excluded.asked
      WHERE r.active OR excluded.active
    RETURNING r
  )
  SELECT gossip_put(home_of(e), :gossip.Follow::smallint, f, gossip_follow(r)) FROM changed
$$;

-- Records and sends a local followee's answer. For one version of a follow, the verdict only rises. An answer that ends
-- access, or admits somebody to a group, also goes into access_changes, unless one of the accounts is being deleted.
CREATE FUNCTION gossip_answered(f bigint, e bigint, new_verdict smallint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  r remote_follows;
  had_access boolean;
BEGIN
  SELECT * INTO r FROM remote_follows
  WHERE follower = f AND followee = e AND active AND (answer_version, verdict) < (version, new_verdict) FOR NO KEY UPDATE;
  IF NOT FOUND THEN RETURN; END IF;
  had_access := gossip_verdict(r) = :followVerdict.accepted OR (gossip_verdict(r) = 0 AND NOT r.asked);
  UPDATE remote_follows SET answer_version = version, verdict = new_verdict WHERE follower = f AND followee = e RETURNING * INTO r;
  PERFORM gossip_put(home_of(f), :gossip.Answer::smallint, e, gossip_answer(r));
  IF had_access = (new_verdict = :followVerdict.accepted) THEN RETURN; END IF;
  IF new_verdict = :followVerdict.accepted AND NOT EXISTS (SELECT FROM groups WHERE account = e) THEN RETURN; END IF;
  IF EXISTS (SELECT FROM accounts WHERE id = e AND disabled_at IS NULL) AND EXISTS (SELECT FROM accounts WHERE id = f AND NOT gone) THEN
    INSERT INTO access_changes (kind, account, target, version, verdict) VALUES (:gossip.Answer, e, f, r.version, new_verdict);
  END IF;
END $$;

-- Answers a remote person's follow by the followee's lock, blocks and suspension.
CREATE FUNCTION gossip_decide(f bigint, e bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  new_verdict smallint;
  invited boolean;
BEGIN
  IF NOT EXISTS (SELECT FROM remote_follows WHERE follower = f AND followee = e AND active AND answer_version < version) THEN
    RETURN;
  END IF;
  DELETE FROM group_invitations WHERE group_id = e AND account = f;
  invited := FOUND;
  SELECT CASE
    WHEN a.disabled_at IS NOT NULL OR EXISTS (SELECT FROM blocks WHERE account = e AND target = f) THEN :followVerdict.removed
    WHEN invited THEN :followVerdict.accepted
    WHEN a.locked OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited)
      THEN :followVerdict.pending ELSE :followVerdict.accepted END INTO new_verdict
  FROM accounts a WHERE a.id = e;
  PERFORM gossip_answered(f, e, coalesce(new_verdict, :followVerdict.removed)::smallint);
END $$;

-- Sends a follow between two datacenters that began or ended here.
CREATE FUNCTION gossip_edge_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  before boolean := TG_OP <> 'INSERT' AND OLD.active;
  after boolean := TG_OP <> 'DELETE' AND NEW.active;
  f bigint := CASE WHEN TG_OP = 'DELETE' THEN OLD.follower ELSE NEW.follower END;
  e bigint := CASE WHEN TG_OP = 'DELETE' THEN OLD.followee ELSE NEW.followee END;
BEGIN
  IF before = after OR is_remote(f) = is_remote(e) THEN RETURN NULL; END IF;
  -- A follow from before a split has no record until the sweep reaches it. Both halves derive this one (split/data/Relations.ts).
  IF before AND EXISTS (SELECT FROM split_sweep) THEN
    INSERT INTO remote_follows (follower, followee, version, active, answer_version, verdict)
    VALUES (f, e, 1, true, 1, :followVerdict.accepted) ON CONFLICT DO NOTHING;
  END IF;
  IF is_remote(e) THEN PERFORM gossip_follow_changed(f, e, after, false);
  ELSE PERFORM gossip_answered(f, e, CASE WHEN after THEN :followVerdict.accepted ELSE :followVerdict.removed END::smallint);
  END IF;
  RETURN NULL;
END $$;

-- Sends a follow request to a remote person.
CREATE FUNCTION gossip_asked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.target) AND NOT is_remote(NEW.account) THEN
    PERFORM gossip_follow_changed(NEW.account, NEW.target, true, true);
  END IF;
  RETURN NULL;
END $$;

-- Sends that a follow request ended without a follow.
CREATE FUNCTION gossip_unasked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(OLD.target) = is_remote(OLD.account)
    OR EXISTS (SELECT FROM follows WHERE follower = OLD.account AND followee = OLD.target AND active) THEN
    RETURN NULL;
  END IF;
  IF is_remote(OLD.account) THEN PERFORM gossip_answered(OLD.account, OLD.target, :followVerdict.removed::smallint);
  ELSE PERFORM gossip_follow_changed(OLD.account, OLD.target, false, false);
  END IF;
  RETURN NULL;
END $$;

-- Makes follows and follow_requests agree with both sides. An unanswered follow counts, unless it needs approval. Returns
-- the bits of `followChanges` (Settings.ts).
CREATE FUNCTION gossip_settle(f bigint, e bigint) RETURNS integer LANGUAGE plpgsql AS $$
DECLARE
  r remote_follows; v smallint; done integer := 0; visible boolean; pending boolean; needs_approval boolean;
  was_following boolean := EXISTS (SELECT FROM follows WHERE follower = f AND followee = e AND active);
  was_pending boolean := EXISTS (SELECT FROM follow_requests WHERE account = f AND target = e);
  blocked boolean := EXISTS (SELECT FROM blocks WHERE (account = f AND target = e) OR (account = e AND target = f));
BEGIN
  IF is_remote(f) THEN PERFORM gossip_decide(f, e); END IF;
  SELECT * INTO r FROM remote_follows WHERE follower = f AND followee = e;
  IF NOT FOUND THEN RETURN 0; END IF;
  v := gossip_verdict(r);
  needs_approval := r.asked;
  IF v = 0 AND r.active AND NOT r.asked AND NOT is_remote(f) THEN
    needs_approval := EXISTS (SELECT FROM accounts WHERE id = e AND locked)
      OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited);
  END IF;
  visible := r.active AND NOT blocked AND (v = :followVerdict.accepted OR (v = 0 AND NOT needs_approval AND NOT is_remote(f)));
  pending := r.active AND NOT blocked AND NOT visible AND v < :followVerdict.removed AND (v = :followVerdict.pending OR needs_approval);
  IF visible <> was_following THEN
    IF is_remote(f) THEN PERFORM gossip_far_edge(f, e, visible); ELSE PERFORM gossip_own_edge(f, e, visible); END IF;
    done := done + CASE WHEN visible THEN :followChange.began ELSE :followChange.ended END;
  END IF;
  IF pending AND NOT was_pending THEN
    INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify, languages)
    SELECT f, e, a.no, b.no, coalesce(x.reblogs, true), coalesce(x.notify, false), x.languages
    FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follows x ON x.follower = f AND x.followee = e WHERE a.id = f;
    done := done + :followChange.asked;
  ELSIF was_pending AND NOT pending THEN
    DELETE FROM follow_requests WHERE account = f AND target = e;
    done := done + :followChange.unasked;
  END IF;
  RETURN done;
END $$;

-- Writes a local person's follow of a remote one, with its counters and outbox rows.
CREATE FUNCTION gossip_own_edge(f bigint, e bigint, visible boolean) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  step integer := CASE WHEN visible THEN 1 ELSE -1 END;
  edge follows; set_version bigint; edge_number bigint;
BEGIN
  INSERT INTO follows AS x (follower, followee, follower_no, followee_no, follower_shard, active, reblogs, notify, languages)
  SELECT f, e, a.no, b.no, a.shard, visible, coalesce(q.reblogs, true), coalesce(q.notify, false), q.languages
  FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follow_requests q ON q.account = f AND q.target = e WHERE a.id = f
  ON CONFLICT (follower, followee) DO UPDATE SET active = visible, version = x.version + 1, id = excluded.id, created_at = now()
  RETURNING x.* INTO edge;
  UPDATE readers SET follow_version = follow_version + 1, following = following + step WHERE account = f
  RETURNING follow_version INTO set_version;
  UPDATE authors SET edge_sequence = edge_sequence + 1, followers = followers + step WHERE account = e
  RETURNING edge_sequence INTO edge_number;
  INSERT INTO gossip_marks (kind, key) VALUES (:gossipMark.reader, f) ON CONFLICT DO NOTHING;
  INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (f, :outbox.Edge, jsonb_build_object(
    'follower', f::text, 'followerNo', edge.follower_no, 'followerShard', edge.follower_shard, 'followee', e::text,
    'followeeNo', edge.followee_no, 'active', visible, 'version', edge.version, 'sequence', edge_number,
    'followVersion', set_version), clock_timestamp());
  PERFORM gossip_tell_window(f, e, false);
END $$;

-- Writes a remote person's follow of a local one, with its counter.
CREATE FUNCTION gossip_far_edge(f bigint, e bigint, visible boolean) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO follows AS x (follower, followee, follower_no, followee_no, follower_shard, active)
  SELECT f, e, a.no, b.no, 0, visible FROM accounts a, accounts b WHERE a.id = f AND b.id = e
  ON CONFLICT (follower, followee) DO UPDATE SET active = visible, version = x.version + 1, id = excluded.id, created_at = now();
  UPDATE authors SET followers_elsewhere = followers_elsewhere + CASE WHEN visible THEN 1 ELSE -1 END WHERE account = e;
  INSERT INTO gossip_marks (kind, key) VALUES (:gossipMark.author, e) ON CONFLICT DO NOTHING;
END $$;

-- Returns a block as it is sent.
CREATE FUNCTION gossip_block(r remote_blocks) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('account', (r).account::text, 'target', (r).target::text, 'version', (r).version, 'active', (r).active)
$$;

-- Sends a block of a remote person, or its end. A new block ends the follows between the two, and goes into access_changes.
CREATE FUNCTION gossip_blocked() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  b blocks := CASE WHEN TG_OP = 'DELETE' THEN OLD ELSE NEW END;
  sent remote_blocks;
BEGIN
  IF is_remote(b.account) OR NOT is_remote(b.target) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN
    PERFORM gossip_answered(b.target, b.account, :followVerdict.removed::smallint);
    IF EXISTS (SELECT FROM remote_follows WHERE follower = b.account AND followee = b.target AND active) THEN
      PERFORM gossip_follow_changed(b.account, b.target, false, false);
    END IF;
  END IF;
  INSERT INTO remote_blocks AS r (account, target, version, active)
  VALUES (b.account, b.target, nextval('gossip_versions'), TG_OP = 'INSERT')
  ON CONFLICT (account, target) DO UPDATE SET version = excluded.version, active = excluded.active RETURNING r.* INTO sent;
  PERFORM gossip_put(home_of(b.target), :gossip.Block::smallint, b.account, gossip_block(sent));
  IF sent.active THEN
    INSERT INTO access_changes (kind, account, target, version) VALUES (:gossip.Block, b.account, b.target, sent.version);
  END IF;
  RETURN NULL;
END $$;

-- Applies a remote person's block. Returns whether anything changed.
CREATE FUNCTION gossip_settle_block(who bigint, whom bigint) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  wanted boolean := (SELECT active FROM remote_blocks WHERE account = who AND target = whom);
BEGIN
  IF wanted THEN
    INSERT INTO blocks (account, target, account_no, target_no)
    SELECT who, whom, a.no, b.no FROM accounts a, accounts b WHERE a.id = who AND b.id = whom ON CONFLICT DO NOTHING;
  ELSE DELETE FROM blocks WHERE account = who AND target = whom;
  END IF;
  IF NOT FOUND THEN RETURN false; END IF;
  PERFORM gossip_tell_window(whom, who, true);
  RETURN true;
END $$;

-- Writes the outbox row that tells a home timeline of a changed relation.
CREATE FUNCTION gossip_tell_window(who bigint, whom bigint, raise_version boolean) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(who) THEN RETURN; END IF;
  IF raise_version THEN UPDATE readers SET follow_version = follow_version + 1 WHERE account = who; END IF;
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT who, :outbox.Relation, jsonb_build_object('windows', jsonb_build_array(jsonb_build_object(
    'reader', a.id::text, 'readerNo', a.no, 'readerShard', a.shard, 'followVersion', r.follow_version,
    'other', o.id::text, 'otherNo', o.no,
    'following', EXISTS (SELECT FROM follows f WHERE f.follower = a.id AND f.followee = o.id AND f.active),
    'hidden', k.blocked OR m.account IS NOT NULL,
    'hiddenMillis', CASE WHEN NOT k.blocked THEN extract(epoch FROM m.expires_at - clock_timestamp()) * 1000 END))),
    clock_timestamp()
  FROM accounts a JOIN readers r ON r.account = a.id JOIN accounts o ON o.id = whom
  LEFT JOIN mutes m ON m.account = a.id AND m.target = o.id AND (m.expires_at IS NULL OR m.expires_at > now())
  CROSS JOIN LATERAL (SELECT EXISTS (
    SELECT FROM blocks b WHERE (b.account = a.id AND b.target = o.id) OR (b.account = o.id AND b.target = a.id)) AS blocked) k
  WHERE a.id = who;
END $$;

-- Queues a row of access_changes from another datacenter, if it concerns people here (restrictions/AccessChanges.ts).
CREATE FUNCTION access_change_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.account) AND (NEW.target IS NULL OR NOT is_remote(NEW.target)) THEN
    INSERT INTO unapplied_access_changes VALUES (NEW.id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER access_change_arrived AFTER INSERT ON access_changes FOR EACH ROW EXECUTE FUNCTION access_change_arrived();
