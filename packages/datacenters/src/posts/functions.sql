-- Returns the datacenters that get a post: all (-1), or those of the people whom a direct post mentions.
CREATE FUNCTION gossip_destinations(visibility smallint, mentions jsonb) RETURNS SETOF smallint LANGUAGE sql STABLE AS $$
  SELECT -1::smallint WHERE is_open_to_followers(visibility)
  UNION ALL
  SELECT DISTINCT home_of((m->>'id')::bigint) FROM jsonb_array_elements(mentions) m
  WHERE is_message_or_in_private_group(visibility) AND is_remote((m->>'id')::bigint) AND home_of((m->>'id')::bigint) IS NOT NULL
$$;

-- Returns the announcement of a post.
CREATE FUNCTION gossip_post(id bigint, author bigint, version integer, visibility smallint, sensitive boolean, reply_to bigint,
  reply_to_author bigint, repost_of bigint, conversation bigint, edited_at timestamptz, mentions jsonb, tags jsonb, pictures boolean)
RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', id::text, 'author', author::text, 'version', version, 'visibility', visibility,
    'sensitive', sensitive, 'replyTo', reply_to::text, 'replyToAuthor', reply_to_author::text, 'repostOf', repost_of::text,
    'conversation', conversation::text, 'editedAt', coalesce(millis_of(edited_at), 0),
    'mentions', coalesce(jsonb_path_query_array(mentions, '$[*].id'), '[]'), 'tags', coalesce(tags, '[]'), 'pictures', pictures)
    || CASE WHEN repost_of IS NULL THEN gossip_references(id, version, visibility) ELSE '{}' END
$$;

-- Returns a deletion as it is sent.
CREATE FUNCTION gossip_tombstone(id bigint, author bigint, deleted_at timestamptz) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', id::text, 'author', author::text, 'deletedAt', millis_of(deleted_at))
$$;

-- Announces new posts.
CREATE FUNCTION gossip_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, :gossip.Post, n.id, gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, (SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = n.id AND is_open_to_followers(t.visibility)), n.media IS NOT NULL)
    || gossip_group(n.parts)
  FROM new_rows n CROSS JOIN LATERAL gossip_recipients(n.visibility, n.mentions, n.parts) d
  WHERE NOT is_remote(n.author) ORDER BY n.id;
  RETURN NULL;
END $$;

-- Announces edits and deletions.
CREATE FUNCTION gossip_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, :gossip.Post, n.id, gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, (SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = n.id AND is_open_to_followers(t.visibility)), n.media IS NOT NULL)
    || gossip_group(n.parts)
  FROM new_rows n JOIN old_rows o ON o.id = n.id
  CROSS JOIN LATERAL (
    SELECT gossip_recipients(n.visibility, n.mentions, n.parts) UNION SELECT gossip_destinations(o.visibility, o.mentions)
  ) x (d)
  WHERE n.version <> o.version AND n.deleted_at IS NULL AND NOT is_remote(n.author)
  UNION ALL
  SELECT -1, :gossip.Tombstone, n.id, gossip_tombstone(n.id, n.author, n.deleted_at) FROM new_rows n JOIN old_rows o ON o.id = n.id
  WHERE n.deleted_at IS NOT NULL AND o.deleted_at IS NULL AND NOT is_remote(n.author);
  RETURN NULL;
END $$;

-- Returns a like as it is sent.
CREATE FUNCTION gossip_like(r remote_likes) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_strip_nulls(jsonb_build_object('account', (r).account::text, 'post', (r).post_id::text, 'version', (r).version,
    'active', (r).active, 'emoji', (r).emoji))
$$;

-- Sends likes of remote posts, given or taken back, to the posts' owners.
CREATE FUNCTION gossip_liked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH changed AS (
    INSERT INTO remote_likes AS r (account, post_id, version, active, emoji)
    SELECT account, post_id, nextval('gossip_versions'), TG_OP = 'INSERT', CASE WHEN TG_OP = 'INSERT' THEN emoji END FROM rows
    WHERE is_remote(post_id) AND NOT is_remote(account) ORDER BY account, post_id
    ON CONFLICT (account, post_id) DO UPDATE SET version = excluded.version, active = excluded.active, emoji = excluded.emoji RETURNING r
  )
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT home_of((r).post_id), :gossip.Like, (r).account, gossip_like(r) FROM changed WHERE home_of((r).post_id) IS NOT NULL;
  RETURN NULL;
END $$;

-- Returns a datacenter's share of a post's counters as it is sent.
CREATE FUNCTION gossip_counts(r post_counts_elsewhere) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_strip_nulls(jsonb_build_object('post', (r).post_id::text, 'version', (r).version, 'likes', (r).likes,
    'reposts', (r).reposts, 'replies', (r).replies, 'reactions', (r).reactions))
$$;

-- Marks new counters of posts, to be sent later.
CREATE FUNCTION gossip_counts_made() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_marks (kind, key) SELECT :gossipMark.post, n.post_id FROM new_rows n
  WHERE (n.likes, n.reposts, n.replies) <> (0, 0, 0) AND (
    (SELECT gossip_sends_counts()) OR is_remote(n.post_id) AND ((n.reposts, n.replies) <> (0, 0) OR EXISTS (
      SELECT FROM post_counts_elsewhere e WHERE e.post_id = n.post_id AND e.datacenter = (SELECT own_datacenter()) OFFSET 0)))
  ORDER BY 2 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

