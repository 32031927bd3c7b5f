/** The settings that all kinds of cells in this bench share. */

/** Page images, checkpoints and vacuum are as Postgres has them. `fsync` does not change what it writes. */
export const postgresSettings: Readonly<Record<string, string>> = {
  fsync: "off",
  wal_keep_size: "4GB",
  max_wal_size: "8GB"
}

/** All requests come from one address, and none may be refused. */
export const serverSettings: Readonly<Record<string, string>> = {
  LOG_LEVEL: "Warn",
  LINK_PREVIEWS: "false",
  RATE_LIMITS: "off",
  REGISTRATIONS_OPEN: "true",
  RATE_LIMIT_EXEMPT: "127.0.0.1",
  REQUEST_WAIT_MILLIS_MAX: "0"
}
