-- Whether an author's policy for replies or for quotes admits somebody (domain/posts/Policies.ts).
CREATE FUNCTION policy_admits(policy text, who bigint, author bigint, is_mentioned boolean)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF who = author OR policy = 'everybody' OR (is_mentioned AND policy IN ('followers', 'mentioned')) THEN
    RETURN true;
  END IF;
  RETURN policy = 'followers' AND EXISTS (SELECT FROM follows WHERE follower = who AND followee = author AND active);
END $$;

-- Whether a thread takes somebody's reply (domain/replies/ReplyRules.ts). The policy of a remote post is unknown here.
CREATE FUNCTION thread_admits(who bigint, first_post bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  locker bigint;
  root record;
BEGIN
  SELECT group_id INTO locker FROM thread_locks WHERE thread = first_post;
  SELECT author, parts INTO root FROM posts WHERE id = first_post AND deleted_at IS NULL;
  IF locker IS NOT NULL OR root.parts -> 'group' IS NOT NULL THEN
    PERFORM FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = r.group_id AND f.active
    WHERE r.group_id = coalesce(locker, (root.parts ->> 'group')::bigint) AND r.account = who;
    IF FOUND OR locker IS NOT NULL THEN RETURN FOUND; END IF;
  END IF;
  PERFORM FROM blocks WHERE (account, target) IN ((who, root.author), (root.author, who));
  IF FOUND OR keeps_out(root.author, who) THEN RETURN false; END IF;
  IF root.parts -> 'replyPolicy' IS NULL THEN RETURN true; END IF;
  RETURN policy_admits(root.parts ->> 'replyPolicy', who, root.author,
    EXISTS (SELECT FROM post_mentions WHERE account = who AND post_id = first_post)
    OR coalesce(root.parts -> 'groupMentions' @> jsonb_build_array(jsonb_build_object('id', who::text)), false));
END $$;

-- Queues the event of a local post whose thread was locked or unlocked.
CREATE FUNCTION webhook_thread_locked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('status.updated', NOT is_open(visibility), author, id) FROM posts
  WHERE id = coalesce(NEW.thread, OLD.thread) AND deleted_at IS NULL AND NOT is_remote(id);
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_thread_locked AFTER INSERT OR DELETE ON thread_locks FOR EACH ROW
  EXECUTE FUNCTION webhook_thread_locked();

-- Records the likes of a reply whenever they pass a power of two, from 4 on (TopReplies.ts).
CREATE FUNCTION note_liked_reply() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  answered bigint := (SELECT reply_to FROM posts WHERE id = NEW.post_id);
BEGIN
  IF answered IS NULL THEN RETURN NULL; END IF;
  INSERT INTO liked_replies VALUES (NEW.post_id, answered, NEW.likes) ON CONFLICT (post_id) DO UPDATE SET likes = excluded.likes;
  RETURN NULL;
END $$;
CREATE TRIGGER likes_began AFTER INSERT ON post_counts FOR EACH ROW
  WHEN (new.likes >= 4) EXECUTE FUNCTION note_liked_reply();
CREATE TRIGGER likes_doubled AFTER UPDATE OF likes ON post_counts FOR EACH ROW
  WHEN ((new.likes # old.likes) > ((new.likes & old.likes) | 3)) EXECUTE FUNCTION note_liked_reply();
