-- Keeps the names of a deleted account, also its former ones, from being used again.
CREATE FUNCTION username_retired() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     WITH former AS (DELETE FROM former_usernames WHERE account = OLD.id RETURNING username_key, username)
     INSERT INTO retired_usernames (key, username, account)
     SELECT OLD.username_key, OLD.username, OLD.id UNION ALL SELECT username_key, username, OLD.id FROM former
     ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $$;
CREATE TRIGGER username_retired AFTER DELETE ON accounts FOR EACH ROW
  WHEN (NOT old.remote) EXECUTE FUNCTION username_retired();

-- Refuses a retired or former name as if it were taken.
CREATE FUNCTION username_taken() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF EXISTS (SELECT FROM retired_usernames WHERE key = NEW.username_key) THEN
       RAISE unique_violation USING CONSTRAINT = 'accounts_username_taken',
         MESSAGE = format('%s was the name of a deleted account; "rookery accounts free-name" frees it', NEW.username);
     END IF;
     IF EXISTS (SELECT FROM former_usernames WHERE username_key = NEW.username_key AND account <> NEW.id) THEN
       RAISE unique_violation USING CONSTRAINT = 'accounts_username_taken',
         MESSAGE = format('%s is a former name of another account', NEW.username);
     END IF;
     RETURN NULL;
   END $$;
CREATE TRIGGER username_taken AFTER INSERT ON accounts FOR EACH ROW
  WHEN (NOT new.remote) EXECUTE FUNCTION username_taken();
