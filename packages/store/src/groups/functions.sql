-- Makes fronts drop their copies of an account that has become a group.
CREATE FUNCTION group_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (NEW.account, :outbox.Account, '{}', clock_timestamp());
  RETURN NULL;
END $$;
CREATE TRIGGER group_changed AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION group_changed();

-- Writes the outbox row by which a group delivers a post, an edit or a deletion. Keeps what belongs to a private post private.
CREATE FUNCTION group_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint := NEW.parts ->> 'group';
  task smallint := CASE WHEN TG_OP = 'INSERT' THEN :outbox.Fanout WHEN NEW.deleted_at IS NOT NULL THEN :outbox.Removed ELSE :outbox.Edited END;
BEGIN
  IF TG_OP = 'INSERT' AND (target IS NULL OR NEW.deleted_at IS NOT NULL OR current_setting('rookery.quiet', true) IS NOT DISTINCT FROM 'on'
    OR current_setting('rookery.importing', true) IS NOT DISTINCT FROM 'on') THEN RETURN NULL; END IF;
  IF is_in_private_group(NEW.visibility, NEW.parts) AND task = :outbox.Removed THEN
    UPDATE media SET group_id = target WHERE id IN (SELECT (m ->> 'id')::bigint FROM jsonb_array_elements(NEW.media) m);
  ELSIF is_in_private_group(NEW.visibility, NEW.parts) THEN
    DELETE FROM post_mentions WHERE post_id = NEW.id;
    UPDATE post_tags SET visibility = NEW.visibility WHERE post_id = NEW.id AND visibility <> NEW.visibility;
  END IF;
  IF task <> :outbox.Fanout THEN
    INSERT INTO post_changes (post_id, author, kind)
      VALUES (NEW.id, target, CASE task WHEN :outbox.Removed THEN :postChange.delete ELSE :postChange.edit END);
  END IF;
  INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
  SELECT account, task, NEW.id,
    jsonb_build_object('replyTo', NULL, 'repostOf', NULL, 'visibility', visibility_number('private')), clock_timestamp()
  FROM authors WHERE account = target;
  RETURN NULL;
END $$;
CREATE TRIGGER group_post_changed AFTER UPDATE OF version, deleted_at ON posts FOR EACH ROW
  WHEN ((new.parts -> 'group') IS NOT NULL AND old.deleted_at IS NULL AND (new.deleted_at IS NOT NULL OR new.version <> old.version))
  EXECUTE FUNCTION group_post_changed();
CREATE TRIGGER group_posted AFTER INSERT ON posts FOR EACH ROW
  WHEN (new.parts IS NOT NULL) EXECUTE FUNCTION group_post_changed();

-- Narrows a post that begins with the name of a private group but was not placed in it, such as a scheduled post that is
-- older than the group. Keeps the edits of such a post from mentioning anybody, and also those that 0.11 makes of a
-- comment or of "only me".
CREATE FUNCTION group_post_kept_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint;
BEGIN
  IF TG_OP = 'INSERT' AND (CASE WHEN has_audience_mark(NEW.parts) THEN NEW.parts -> 'group' IS NOT NULL
    ELSE NEW.text !~ '^\s*[@\uff20]' END) THEN RETURN NEW; END IF;
  IF NOT has_audience_mark(NEW.parts) THEN
    SELECT g.account INTO target
    FROM jsonb_array_elements(NEW.mentions) m JOIN groups g ON g.account = (m ->> 'id')::bigint AND g.private
    WHERE lower(m ->> 'username') = lower(substring(NEW.text FROM '^\s*.([A-Za-z0-9_]+)'));
    IF NOT FOUND THEN RETURN NEW; END IF;
    NEW.visibility := visibility_number('direct');
    IF TG_OP = 'INSERT' AND NEW.reply_to IS NULL
      AND EXISTS (SELECT FROM follows WHERE follower = NEW.author AND followee = target AND active) THEN
      NEW.parts := coalesce(NEW.parts, '{}') || jsonb_build_object('group', target::text);
    END IF;
  END IF;
  NEW.mentions := NULL;
  RETURN NEW;
