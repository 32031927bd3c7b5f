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

-- Only for what holds for both. Otherwise use one of the next two.
CREATE FUNCTION is_message_or_in_private_group(visibility smallint) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (visibility = 3);

-- Whether a post is a direct message.
CREATE FUNCTION is_message(visibility smallint, parts jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (is_message_or_in_private_group(visibility) AND ((parts -> 'group'::text) IS NULL));

-- Whether a post is in a private group.
CREATE FUNCTION is_in_private_group(visibility smallint, parts jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (is_message_or_in_private_group(visibility) AND ((parts -> 'group'::text) IS NOT NULL));
