-- Whether a person of this datacenter takes notifications from another: no block, mute or suspension is in the way.
CREATE FUNCTION hears(receiver bigint, other bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN receiver <> other AND NOT is_remote(receiver) AND EXISTS (SELECT FROM authors WHERE account = other AND NOT disabled)
    AND NOT EXISTS (SELECT FROM blocks WHERE (account, target) IN ((receiver, other), (other, receiver)))
    AND NOT EXISTS (SELECT FROM mutes m WHERE m.account = receiver AND m.target = other AND m.notifications
      AND (m.expires_at IS NULL OR m.expires_at > now()));
END $$;

-- Applies the notification policy and safety mode, and returns the action to take.
CREATE FUNCTION notice_verdict(receiver bigint, other bigint, of_kind smallint, private boolean)
RETURNS smallint LANGUAGE plpgsql STABLE AS $$
DECLARE
  policy notification_policies;
  result smallint := :policy.accept;
  followed boolean;
BEGIN
  IF of_kind = :notification.poll AND receiver = other THEN RETURN :policy.accept; END IF;
  IF NOT hears(receiver, other) THEN RETURN :policy.drop; END IF;
  IF of_kind IN (:notification.update, :notification.status, :notification.poll) THEN RETURN :policy.accept; END IF;
  IF NOT EXISTS (SELECT FROM notification_policies WHERE account = receiver)
      AND NOT EXISTS (SELECT FROM safety_modes WHERE account = receiver AND ends_at > now()) THEN
    RETURN :policy.accept;
  END IF;
  SELECT * INTO policy FROM notification_policies WHERE account = receiver;
  IF EXISTS (SELECT FROM notification_requests WHERE account = receiver AND from_account = other AND accepted) THEN
    RETURN keeps_out(receiver, other)::int;
  END IF;
  followed := EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = other AND active);
  IF NOT followed THEN
    result := policy.not_following;
    IF private THEN result := greatest(result, policy.private_mentions); END IF;
    IF policy.new_accounts > result AND to_timestamp(((other >> 22) + 1735689600000) / 1000.0) > now() - interval '30 days' THEN
      result := policy.new_accounts;
    END IF;
  END IF;
  IF policy.not_followers > result AND of_kind <> :notification.follow AND
    NOT EXISTS (SELECT FROM follows WHERE follower = other AND followee = receiver AND active) THEN
    result := policy.not_followers;
  END IF;
  RETURN greatest(result, keeps_out(receiver, other)::int);
END $$;

-- The same for a sender whom the staff has limited.
CREATE FUNCTION limited_verdict(receiver bigint, other bigint) RETURNS smallint LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = other AND active)
      OR EXISTS (SELECT FROM notification_requests WHERE account = receiver AND from_account = other AND accepted) THEN
    RETURN :policy.accept;
  END IF;
  RETURN coalesce((SELECT limited_accounts FROM notification_policies WHERE account = receiver), :policy.filter);
END $$;

-- Notifies people of something that is no post, with the outbox rows. Its id is stored negated.
CREATE FUNCTION notify_about(people bigint[], of_kind integer, subject bigint, sender bigint, of_group text)
RETURNS void LANGUAGE sql AS $$
     WITH made AS (
       INSERT INTO notifications (account, kind, object, from_account, group_key)
       SELECT id, of_kind, -subject, sender, of_group FROM accounts WHERE id = ANY (people) AND NOT remote ORDER BY id
       ON CONFLICT DO NOTHING RETURNING id, account
     )
     INSERT INTO outbox (owner, kind, payload, claimed_until)
     SELECT a.id, :outbox.Notify, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(made.id::text)), clock_timestamp()
     FROM made JOIN accounts a ON a.id = made.account $$;

