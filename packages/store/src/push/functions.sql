-- Queues notifications for the subscriptions that want one of their kinds, at most 50 of a kind for each.
CREATE FUNCTION queue_push(person bigint, ids bigint[], pushed smallint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM push_subscriptions WHERE account = person) THEN RETURN; END IF;
  INSERT INTO push_messages (subscription, kind, notification, account)
  SELECT w.subscription, w.kind, w.id, person FROM (
    SELECT s.id AS subscription, k.kind, n.id, row_number() OVER (PARTITION BY s.id, k.kind ORDER BY n.id) AS place
    FROM notifications n JOIN push_subscriptions s ON s.account = n.account AND NOT s.alerts && pushed
    CROSS JOIN LATERAL (SELECT x AS kind FROM unnest(n.kind || n.merged) x WHERE x = ANY (s.alerts) LIMIT 1) k
    WHERE n.account = person AND n.id = ANY (ids)
      AND NOT EXISTS (
        SELECT FROM push_messages m WHERE m.subscription = s.id AND m.kind = ANY (n.merged) AND m.notification = n.id)
      AND CASE s.policy
        WHEN 'all' THEN true
        WHEN 'followed' THEN EXISTS (
          SELECT FROM follows f WHERE f.follower = n.account AND f.followee = n.from_account AND f.active)
        WHEN 'follower' THEN EXISTS (
          SELECT FROM follows f WHERE f.follower = n.from_account AND f.followee = n.account AND f.active)
      END
  ) w
  WHERE w.place + (SELECT count(*) FROM push_messages m WHERE m.subscription = w.subscription AND m.kind = w.kind)
    <= 50
  ON CONFLICT DO NOTHING;
END $$;

-- Queues the notifications of a new outbox row.
CREATE FUNCTION queue_push_messages() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_push(NEW.owner, ARRAY(SELECT jsonb_array_elements_text(NEW.payload->'ids')::bigint), '{}');
  RETURN NULL;
END $$;
CREATE TRIGGER queue_push_messages AFTER INSERT ON outbox FOR EACH ROW
  WHEN (new.kind = :outbox.Notify) EXECUTE FUNCTION queue_push_messages();

-- Queues the notifications of a batch of likes.
CREATE FUNCTION queue_push_of_many() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_push(person, array_agg(id), '{}') FROM (
    SELECT split_part(item, ' ', 1)::bigint, split_part(item, ' ', 3)::bigint
    FROM jsonb_array_elements_text(NEW.payload->'items') item
  ) n (person, id)
  WHERE EXISTS (SELECT FROM push_subscriptions s WHERE s.account = person OFFSET 0) GROUP BY person ORDER BY person;
  RETURN NULL;
END $$;
CREATE TRIGGER queue_push_of_many AFTER INSERT ON outbox FOR EACH ROW
  WHEN (new.kind = :outbox.NotifyMany) EXECUTE FUNCTION queue_push_of_many();

-- Ends the subscription of a revoked or deleted token.
CREATE FUNCTION end_push_subscription() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM push_subscriptions WHERE token_hash = OLD.token_hash;
  RETURN NULL;
END $$;
CREATE TRIGGER end_push_subscription AFTER UPDATE OF revoked_at ON oauth_tokens FOR EACH ROW
  WHEN (new.revoked_at IS NOT NULL) EXECUTE FUNCTION end_push_subscription();
CREATE TRIGGER token_deleted AFTER DELETE ON oauth_tokens FOR EACH ROW EXECUTE FUNCTION end_push_subscription();