END $$;
CREATE TRIGGER group_addressed BEFORE INSERT ON posts FOR EACH ROW
  WHEN (new.mentions IS NOT NULL) EXECUTE FUNCTION group_post_kept_private();
CREATE TRIGGER group_mentioned BEFORE UPDATE OF mentions ON posts FOR EACH ROW
  WHEN (new.mentions IS NOT NULL AND is_message_or_in_private_group(new.visibility) AND ((new.parts -> 'group') IS NOT NULL
    OR old.mentions IS NULL)) EXECUTE FUNCTION group_post_kept_private();

-- Takes back what an edit through 0.11 has delivered, since that release takes a comment or "only me" for a message.
CREATE FUNCTION marked_post_edited() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  named bigint[];
BEGIN
  WITH gone AS (DELETE FROM post_mentions WHERE post_id = NEW.id RETURNING account) SELECT array_agg(account) INTO named FROM gone;
  IF named IS NOT NULL THEN
    DELETE FROM notifications WHERE account = ANY (named) AND kind = :notification.mention AND object = NEW.id
      AND from_account = NEW.author AND arrived = pg_current_xact_id();
    DELETE FROM notification_requests r WHERE r.account = ANY (named) AND r.from_account = NEW.author AND NOT r.accepted AND NOT EXISTS (
      SELECT FROM notifications n WHERE n.account = r.account AND n.from_account = r.from_account AND n.filtered);
  END IF;
  WITH gone AS (DELETE FROM conversation_posts WHERE post_id = NEW.id RETURNING conversation)
  UPDATE conversations v SET last_post = (SELECT max(post_id) FROM conversation_posts WHERE conversation = v.id AND post_id <> NEW.id)
  FROM gone WHERE v.id = gone.conversation;
  RETURN NULL;
END $$;
CREATE TRIGGER marked_post_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
  WHEN ((new.parts -> 'commentOn') IS NOT NULL OR (new.parts -> 'onlyMe') IS NOT NULL) EXECUTE FUNCTION marked_post_edited();

-- Whether a person is in a group, and neither suspended, frozen nor deleted.
CREATE FUNCTION can_act_in_group(who bigint, target bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM follows WHERE follower = who AND followee = target AND active)
    AND EXISTS (SELECT FROM accounts WHERE id = who AND disabled_at IS NULL AND NOT gone)
    AND NOT EXISTS (SELECT FROM restrictions WHERE account = who AND (frozen OR suspended_at IS NOT NULL));
END $$;

-- The owners of a group who are no stand-ins, and have neither left it nor been deleted.
CREATE FUNCTION lasting_owners(target bigint) RETURNS SETOF bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN QUERY SELECT r.account FROM group_roles r JOIN accounts a ON a.id = r.account AND NOT a.gone
  JOIN follows f ON f.follower = r.account AND f.followee = target AND f.active
  WHERE r.group_id = target AND r.role = 'owner' AND r.former_role IS NULL
    AND NOT EXISTS (SELECT FROM account_removals WHERE account = r.account);
END $$;

-- Ends the roles of stand-ins if an owner can act again. Makes their roles permanent if no owner is left.
CREATE FUNCTION settle_stand_ins(target bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  is_back boolean;
BEGIN
  IF is_remote(target) THEN RETURN; END IF;
  PERFORM FROM groups WHERE account = target FOR UPDATE;
  SELECT bool_or(can_act_in_group(who, target)) INTO is_back FROM lasting_owners(target) who;
  IF is_back THEN
    DELETE FROM group_roles WHERE group_id = target AND former_role = 'member';
    UPDATE group_roles SET role = former_role, former_role = NULL WHERE group_id = target AND former_role IS NOT NULL;
  ELSIF is_back IS NULL THEN
    UPDATE group_roles SET former_role = NULL WHERE group_id = target AND former_role IS NOT NULL;
  END IF;
END $$;

-- Settles the stand-ins of an owner whose sanction ends, or who is being deleted. Argument: the column with the account's id.
CREATE FUNCTION group_owner_settled() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := coalesce(to_jsonb(NEW), to_jsonb(OLD)) ->> TG_ARGV[0];
BEGIN
  PERFORM settle_stand_ins(group_id)
  FROM (SELECT group_id FROM group_roles WHERE account = who AND role = 'owner' ORDER BY group_id) owned;
  RETURN NULL;
END $$;
CREATE TRIGGER group_owner_settled AFTER INSERT ON account_removals FOR EACH ROW
  EXECUTE FUNCTION group_owner_settled('account');
CREATE TRIGGER group_owner_settled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW
  WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL) EXECUTE FUNCTION group_owner_settled('id');