-- Whether a notification for or from the staff is still shown: its reader has the role, and its subject exists.
CREATE FUNCTION shows_staff_notification(receiver bigint, of_kind smallint, subject bigint, sender bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN of_kind = :notification.moderation_warning OR (of_kind IN (:notification.admin.report, :notification.admin.sign_up)
    AND EXISTS (SELECT FROM accounts WHERE id = receiver AND (admin OR role IS NOT NULL))
    AND (has_second_factor(receiver) OR NOT needs_second_factor(receiver))
    AND EXISTS (SELECT FROM accounts WHERE id = sender AND NOT gone AND username <> '')
    AND (of_kind <> :notification.admin.report OR EXISTS (SELECT FROM reports r JOIN accounts a ON a.id = r.target WHERE r.id = subject)));
END $$;

-- Keeps one notification for a post that mentions or quotes a subscriber, and one for an edit. A merged notification leaves
-- its group of replies, since a page looks for other kinds only outside groups.
CREATE FUNCTION merge_notification() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  kinds smallint[] := ARRAY[:notification.mention, :notification.quote, :notification.status]::smallint[];
  post bigint := NEW.object;
  known notifications;
  best smallint;
BEGIN
  IF NEW.kind = ANY (kinds) THEN
    SELECT n.* INTO known FROM unnest(kinds) k, LATERAL (
      SELECT * FROM notifications WHERE account = NEW.account AND kind = k AND object = post
        AND from_account BETWEEN NEW.from_account AND NEW.from_account ORDER BY from_account LIMIT 1) n
    WHERE NOT withdrawn
    ORDER BY kind <> NEW.kind LIMIT 1;
  ELSE
    IF NEW.kind = :notification.quoted_update THEN SELECT quoted INTO post FROM quotes WHERE post_id = NEW.object; END IF;
    SELECT n.* INTO known FROM unnest(ARRAY[:notification.mention, :notification.update]) k, LATERAL (
      SELECT * FROM notifications WHERE account = NEW.account AND kind = k AND object = post
        AND from_account BETWEEN NEW.from_account AND NEW.from_account ORDER BY from_account LIMIT 1) n
    WHERE NOT filtered AND (arrived = pg_current_xact_id()
        OR created_at >= (SELECT f.created_at FROM notification_fanouts f WHERE f.post_id = post AND f.kind = NEW.kind))
    LIMIT 1;
  END IF;
  IF known.id IS NULL OR known.kind = NEW.kind THEN RETURN NEW; END IF;
  IF (NEW.filtered AND NOT known.filtered) OR NEW.kind = ANY (known.merged) THEN RETURN NULL; END IF;
  IF known.filtered AND NOT NEW.filtered THEN
    DELETE FROM notifications WHERE account = NEW.account AND id = known.id;
    DELETE FROM notification_requests r
    WHERE r.account = NEW.account AND r.from_account = NEW.from_account AND NOT r.accepted AND NOT EXISTS (
      SELECT FROM notifications n WHERE n.account = r.account AND n.from_account = r.from_account AND n.filtered);
    NEW.merged := known.kind || known.merged;
    NEW.group_key := NULL;
    RETURN NEW;
  END IF;
  best := CASE WHEN array_position(kinds, NEW.kind) < array_position(kinds, known.kind) THEN NEW.kind ELSE known.kind END;
  DELETE FROM notifications
  WHERE account = NEW.account AND kind = best AND object = post AND from_account = NEW.from_account AND withdrawn;
  UPDATE notifications SET kind = best, merged = array_remove(ARRAY[known.kind, NEW.kind] || known.merged, best), group_key = NULL
  WHERE account = NEW.account AND id = known.id;
  IF NOT NEW.filtered THEN PERFORM queue_push(NEW.account, ARRAY[known.id], known.kind || known.merged); END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER merge_notification BEFORE INSERT ON notifications FOR EACH ROW
  WHEN (new.kind = ANY (ARRAY[:notification.mention, :notification.update, :notification.status, :notification.quote, :notification.quoted_update]))
    EXECUTE FUNCTION merge_notification();

-- If a mention or a quote is taken back, its notification stays as the next kind that it stands for.
CREATE FUNCTION keep_merged_notification() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF OLD.kind = :notification.mention AND :notification.quote = ANY (OLD.merged)
      AND NOT EXISTS (SELECT FROM quotes WHERE post_id = OLD.object AND revoked) THEN
    OLD.kind := :notification.quote;
  ELSIF :notification.status = ANY (OLD.merged) THEN
    OLD.kind := :notification.status;
  ELSE
    RETURN NEW;
  END IF;
  OLD.merged := array_remove(OLD.merged, OLD.kind);
  RETURN OLD;
END $$;
CREATE TRIGGER keep_merged_notification BEFORE UPDATE OF withdrawn ON notifications FOR EACH ROW
  WHEN (new.withdrawn AND NOT old.withdrawn AND old.merged IS NOT NULL) EXECUTE FUNCTION keep_merged_notification();

-- Notifies this datacenter's people of an event. Only invitations pass the policy: moderators must hear of strangers who
-- ask to join. A sender whose account has not arrived yet is judged when the notification is read.
CREATE FUNCTION notify_of_group_event() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY[NEW.account];
  verdict smallint := :policy.accept;
BEGIN
  IF NEW.kind = :notification.group.request THEN people := ARRAY(SELECT account FROM group_roles WHERE group_id = NEW.group_id); END IF;
  people := ARRAY(
    SELECT p FROM unnest(people) p WHERE NOT is_remote(p) AND NOT silences_group(p, NEW.group_id) AND (
      NEW.sender = NEW.group_id OR hears(p, NEW.sender) OR NOT EXISTS (SELECT FROM authors WHERE account = NEW.sender)));
  IF people = '{}' THEN RETURN NULL; END IF;
  IF NEW.kind = :notification.group.invitation AND hears(NEW.account, NEW.sender) THEN
    verdict := greatest(notice_verdict(NEW.account, NEW.sender, NEW.kind, false),
      (SELECT limited_verdict(NEW.account, NEW.sender) FROM restrictions WHERE account = NEW.sender AND limited));
    IF verdict = :policy.accept THEN verdict := newcomer_verdict(NEW.account, NEW.sender, -NEW.id); END IF;
  END IF;
  IF verdict = :policy.accept THEN
    PERFORM notify_about(people, NEW.kind, NEW.id, NEW.sender, CASE WHEN NEW.kind = :notification.group.request THEN
      concat_ws('-', 'group.request', NEW.group_id, floor(extract(epoch FROM now()) / 43200)) END);
  ELSIF verdict = :policy.filter THEN
    WITH held AS (
      INSERT INTO notifications (account, kind, object, from_account, filtered)
      VALUES (NEW.account, NEW.kind, -NEW.id, NEW.sender, true) ON CONFLICT DO NOTHING RETURNING account, from_account
    )
    INSERT INTO notification_requests (account, from_account) SELECT * FROM held
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER notify_of_group_event AFTER INSERT OR UPDATE ON group_events FOR EACH ROW
  WHEN (NOT new.withdrawn AND (new.kind >= :notification.group.invitation AND new.kind <= :notification.group.post_removal
      OR new.kind = :notification.group.owner OR new.kind = :notification.group.moderator)
    AND new.created_at > (now() - '7 days'::interval))
  EXECUTE FUNCTION notify_of_group_event();

-- Whether a notification about a group or a decided report is still shown. Only those who can decide a request see it.
CREATE FUNCTION shows_own_notification(receiver bigint, of_kind smallint, subject bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF of_kind = :notification.report.decision THEN
    RETURN EXISTS (SELECT FROM reports WHERE id = subject AND resolved_at IS NOT NULL)
      OR EXISTS (SELECT FROM group_reports WHERE report = subject AND resolved);
  END IF;
  RETURN of_kind < :notification.report.decision AND EXISTS (
    SELECT FROM group_events e JOIN authors g ON g.account = e.group_id AND NOT g.disabled
    WHERE e.id = subject AND NOT e.withdrawn AND NOT silences_group(receiver, e.group_id)
      AND (e.sender = e.group_id OR hears(receiver, e.sender))
      AND (e.kind <> :notification.group.request OR EXISTS (SELECT FROM group_roles r WHERE r.group_id = e.group_id AND r.account = receiver)
        AND EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = e.group_id AND active)));
END $$;

-- Whether a notification of a role in a group is still shown: its reader has that role. This is no part of
-- shows_own_notification, since fronts of 0.11 call that function too, and do not know these kinds.
CREATE FUNCTION shows_group_role(receiver bigint, subject bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM group_events e JOIN authors g ON g.account = e.group_id AND NOT g.disabled
    JOIN group_roles r ON r.group_id = e.group_id AND r.account = receiver
    WHERE e.id = subject AND (r.role = 'owner') = (e.kind = :notification.group.owner) AND NOT silences_group(receiver, e.group_id));
END $$;

-- Notifies this datacenter's members of an important post. A notification that somebody has of it already comes again
-- as a new one, and keeps its kind. An author whose account has not arrived yet is judged when it is read.
CREATE FUNCTION notify_of_marking(m important_posts) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY(
    SELECT follower FROM follows
    WHERE followee = m.group_id AND active AND follower <> m.marked_by AND NOT is_remote(follower)
      AND NOT silences_group(follower, m.group_id)
      AND (hears(follower, m.author) OR NOT EXISTS (SELECT FROM authors WHERE account = m.author)));
BEGIN
  WITH renewed AS (
    UPDATE notifications n SET id = DEFAULT, created_at = now(), arrived = pg_current_xact_id(), dismissed = false, group_key = NULL,
      merged = CASE WHEN n.kind = :notification.status OR :notification.status = ANY (n.merged)
        THEN n.merged ELSE n.merged || :notification.status::smallint END
    WHERE n.account = ANY (people) AND n.kind IN (:notification.mention, :notification.status, :notification.quote)
      AND n.object = m.post_id AND n.from_account = m.author
      AND NOT n.withdrawn AND NOT n.filtered
    RETURNING n.id, n.account
  ), made AS (
    INSERT INTO notifications (account, kind, object, from_account)
    SELECT person, :notification.status, m.post_id, m.author FROM unnest(people) person
    WHERE person NOT IN (SELECT account FROM renewed) ORDER BY person
    ON CONFLICT DO NOTHING RETURNING id, account
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT a.id, :outbox.Notify, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(n.id::text)), clock_timestamp()
  FROM (TABLE renewed UNION ALL TABLE made) n JOIN accounts a ON a.id = n.account;
END $$;

-- Notifies of a new marking. If its post and its group are remote, a runner does so once it has the post (RemoteMarkings.ts).
CREATE FUNCTION notify_of_important_post() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.group_id) AND is_remote(NEW.post_id) THEN
    INSERT INTO waiting_markings VALUES (NEW.id) ON CONFLICT DO NOTHING;
  ELSE
    PERFORM notify_of_marking(NEW);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER notify_of_important_post AFTER INSERT ON important_posts FOR EACH ROW
  WHEN (NOT new.ended AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION notify_of_important_post();

-- Notifies the subscribers, reposters or quoters of a post, by the kind, or queues a fan-out if the transaction has no room
-- for them all. Another edit starts its fan-out again. Returns whether it wrote outbox rows.
CREATE FUNCTION notify_audience(of_kind integer, post bigint, sender bigint, of_group bigint) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  work notification_fanouts := (post, of_kind, sender, of_group, 9223372036854775807, now(), 0);
  room integer := coalesce(nullif(current_setting('rookery.audience_room', true), '')::int, 200);
  part record := audience_slice(work, room + 1);
  must_wait boolean := cardinality(part.places) > room;
BEGIN
  IF part.places IS NULL THEN RETURN false; END IF;
  IF of_kind <> :notification.status AND NOT must_wait THEN
    must_wait := EXISTS (SELECT FROM notification_fanouts WHERE post_id = post AND kind IN (:notification.update, of_kind));
  END IF;
  IF must_wait THEN
    INSERT INTO notification_fanouts VALUES (post, of_kind, sender, of_group, part.places[1])
    ON CONFLICT (post_id, kind) DO UPDATE SET next_place = excluded.next_place, created_at = now();
    RETURN false;
  END IF;
  PERFORM set_config('rookery.audience_room', (room - cardinality(part.places))::text, true);
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, :outbox.Notify, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(n.id::text)), clock_timestamp()
  FROM notify_slice(work, part.people, part.objects) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
  RETURN FOUND;
