-- Whether the report was made in this datacenter.
CREATE FUNCTION is_own_report(id bigint) RETURNS boolean LANGUAGE sql STABLE AS $$SELECT CASE WHEN id >> 38 = 0 THEN id >> 32 ELSE (id >> 16) & 63 END = own_datacenter()$$;

-- Notifies the staff, except the reporter and the reported person.
CREATE FUNCTION notify_of_report() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     sender bigint := coalesce(NEW.reporter, NEW.target);
   BEGIN
     PERFORM notify_about(staff_except(ARRAY[NEW.target, sender]), :notification.admin.report, NEW.id, sender, NULL);
     RETURN NULL;
   END $$;
CREATE TRIGGER notify_of_report AFTER INSERT ON reports FOR EACH ROW
  WHEN (new.resolved_at IS NULL) EXECUTE FUNCTION notify_of_report();

-- Starts the search for keywords when the first rule is added.
CREATE FUNCTION keyword_added() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF NOT EXISTS (SELECT FROM keyword_rules) THEN PERFORM keyword_restart(); END IF;
     RETURN NEW;
   END $$;
CREATE TRIGGER keyword_added BEFORE INSERT ON keyword_rules FOR EACH ROW EXECUTE FUNCTION keyword_added();

-- Lets the search for keywords continue from now, without older posts.
CREATE FUNCTION keyword_restart() RETURNS void LANGUAGE sql AS $$
   UPDATE keyword_progress SET arrived = pg_snapshot_xmax(pg_current_snapshot()), post_id = 0, at = now(),
     floor = (millis_of(now() - interval '1 minute') - 1735689600000) << 22 $$;

-- Notifies the reporter, once for the staff and the group's moderators. Argument: the column with the report's id.
CREATE FUNCTION notify_of_decision() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM notify_about(ARRAY[reporter], :notification.report.decision, id, reporter, NULL) FROM reports
  WHERE id = (to_jsonb(NEW) ->> TG_ARGV[0])::bigint AND reporter IS NOT NULL AND resolved_by IS DISTINCT FROM reporter;
  RETURN NULL;
END $$;
CREATE TRIGGER notify_of_decision AFTER UPDATE OF resolved ON group_reports FOR EACH ROW
  WHEN (new.resolved AND NOT old.resolved) EXECUTE FUNCTION notify_of_decision('report');
CREATE TRIGGER notify_of_decision AFTER UPDATE OF resolved_at ON reports FOR EACH ROW
  WHEN (old.resolved_at IS NULL AND new.resolved_at IS NOT NULL) EXECUTE FUNCTION notify_of_decision('id');