-- Marks changed counters of posts, to be sent later.
CREATE FUNCTION gossip_counts_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_marks (kind, key) SELECT :gossipMark.post, n.post_id FROM new_rows n JOIN old_rows o ON o.post_id = n.post_id
  WHERE (n.likes, n.reposts, n.replies, n.reactions) IS DISTINCT FROM (o.likes, o.reposts, o.replies, o.reactions) AND (
    (SELECT gossip_sends_counts()) OR is_remote(n.post_id) AND ((n.reposts, n.replies) <> (o.reposts, o.replies) OR EXISTS (
      SELECT FROM post_counts_elsewhere e WHERE e.post_id = n.post_id AND e.datacenter = (SELECT own_datacenter()) OFFSET 0)))
  ORDER BY 2 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

-- Returns a poll as it is sent.
CREATE FUNCTION gossip_poll(q polls) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', (q).post_id::text, 'author', (q).author::text, 'version', (q).version, 'options', (q).options,
    'multiple', (q).multiple, 'hideTotals', (q).hide_totals, 'expiresAt', millis_of((q).expires_at), 'ballot', (q).ballot,
    'votes', (q).votes, 'voters', (q).voters)
$$;

-- Gives a poll a new version when more than its votes changes.
CREATE FUNCTION gossip_poll_version() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' OR (NEW.ballot, NEW.options, NEW.multiple, NEW.hide_totals, NEW.expires_at) IS DISTINCT FROM
    (OLD.ballot, OLD.options, OLD.multiple, OLD.hide_totals, OLD.expires_at) THEN
    NEW.version := nextval('gossip_versions');
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER gossip_poll_version BEFORE INSERT OR UPDATE ON polls FOR EACH ROW
  WHEN (current_setting('rookery.quiet', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION gossip_poll_version();

-- Sends a new or changed poll. Changed votes are only marked, to be sent later.
CREATE FUNCTION gossip_polled() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.post_id) OR NOT EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' OR NEW.version <> OLD.version THEN
    INSERT INTO gossip_outbox (destination, kind, key, payload)
    SELECT d, :gossip.Poll, NEW.post_id, gossip_poll(NEW)
    FROM posts p CROSS JOIN LATERAL gossip_recipients(p.visibility, p.mentions, p.parts) d WHERE p.id = NEW.post_id;
  ELSIF (NEW.votes, NEW.voters) <> (OLD.votes, OLD.voters) THEN
    INSERT INTO gossip_marks (kind, key) VALUES (:gossipMark.poll, NEW.post_id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER gossip_polled AFTER INSERT OR UPDATE ON polls FOR EACH ROW
  WHEN (current_setting('rookery.quiet', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION gossip_polled();

-- Returns what a post quotes and links to, as it is sent.
CREATE FUNCTION gossip_references(post bigint, version integer, visibility smallint) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN coalesce((SELECT jsonb_build_object('quoted', quoted::text) FROM quotes WHERE post_id = post), '{}') || coalesce(
    (SELECT jsonb_build_object('link', jsonb_build_object('id', link::text, 'host', host)) FROM post_links WHERE post_id = post),
    CASE WHEN version > 1 AND is_public(visibility) THEN '{"link": null}' ELSE '{}' END::jsonb) || coalesce(
    (SELECT '{"imported": true}'::jsonb FROM posts WHERE id = post AND parts -> 'createdAt' IS NOT NULL), '{}');
END $$;

-- Returns the parts that decide a post's audience, as they are sent.
CREATE FUNCTION gossip_group(parts jsonb) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
DECLARE
  root bigint := parts ->> 'commentOn';
  root_author text;
BEGIN
  IF parts IS NULL THEN RETURN '{}'; END IF;
  IF root IS NOT NULL THEN SELECT author INTO root_author FROM post_by_id(root); END IF;
  RETURN jsonb_strip_nulls(jsonb_build_object('group', parts -> 'group', 'commentOn', parts -> 'commentOn', 'onlyMe', parts -> 'onlyMe',
    'rootAuthor', root_author,
    'groupMentions', CASE WHEN has_audience_mark(parts) THEN jsonb_path_query_array(parts, '$.groupMentions[*].id') END,
    'narrowed', CASE WHEN parts -> 'narrowed' IS NOT NULL THEN coalesce(parts #> '{narrowed,quietVersion}', '0') END));
END $$;

-- Returns the datacenters that get a post. Those of a private group, comments and "only me" go to all others.
CREATE FUNCTION gossip_recipients(visibility smallint, mentions jsonb, parts jsonb)
RETURNS SETOF smallint LANGUAGE sql STABLE AS $$
  SELECT gossip_destinations FROM gossip_destinations(visibility, mentions)
  UNION ALL
  SELECT number FROM gossip_datacenters WHERE is_message_or_in_private_group(visibility) AND has_audience_mark(parts) AND NOT own
$$;
