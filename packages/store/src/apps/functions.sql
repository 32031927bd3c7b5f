-- The key of an app's id for a person. Keys of replicated rows are kept for good, so they must not be the id itself.
CREATE FUNCTION external_id_hash(external_id text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
   SELECT encode(substr(sha256(convert_to(external_id, 'UTF8')), 1, 18), 'base64') $$;

-- Gives an app its client in each datacenter, and forgets the cells of its ids when it is removed.
CREATE FUNCTION app_added_or_removed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'DELETE' THEN
    DELETE FROM app_account_cells WHERE app = OLD.id;
  ELSE
    INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes)
    SELECT 'app:' || a.id, repeat('0', 64), a.name, '{}', '' FROM (SELECT NEW.id, NEW.name) a
    WHERE NOT EXISTS (SELECT FROM oauth_apps WHERE client_id = 'app:' || a.id);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER added_or_removed AFTER INSERT OR DELETE ON apps FOR EACH ROW EXECUTE FUNCTION app_added_or_removed();

-- Keeps only the hash of a deleted account's id, so that a signed token does not create the account again, and so that
-- `erasure check` finds the account by that id.
-- The name of its trigger makes it run after the one for webhooks.
CREATE FUNCTION app_account_erased() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE app_accounts SET external_id = NULL, account = NULL, deleted_account = OLD.id WHERE account = OLD.id;
  UPDATE app_groups SET external_id = NULL, account = NULL WHERE account = OLD.id;
  RETURN NULL;
END $$;
CREATE TRIGGER withdrawn_from_app AFTER DELETE ON accounts FOR EACH ROW
  WHEN (NOT old.remote) EXECUTE FUNCTION app_account_erased();