CREATE TRIGGER group_owner_settled AFTER DELETE OR UPDATE OF frozen, suspended_at ON restrictions FOR EACH ROW
  WHEN (old.frozen OR old.suspended_at IS NOT NULL) EXECUTE FUNCTION group_owner_settled('account');

-- If a group of this datacenter has no owner who can act, appoints its oldest moderator, or else member. Returns whether it did.
-- They are a stand-in while a suspended or frozen owner remains. The group of an app needs no owner.
CREATE FUNCTION keep_group_owner(target bigint) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  heir bigint;
BEGIN
  PERFORM FROM groups g JOIN accounts a ON a.id = g.account AND NOT a.remote
  WHERE g.account = target AND NOT EXISTS (SELECT FROM account_removals WHERE account = target)
    AND NOT EXISTS (SELECT FROM app_groups WHERE account = target) FOR UPDATE OF g;
  IF NOT FOUND THEN RETURN false; END IF;
  PERFORM settle_stand_ins(target);
  IF EXISTS (
    SELECT FROM group_roles WHERE group_id = target AND role = 'owner' AND can_act_in_group(account, target)
  ) THEN RETURN false; END IF;
  SELECT r.account INTO heir FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = target
  WHERE r.group_id = target AND can_act_in_group(r.account, target) ORDER BY f.id LIMIT 1;
  IF heir IS NULL AND NOT EXISTS (
    SELECT FROM group_roles r JOIN accounts a ON a.id = r.account LEFT JOIN restrictions x ON x.account = r.account
    JOIN follows f ON f.follower = r.account AND f.followee = target AND f.active
    WHERE r.group_id = target AND r.role = 'owner' AND (
        (x.frozen OR x.suspended_at IS NOT NULL) AND x.review_at IS NOT NULL
        OR a.disabled_at IS NOT NULL AND x.suspended_at IS NULL)
      AND NOT a.gone AND NOT EXISTS (SELECT FROM account_removals WHERE account = r.account)
  ) THEN
    SELECT follower INTO heir FROM follows WHERE followee = target AND active AND can_act_in_group(follower, target)
    ORDER BY id LIMIT 1;
  END IF;
  IF heir IS NULL THEN RETURN false; END IF;
  INSERT INTO group_roles AS r VALUES (target, heir, 'owner', 'member')
  ON CONFLICT (group_id, account) DO UPDATE SET role = 'owner', former_role = coalesce(r.former_role, r.role);
  PERFORM settle_stand_ins(target);
  PERFORM record_group_event(target, :notification.group.owner, heir, target);
  RETURN true;
END $$;

-- Passes on the groups of a suspended, frozen or deleted owner. Argument: the column with the account's id.
CREATE FUNCTION group_owner_away() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := to_jsonb(NEW) ->> TG_ARGV[0];
BEGIN
  PERFORM keep_group_owner(group_id)
  FROM (SELECT group_id FROM group_roles WHERE account = who AND role = 'owner' ORDER BY group_id) owned;
  RETURN NULL;
END $$;
CREATE TRIGGER group_owner_away AFTER UPDATE OF disabled_at, gone ON accounts FOR EACH ROW
  WHEN (new.disabled_at IS NOT NULL AND (old.disabled_at IS NULL OR new.gone <> old.gone))
  EXECUTE FUNCTION group_owner_away('id');
CREATE TRIGGER group_owner_away AFTER UPDATE OF frozen, suspended_at ON restrictions FOR EACH ROW
  WHEN (new.frozen OR new.suspended_at IS NOT NULL) EXECUTE FUNCTION group_owner_away('account');