END $$;

-- A person's notifications of these kinds, from anybody if the sender is null. It may not sort, so only notifications_once
-- will do. That index has the sender last, so other senders' entries are passed, but without reading their rows.
CREATE FUNCTION notifications_of_kinds(receiver bigint, kinds smallint[], sender bigint, most integer)
RETURNS SETOF notifications LANGUAGE plpgsql STABLE SET enable_sort TO 'off' SET jit TO 'off' AS $$
BEGIN
  RETURN QUERY SELECT * FROM notifications WHERE account = receiver AND kind = ANY (kinds)
    AND from_account BETWEEN coalesce(sender, 0) AND coalesce(sender, 9223372036854775807)
  ORDER BY kind, object, from_account LIMIT most;
END $$;

-- The next people of a fan-out, by descending place, and what each is notified of. A quoter who may not see the post is null.
CREATE FUNCTION audience_slice(work notification_fanouts, size integer, OUT places bigint[], OUT people bigint[], OUT objects bigint[])
RETURNS record LANGUAGE plpgsql STABLE SET enable_sort TO 'off' SET jit TO 'off' AS $$
BEGIN
  IF work.kind = :notification.status THEN
    SELECT array_agg(follower_no), array_agg(follower), array_agg(work.post_id) INTO places, people, objects FROM (
      SELECT follower_no, follower FROM follows
      WHERE followee = coalesce(work.group_id, work.author) AND active AND notify AND follower_no <= work.next_place
      ORDER BY follower_no DESC LIMIT size) f;
  ELSIF work.kind = :notification.update THEN
    SELECT array_agg(wrapper), array_agg(account), array_agg(work.post_id) INTO places, people, objects FROM (
      SELECT wrapper, account FROM reposts WHERE post_id = work.post_id AND wrapper <= work.next_place
      ORDER BY wrapper DESC LIMIT size) r;
  ELSE
    SELECT array_agg(q.post_id), array_agg((
      SELECT p.author FROM posts p
      WHERE p.id = q.post_id AND p.deleted_at IS NULL AND NOT is_remote(q.post_id) AND (is_open(o.visibility)
        OR EXISTS (SELECT FROM post_mentions m WHERE m.account = p.author AND m.post_id = o.id OFFSET 0)
        OR EXISTS (SELECT FROM follows f WHERE f.follower = p.author AND f.active AND f.followee = CASE
          WHEN is_in_private_group(o.visibility, o.parts) THEN (o.parts ->> 'group')::bigint
          WHEN is_followers_only(o.visibility) THEN o.author END OFFSET 0))
    )) INTO places, people
    FROM post_by_id(work.post_id) o CROSS JOIN LATERAL (
      SELECT post_id FROM quotes WHERE quoted = ANY (ARRAY[o.id]) AND NOT revoked AND post_id <= work.next_place
      ORDER BY quoted DESC, post_id DESC LIMIT size) q;
    objects := places;
  END IF;
