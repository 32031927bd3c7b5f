-- Returns the number that stands for a visibility. The functions below are the conditions of posts/AudienceSql.ts.
CREATE FUNCTION visibility_number(name text) RETURNS smallint LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (array_position('{public,unlisted,private,direct}'::text[], name) - 1);

-- Whether the server may offer a post to strangers.
CREATE FUNCTION is_public(visibility smallint) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (visibility = 0);

-- Whether everybody may read a post.
CREATE FUNCTION is_open(visibility smallint) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (visibility <= 1);

-- Whether a post is for its author's followers and the people whom it mentions.
CREATE FUNCTION is_followers_only(visibility smallint) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (visibility = 2);

-- Whether every follower of its author may read a post.
CREATE FUNCTION is_open_to_followers(visibility smallint) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (visibility <= 2);

-- It also holds for comments and "only me". Prefer is_message or is_in_private_group.
CREATE FUNCTION is_message_or_in_private_group(visibility smallint) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (visibility = 3);

-- Whether a post is in a group, a comment, or "only me".
CREATE FUNCTION has_audience_mark(parts jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN COALESCE((parts ?| '{group,commentOn,onlyMe}'::text[]), false);

-- Whether a post is a direct message.
CREATE FUNCTION is_message(visibility smallint, parts jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (is_message_or_in_private_group(visibility) AND (NOT has_audience_mark(parts)));

-- Whether a post is in a private group.
CREATE FUNCTION is_in_private_group(visibility smallint, parts jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (is_message_or_in_private_group(visibility) AND ((parts -> 'group'::text) IS NOT NULL));

-- Whether somebody may read the comments on a post, which counts as at most followers-only. Null if it has no row.
CREATE FUNCTION reads_comments_on(who bigint, root bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
BEGIN
  RETURN (
    SELECT p.deleted_at IS NULL AND (p.author = who OR is_open_to_followers(p.visibility) AND (
      EXISTS (SELECT FROM follows WHERE follower = who AND followee = p.author AND active)
      OR EXISTS (SELECT FROM post_mentions WHERE account = who AND post_id = root)))
    FROM posts p WHERE p.id = root);
END $$;