-- Ends the role of somebody who has left a group.
CREATE FUNCTION group_left() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.followee)
    OR NOT EXISTS (SELECT FROM group_roles WHERE group_id = NEW.followee AND account = NEW.follower) THEN
    RETURN NULL;
  END IF;
  PERFORM keep_group_owner(NEW.followee);
  DELETE FROM group_roles WHERE group_id = NEW.followee AND account = NEW.follower;
  RETURN NULL;
END $$;
CREATE TRIGGER group_left AFTER UPDATE OF active ON follows FOR EACH ROW
  WHEN (old.active AND NOT new.active) EXECUTE FUNCTION group_left();

-- Ends the invitations that a new block stands against. A ban also ends those that the person sent, and their pins.
CREATE FUNCTION group_blocked() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  theirs bigint[];
BEGIN
  IF EXISTS (SELECT FROM group_invitations
    WHERE (account = NEW.account AND NEW.target IN (group_id, inviter))
      OR (account = NEW.target AND NEW.account IN (group_id, inviter))
      OR (group_id = NEW.account AND inviter = NEW.target)) THEN
    DELETE FROM group_invitations
    WHERE (account = NEW.account AND NEW.target IN (group_id, inviter))
      OR (account = NEW.target AND NEW.account IN (group_id, inviter))
      OR (group_id = NEW.account AND inviter = NEW.target);
  END IF;
  SELECT array_agg(u.id) INTO theirs FROM groups g, unnest(g.pins) AS u (id)
  WHERE g.account = NEW.account AND NOT is_remote(g.account) AND (SELECT author FROM posts p WHERE p.id = u.id) = NEW.target;
  IF theirs IS NOT NULL THEN
    UPDATE groups SET pins = ARRAY(
      SELECT u.id FROM unnest(pins) WITH ORDINALITY AS u (id, place) WHERE u.id <> ALL (theirs) ORDER BY u.place
    ) WHERE account = NEW.account;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER group_blocked AFTER INSERT ON blocks FOR EACH ROW EXECUTE FUNCTION group_blocked();

-- Whether a person blocks a group, or mutes it with its notifications. Null without a group.
CREATE FUNCTION silences_group(receiver bigint, of_group bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
BEGIN
  RETURN EXISTS (SELECT FROM blocks WHERE account = receiver AND target = of_group)
    OR EXISTS (SELECT FROM mutes m WHERE m.account = receiver AND m.target = of_group AND m.notifications
      AND (m.expires_at IS NULL OR m.expires_at > now()));
END $$;

-- Keeps the name of a deleted private group, until a later account with that name is deleted. Every datacenter does so.
CREATE FUNCTION group_name_remembered() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM groups WHERE account = OLD.id AND private) THEN
    INSERT INTO deleted_private_groups VALUES (lower(OLD.username), OLD.id)
    ON CONFLICT (username_key) DO UPDATE SET account = excluded.account;
  ELSE
    DELETE FROM deleted_private_groups WHERE username_key = lower(OLD.username) AND account < OLD.id;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER group_name_remembered AFTER DELETE ON accounts FOR EACH ROW
  WHEN (NOT old.remote) EXECUTE FUNCTION group_name_remembered();
CREATE TRIGGER remote_group_name_remembered AFTER UPDATE OF gone ON accounts FOR EACH ROW
  WHEN (new.gone AND NOT old.gone AND old.username <> '') EXECUTE FUNCTION group_name_remembered();