END $$;

-- Writes the notifications of one slice, and returns the new ones. No policy applies, since people have asked for these.
-- Safety mode applies to edits, which a stranger can repeat at will.
CREATE FUNCTION notify_slice(work notification_fanouts, people bigint[], objects bigint[])
RETURNS SETOF notifications LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY INSERT INTO notifications AS n (account, kind, object, from_account)
  SELECT c.account, work.kind, c.object, work.author FROM unnest(people, objects) AS c (account, object)
  WHERE hears(c.account, work.author) AND silences_group(c.account, work.group_id) IS NOT TRUE
    AND (work.kind = :notification.status OR NOT keeps_out(c.account, work.author))
  ORDER BY c.account, c.object
  ON CONFLICT (account, kind, object, from_account) DO UPDATE
    SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false WHERE n.kind <> :notification.status
  RETURNING n.*;
END $$;

-- Gives fan-outs their turns until "room" people are done, and returns the new notifications. That of a deleted post ends.
-- Quoters wait for reposters, so that somebody who is both gets one notification.
CREATE FUNCTION continue_notification_fanouts(room integer) RETURNS SETOF notifications LANGUAGE plpgsql AS $$
DECLARE
  work notification_fanouts;
  part record;
BEGIN
  WHILE room > 0 LOOP
    SELECT * INTO work FROM notification_fanouts f WHERE kind <> :notification.quoted_update
      OR NOT EXISTS (SELECT FROM notification_fanouts WHERE post_id = f.post_id AND kind = :notification.update OFFSET 0)
    ORDER BY turn LIMIT 1 FOR UPDATE SKIP LOCKED;
    EXIT WHEN NOT FOUND;
    SELECT s.* INTO part FROM post_by_id(work.post_id) p, audience_slice(work, room + 1) s WHERE p.deleted_at IS NULL;
    RETURN QUERY SELECT * FROM notify_slice(work, part.people[:room], part.objects[:room]);
    IF cardinality(part.places) > room THEN
      UPDATE notification_fanouts SET next_place = part.places[room + 1], turn = DEFAULT
      WHERE post_id = work.post_id AND kind = work.kind;
    ELSE
      DELETE FROM notification_fanouts WHERE post_id = work.post_id AND kind = work.kind;
    END IF;
    room := room - coalesce(cardinality(part.places), 1);
  END LOOP;
