/** Finds the transaction id below which this database can get no more rows. */

/** Every role may read these two columns for all sessions. */
const elsewhere = `SELECT backend_xid FROM pg_stat_get_activity(NULL)
  WHERE backend_xid IS NOT NULL AND datid <> (SELECT oid FROM pg_database WHERE datname = current_database())`

/**
 * SQL for the oldest transaction that was open in this database at the statement's snapshot, or the next id if none
 * was. A snapshot covers the whole server, so those of other databases are left out. One that ended since counts as
 * ours, which is safe. A standby does not list its open transactions, so there all count.
 */
export const oldest = `(
  SELECT CASE WHEN pg_snapshot_xmin(snapshot) = pg_snapshot_xmax(snapshot) OR pg_is_in_recovery()
    THEN pg_snapshot_xmin(snapshot)
    ELSE coalesce(
      (SELECT min(id) FROM pg_snapshot_xip(snapshot) id WHERE id::xid NOT IN (${elsewhere})),
      pg_snapshot_xmax(snapshot)
    ) END
  FROM pg_current_snapshot() snapshot)`
