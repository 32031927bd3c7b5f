-- Notes a post that changes while its month is being archived. The archiver adds the trigger to that partition.
CREATE FUNCTION past_changed() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO past_changes VALUES (CASE WHEN TG_OP = 'DELETE' THEN OLD.id ELSE NEW.id END);
     RETURN NULL;
   END $$;

-- Returns the compressed chunk that would hold a post.
CREATE FUNCTION past_chunk_of(post bigint) RETURNS bigint LANGUAGE sql STABLE AS $$
  SELECT id FROM past_chunks
  WHERE part = (
    SELECT CASE WHEN to_id > post THEN id END FROM past_parts WHERE live AND from_id <= post ORDER BY from_id DESC LIMIT 1
  ) AND first_id <= post
  ORDER BY first_id DESC LIMIT 1
$$;