END $$;

-- Whether a person's safety mode applies to the other. The datacenters of both have the rows that it reads.
CREATE FUNCTION keeps_out(person bigint, other bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM safety_modes WHERE account = person AND ends_at > now()) THEN RETURN false; END IF;
  RETURN person <> other AND NOT EXISTS (SELECT FROM account_roles WHERE account = other)
    AND NOT EXISTS (SELECT FROM follows WHERE follower = person AND followee = other AND active);
END $$;

-- Counts a mention against the daily allowances of newcomers (docs/community/strangers.md). It is volatile, so that it sees
-- what its own statement has counted: one batch can have hundreds of mentions. A repeated call gives the same result.
-- In its record, "counted" means that the mention has used the sender's allowance, and "in_crowd" that the crowd's applied.
CREATE FUNCTION newcomer_verdict(receiver bigint, other bigint, post bigint, private boolean DEFAULT false)
RETURNS smallint LANGUAGE plpgsql AS $$
DECLARE
  is_to_staff boolean;
  is_exempt boolean := false;
  is_counted boolean := false;
  is_in_crowd boolean := false;
  is_held boolean;
BEGIN
  IF NOT spam_protection() OR NOT is_newcomer(other) THEN RETURN :policy.accept; END IF;
  IF knows_newcomer(receiver, other) THEN RETURN :policy.accept; END IF;
  SELECT held INTO is_held FROM newcomer_mentions WHERE sender = other AND recipient = receiver AND post_id = post;
  IF FOUND THEN RETURN is_held::int; END IF;

  is_to_staff := EXISTS (SELECT FROM account_roles WHERE account = receiver);
  IF is_to_staff AND private
      AND NOT EXISTS (SELECT FROM newcomer_mentions WHERE sender = other AND recipient = receiver AND is_message) THEN
    is_exempt := (other >= surge_first_id()) IS NOT TRUE;
  END IF;
  IF NOT is_exempt AND (is_to_staff OR is_newcomer(receiver)) THEN
    is_in_crowd := joined_in_crowd(other);
    is_exempt := NOT is_in_crowd;
  END IF;
  IF NOT is_exempt THEN
    SELECT count(*) FILTER (WHERE recipient = receiver) < 5
      AND count(DISTINCT recipient) FILTER (WHERE recipient <> receiver) < 5
    INTO is_counted FROM newcomer_mentions m WHERE sender = other AND counted AND created_at > now() - interval '24 hours'
      AND NOT EXISTS (SELECT FROM accounts WHERE id = m.recipient AND disabled_at IS NOT NULL OFFSET 0);
  END IF;
  IF is_counted THEN
    is_in_crowd := is_in_crowd OR joined_in_crowd(other);
    is_held := is_in_crowd AND crowd_allowance(receiver) = 0;
  ELSE
    is_held := NOT is_exempt;
  END IF;
  INSERT INTO newcomer_mentions (sender, recipient, post_id, held, in_crowd, counted, is_message)
  VALUES (other, receiver, post, is_held, is_in_crowd, is_counted, private IS TRUE) ON CONFLICT DO NOTHING;
  RETURN is_held::int;
