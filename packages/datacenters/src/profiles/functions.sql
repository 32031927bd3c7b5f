-- Returns a profile as it is sent.
CREATE FUNCTION gossip_account(a accounts) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', (a).id::text, 'version', (a).gossip_version, 'username', (a).username,
    'displayName', (a).display_name, 'note', (a).note, 'locked', (a).locked, 'bot', (a).bot, 'discoverable', (a).discoverable,
    'fields', (a).fields, 'avatar', (a).avatar, 'header', (a).header, 'suspended', (a).disabled_at IS NOT NULL, 'gone', false)
    || jsonb_strip_nulls(jsonb_build_object('custom', (a).custom))
    || CASE WHEN (a).indexable AND NOT (a).hide_collections AND (a).show_media AND (a).show_media_replies AND (a).show_featured
      AND (a).avatar_description = '' AND (a).header_description = '' THEN '{}' ELSE jsonb_build_object('settings', jsonb_build_object(
      'indexable', (a).indexable, 'hideCollections', (a).hide_collections, 'showMedia', (a).show_media,
      'showMediaReplies', (a).show_media_replies, 'showFeatured', (a).show_featured,
      'avatarDescription', (a).avatar_description, 'headerDescription', (a).header_description)) END
$$;

-- Returns a deleted account as it is sent.
CREATE FUNCTION gossip_gone(id bigint, version bigint) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', id::text, 'version', version, 'username', '', 'displayName', '', 'note', '',
    'locked', false, 'bot', false, 'discoverable', false, 'fields', '[]'::jsonb, 'avatar', NULL, 'header', NULL, 'suspended', true, 'gone', true)
$$;

-- Returns an account's counters as they are sent.
CREATE FUNCTION gossip_account_counts(r account_counts) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', (r).account::text, 'version', (r).version, 'followers', (r).followers,
    'following', (r).following, 'statuses', (r).statuses, 'lastStatusAt', (r).last_status_at)
$$;

-- Gives a changed profile a new version.
CREATE FUNCTION gossip_profile_version() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT NEW.remote THEN NEW.gossip_version := nextval('gossip_versions'); END IF;
  RETURN NEW;
END $$;

-- Sends a new or changed profile. That an account begins to approve its followers also goes into access_changes.
CREATE FUNCTION gossip_profile() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.remote THEN RETURN NULL; END IF;
  PERFORM gossip_put(-1::smallint, :gossip.Account::smallint, NEW.id, gossip_account(NEW));
  IF TG_OP = 'UPDATE' AND NEW.locked AND NOT OLD.locked THEN
    INSERT INTO access_changes (kind, account, version) VALUES (:gossip.Account, NEW.id, NEW.gossip_version);
  END IF;
  RETURN NULL;
END $$;

-- Keeps a tombstone of a deleted account, and sends it.
CREATE FUNCTION gossip_profile_gone() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  v bigint := nextval('gossip_versions');
BEGIN
  IF OLD.remote THEN RETURN NULL; END IF;
  INSERT INTO accounts_gone (id, version) VALUES (OLD.id, v);
  PERFORM gossip_put(-1::smallint, :gossip.Account::smallint, OLD.id, gossip_gone(OLD.id, v));
  RETURN NULL;
END $$;

-- Marks changed numbers of followers and posts, to be sent later.
CREATE FUNCTION gossip_author_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT gossip_sends_counts() THEN RETURN NULL; END IF;
  INSERT INTO gossip_marks (kind, key) SELECT :gossipMark.author, n.account FROM new_rows n JOIN old_rows o ON o.account = n.account
  WHERE NOT is_remote(n.account) AND (n.followers + n.followers_elsewhere, n.statuses) <>
    (o.followers + o.followers_elsewhere, o.statuses) ORDER BY 2 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

-- Marks a changed number of followees, to be sent later.
CREATE FUNCTION gossip_reader_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT gossip_sends_counts() THEN RETURN NULL; END IF;
  INSERT INTO gossip_marks (kind, key) SELECT :gossipMark.reader, n.account FROM new_rows n JOIN old_rows o ON o.account = n.account
  WHERE n.following <> o.following ORDER BY 2 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
