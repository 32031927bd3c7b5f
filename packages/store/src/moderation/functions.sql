-- Generated from the migrations by "npm test -- test/releases/migrations -u". Edit only the comments, which it keeps.
-- This feature's SQL functions and their triggers. To change one, replace it in a new migration.

-- Copies an account's role into the replicated table.
CREATE FUNCTION role_stored()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF NEW.admin OR NEW.role IS NOT NULL THEN
       INSERT INTO account_roles AS r VALUES (NEW.id, coalesce(NEW.role, 'admin'))
       ON CONFLICT (account) DO UPDATE SET role = excluded.role WHERE r.role <> excluded.role;
     ELSE
       DELETE FROM account_roles WHERE account = NEW.id;
     END IF;
     RETURN NULL;
   END $function$;
CREATE TRIGGER role_given AFTER INSERT ON accounts FOR EACH ROW WHEN (new.admin AND NOT new.remote) EXECUTE FUNCTION role_stored();
CREATE TRIGGER role_stored AFTER UPDATE OF admin, role ON accounts FOR EACH ROW WHEN ((old.admin IS DISTINCT FROM new.admin OR old.role IS DISTINCT FROM new.role) AND NOT new.remote) EXECUTE FUNCTION role_stored();

-- Applies a role that was given in any datacenter to the account.
CREATE FUNCTION role_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   DECLARE
     who bigint := coalesce(NEW.account, OLD.account);
     wanted text := coalesce(NEW.role, 'none');
   BEGIN
     UPDATE accounts SET admin = wanted IN ('admin', 'owner'), role = CASE WHEN wanted IN ('moderator', 'owner') THEN wanted END
     WHERE id = who AND NOT remote AND coalesce(role, CASE WHEN admin THEN 'admin' ELSE 'none' END) <> wanted;
     INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, 7, '{}', clock_timestamp());
     RETURN NULL;
   END $function$;
CREATE TRIGGER role_changed AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION role_changed();

-- Returns the staff, without these people and without suspended accounts.
CREATE FUNCTION staff_except(people bigint[])
 RETURNS bigint[]
 LANGUAGE sql
 STABLE
AS $function$
     SELECT ARRAY(SELECT id FROM accounts WHERE (admin OR role IS NOT NULL) AND disabled_at IS NULL AND id <> ALL (people)) $function$;