END $$;

-- Whether the writer has sent the reader a message in this thread.
CREATE FUNCTION has_messaged(writer bigint, reader bigint, thread bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN thread IS NOT NULL AND EXISTS (
    SELECT FROM (
      SELECT visibility, mentions FROM post_by_id(thread) WHERE author = writer AND deleted_at IS NULL
      UNION ALL
      (SELECT visibility, mentions FROM posts WHERE conversation = ANY (ARRAY[thread]) AND author = writer AND deleted_at IS NULL
       ORDER BY conversation DESC, author DESC, id DESC LIMIT 100)
    ) own WHERE is_message_or_in_private_group(visibility)
      AND mentions @> jsonb_build_array(jsonb_build_object('id', reader::text)));
END $$;

-- The verdict about a mention, a quote or a message. A message enters its conversation only if accepted, and keeps the verdict
-- of its notification when replication applies it again.
CREATE FUNCTION mention_verdict(receiver bigint, other bigint, post bigint, thread bigint, private boolean)
RETURNS smallint LANGUAGE plpgsql AS $$
DECLARE
  result smallint := notice_verdict(receiver, other, :notification.mention::smallint, private);
  was_held boolean;
BEGIN
  IF result = :policy.drop AND NOT (private AND hears(receiver, other)) THEN RETURN :policy.drop; END IF;
  IF EXISTS (SELECT FROM restrictions WHERE account = other AND limited) THEN
    result := greatest(result, limited_verdict(receiver, other));
  END IF;
  IF private THEN
    SELECT filtered INTO was_held FROM notifications WHERE account = receiver AND kind = :notification.mention AND object = post
      AND from_account BETWEEN other AND other ORDER BY from_account LIMIT 1;
    IF FOUND THEN RETURN was_held::int; END IF;
  END IF;
  IF result = :policy.accept THEN result := newcomer_verdict(receiver, other, post, private); END IF;
  IF result = :policy.accept OR NOT private THEN RETURN result; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = other) AND NOT EXISTS (SELECT FROM groups WHERE account = receiver)
      OR has_messaged(receiver, other, thread) THEN
    RETURN keeps_out(receiver, other)::int;
  END IF;
  RETURN result;