-- Counts the private groups of these people again. The number of their follows is shown without them.
CREATE FUNCTION count_private_groups(people bigint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH changed AS (
    UPDATE readers r SET private_groups = c.total
    FROM (SELECT DISTINCT unnest(people) AS id) p CROSS JOIN LATERAL (
      SELECT count(*) AS total FROM follows f JOIN groups g ON g.account = f.followee AND g.private
      WHERE f.follower = p.id AND f.active
    ) c
    WHERE r.account = p.id AND r.private_groups <> c.total RETURNING r.account
  )
  INSERT INTO gossip_marks (kind, key) SELECT :gossipMark.reader, account FROM changed WHERE gossip_sends_counts()
  ORDER BY 2 ON CONFLICT DO NOTHING;
END $$;

-- Counts again for those whose follow of a private group has changed.
CREATE FUNCTION private_members_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY(
    SELECT f.follower FROM changed_rows f
    WHERE (f.active OR TG_OP = 'UPDATE') AND (SELECT g.private FROM groups g WHERE g.account = f.followee));
BEGIN
  IF people <> '{}' THEN PERFORM count_private_groups(people); END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER private_members_added AFTER INSERT ON follows REFERENCING NEW TABLE AS changed_rows FOR EACH STATEMENT
  EXECUTE FUNCTION private_members_changed();
CREATE TRIGGER private_members_changed AFTER UPDATE ON follows REFERENCING NEW TABLE AS changed_rows FOR EACH STATEMENT
  EXECUTE FUNCTION private_members_changed();
CREATE TRIGGER private_members_deleted AFTER DELETE ON follows REFERENCING OLD TABLE AS changed_rows FOR EACH STATEMENT
  EXECUTE FUNCTION private_members_changed();

-- Counts again for the members of a group whose row comes after their follows, from another datacenter.
CREATE FUNCTION private_group_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM count_private_groups(ARRAY(SELECT follower FROM follows WHERE followee = NEW.account AND active));
  RETURN NULL;
END $$;
CREATE TRIGGER private_group_arrived AFTER INSERT ON groups FOR EACH ROW
  WHEN (new.private) EXECUTE FUNCTION private_group_arrived();

-- Counts the posts of a public group, without waiting for other writers.
CREATE FUNCTION group_post_counted() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change integer := CASE WHEN NEW.parts -> 'group' IS NOT NULL AND NEW.deleted_at IS NULL AND is_open(NEW.visibility) THEN 1 ELSE -1 END;
  target bigint := CASE change WHEN 1 THEN NEW.parts ELSE OLD.parts END ->> 'group';
BEGIN
  IF TG_OP = 'INSERT' AND change <> 1 THEN RETURN NULL; END IF;
  IF current_setting('rookery.repartitioning', true) = 'on' THEN RETURN NULL; END IF;
  WITH taken AS (
    DELETE FROM group_counts WHERE group_id = target
      AND id = ANY (ARRAY(SELECT id FROM group_counts WHERE group_id = target FOR UPDATE SKIP LOCKED))
    RETURNING posts, last_post
  )
  INSERT INTO group_counts (group_id, posts, last_post)
  SELECT target, coalesce(sum(posts), 0) + change, greatest(max(last_post), coalesce(NEW.id, OLD.id)) FROM taken;
  RETURN NULL;
END $$;
CREATE TRIGGER group_post_counted AFTER INSERT ON posts FOR EACH ROW
  WHEN (new.parts IS NOT NULL) EXECUTE FUNCTION group_post_counted();
CREATE TRIGGER group_post_recounted AFTER UPDATE OF deleted_at, parts ON posts FOR EACH ROW
  WHEN (((old.parts -> 'group') IS NOT NULL AND old.deleted_at IS NULL
    AND is_open(old.visibility)) <> ((new.parts -> 'group') IS NOT NULL AND new.deleted_at IS NULL AND is_open(new.visibility)))
  EXECUTE FUNCTION group_post_counted();
CREATE TRIGGER group_post_uncounted AFTER DELETE ON posts FOR EACH ROW
  WHEN ((old.parts -> 'group') IS NOT NULL AND old.deleted_at IS NULL AND is_open(old.visibility))
  EXECUTE FUNCTION group_post_counted();

-- Records what people are notified of, in place of its earlier occurrence. What was withdrawn within a day returns silently.
CREATE FUNCTION record_group_event(of_group bigint, of_kind integer, person bigint, other bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM groups WHERE account = of_group) THEN RETURN; END IF;
  UPDATE group_events SET withdrawn = false
  WHERE group_id = of_group AND account = person AND kind = of_kind AND sender = other AND withdrawn
    AND created_at > now() - interval '1 day';
  IF FOUND THEN RETURN; END IF;
  DELETE FROM group_events WHERE group_id = of_group AND account = person AND kind = of_kind AND kind <> :notification.group.post_removal;
  INSERT INTO group_events (group_id, kind, account, sender) VALUES (of_group, of_kind, person, other);
END $$;

-- Ends an invitation or a request: as used if the person is a member now, and otherwise as withdrawn. A granted request becomes an approval.
CREATE FUNCTION end_group_event(of_group bigint, of_kind integer, person bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM follows WHERE follower = person AND followee = of_group AND active) THEN
    UPDATE group_events SET withdrawn = true WHERE group_id = of_group AND account = person AND kind = of_kind AND NOT withdrawn;
    RETURN;
  END IF;
  DELETE FROM group_events WHERE group_id = of_group AND account = person AND kind = of_kind;
  IF of_kind = :notification.group.request THEN PERFORM record_group_event(of_group, :notification.group.approval, person, of_group); END IF;
END $$;

-- Records a moderator's invitation and its end, in the group's datacenter. Joining by a link has no inviter.
CREATE FUNCTION group_invitation_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(coalesce(NEW.group_id, OLD.group_id)) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN PERFORM record_group_event(NEW.group_id, :notification.group.invitation, NEW.account, NEW.inviter);
  ELSE PERFORM end_group_event(OLD.group_id, :notification.group.invitation, OLD.account);
  END IF;
  RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER group_invitation_ended AFTER DELETE ON group_invitations DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  WHEN (old.inviter <> old.account) EXECUTE FUNCTION group_invitation_changed();
CREATE TRIGGER group_invited AFTER INSERT ON group_invitations FOR EACH ROW
  WHEN (new.inviter <> new.account) EXECUTE FUNCTION group_invitation_changed();

-- Records a request to join and its end, in the group's datacenter.
CREATE FUNCTION group_request_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  of_group bigint := coalesce(NEW.target, OLD.target);
BEGIN
  IF is_remote(of_group) OR NOT EXISTS (SELECT FROM groups WHERE account = of_group) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN PERFORM record_group_event(of_group, :notification.group.request, NEW.account, NEW.account);
  ELSIF NOT EXISTS (SELECT FROM follow_requests WHERE account = OLD.account AND target = of_group) THEN
    PERFORM end_group_event(of_group, :notification.group.request, OLD.account);
  END IF;
  RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER group_request_ended AFTER DELETE ON follow_requests DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  EXECUTE FUNCTION group_request_changed();
CREATE TRIGGER group_requested AFTER INSERT ON follow_requests FOR EACH ROW EXECUTE FUNCTION group_request_changed();

-- Tells the sweep of a deleted group.
CREATE FUNCTION group_ended() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO ended_groups SELECT account FROM groups WHERE account = OLD.id ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER group_deleted AFTER DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION group_ended();
CREATE TRIGGER group_gone AFTER UPDATE OF gone ON accounts FOR EACH ROW
  WHEN (new.gone AND NOT old.gone) EXECUTE FUNCTION group_ended();

-- The id of the marking that makes a post important, or null.
CREATE FUNCTION marking_of(post bigint) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT max(id) FROM important_posts WHERE post_id = post AND NOT ended);
END $$;

-- Ends the markings of posts that have lost their pins, in the group's datacenter.
CREATE FUNCTION group_unpinned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.account) THEN RETURN NULL; END IF;
  UPDATE important_posts SET ended = true WHERE group_id = NEW.account AND NOT ended AND post_id <> ALL (NEW.pins);
  RETURN NULL;
END $$;
CREATE TRIGGER group_unpinned AFTER UPDATE OF pins ON groups FOR EACH ROW
  WHEN (NOT new.pins @> old.pins) EXECUTE FUNCTION group_unpinned();

-- Forgets who has acknowledged a post that is no longer important.
CREATE FUNCTION marking_ended() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM acknowledgements WHERE marking = OLD.id;
  RETURN NULL;
END $$;
CREATE TRIGGER marking_deleted AFTER DELETE ON important_posts FOR EACH ROW EXECUTE FUNCTION marking_ended();
CREATE TRIGGER marking_ended AFTER UPDATE OF ended ON important_posts FOR EACH ROW
  WHEN (new.ended) EXECUTE FUNCTION marking_ended();
