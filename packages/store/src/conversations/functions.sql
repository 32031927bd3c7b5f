-- Makes a conversation read again when its unread messages are gone. While it is unread, "read_up_to" is its last message
-- from before that. It is null if no newer message was the cause, as when its owner has marked it unread.
CREATE FUNCTION track_unread_messages() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.last_post IS NULL THEN
    NEW.unread := false;
  ELSIF NOT OLD.unread OR OLD.last_post IS NULL THEN
    NEW.read_up_to := CASE WHEN NEW.last_post > coalesce(OLD.last_post, 0) THEN coalesce(OLD.last_post, 0) END;
  ELSIF NEW.last_post < OLD.last_post AND NEW.read_up_to IS NOT NULL THEN
    NEW.unread := NEW.last_post > NEW.read_up_to
      AND NOT EXISTS (SELECT FROM post_by_id(NEW.last_post) WHERE author = NEW.account);
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER track_unread_messages BEFORE UPDATE OF unread, last_post ON conversations FOR EACH ROW
  WHEN (new.unread) EXECUTE FUNCTION track_unread_messages();

-- Whether a person has left the chat of these people, whose ids are sorted and may include the person's own.
CREATE FUNCTION has_left_chat(person bigint, members bigint[]) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF cardinality(members) < 2 THEN RETURN false; END IF;
  RETURN EXISTS (SELECT FROM left_chats WHERE account = person AND people = array_remove(members, person));
END $$;