END $$;

-- Whether a person follows a newcomer, has accepted them, or has recently mentioned or answered them. Only
-- posts with a higher id than the newcomer's can answer them.
CREATE FUNCTION knows_newcomer(receiver bigint, other bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = other AND active)
    OR EXISTS (SELECT FROM notification_requests WHERE account = receiver AND from_account = other AND accepted)
    OR EXISTS (
      SELECT FROM (
        SELECT post_id FROM post_mentions WHERE account = ANY (ARRAY[other]) ORDER BY account DESC, post_id DESC LIMIT 20
      ) m, post_by_id(m.post_id) p WHERE p.author = receiver AND p.deleted_at IS NULL)
    OR EXISTS (
      SELECT FROM (
        SELECT reply_to_author, visibility, parts FROM posts WHERE author = receiver AND deleted_at IS NULL AND id > other
        ORDER BY id DESC LIMIT 100
      ) p WHERE reply_to_author = other AND (NOT is_message_or_in_private_group(visibility) OR parts ? 'commentOn'));
END $$;

-- How many more posts of a crowd of newcomers may notify a person now. Posts from before the crowd use up the allowance too,
-- except in the review of a surge, which decides about those very posts.
CREATE FUNCTION crowd_allowance(receiver bigint, in_review boolean DEFAULT false) RETURNS integer LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN 5 - count(*) FROM (
    SELECT FROM newcomer_mentions WHERE recipient = receiver AND NOT held AND created_at > now() - interval '24 hours'
      AND (in_crowd OR counted AND NOT in_review) AND is_active_newcomer(sender) LIMIT 5) shown;
END $$;
