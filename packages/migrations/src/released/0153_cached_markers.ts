/** Writes changes of markers to the change log, so that fronts can cache them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE FUNCTION cached_marker_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' OR (NEW.account = OLD.account AND NEW.timeline = OLD.timeline AND NEW.version > OLD.version) THEN
    PERFORM log_cache_change('marker', concat_ws(' ', NEW.account, NEW.timeline, NEW.version));
  ELSIF NEW IS DISTINCT FROM OLD THEN
    PERFORM log_cache_change('marker', OLD.account::text), log_cache_change('marker', NEW.account::text);
  END IF;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER cached_marker AFTER INSERT OR UPDATE OR DELETE ON markers FOR EACH ROW EXECUTE FUNCTION cached_marker_changed()"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
