/** The releases, oldest first. `docs/development/compatibility.md` says how to add one. */

const [first, single] = ["cluster/src/one.ts", "cluster/src/singleProcess.ts"]

/** `schema` is the newest migration, `level` the feature level, and `start` the program behind `npm start`. */
export const releases = [
  { version: "0.1", commit: "b7adc1e4", schema: "0030_ends", level: 0, start: first, hasBackup: false },
  { version: "0.2", commit: "cfd37728", schema: "0053_account_moves", level: 0, start: single, hasBackup: true },
  { version: "0.3", commit: "86ea595e", schema: "0068_for_you", level: 0, start: single, hasBackup: true },
  { version: "0.4", commit: "c3778bd2", schema: "0097_webhooks", level: 1, start: single, hasBackup: true },
  { version: "0.5", commit: "c8e74767", schema: "0119_for_you_less_wal", level: 2, start: single, hasBackup: true },
  { version: "0.6", commit: "db56c24a", schema: "0130_personal_invitations", level: 3, start: single, hasBackup: true },
  {
    version: "0.7",
    commit: "434dc926",
    schema: "0139_exclusive_invitations",
    level: 3,
    start: single,
    hasBackup: true
  },
  { version: "0.8", commit: "f5803c4e", schema: "0145_stranger_exceptions", level: 4, start: single, hasBackup: true },
  { version: "0.9", commit: "57ad7d82", schema: "0151_cache_sizes", level: 5, start: single, hasBackup: true },
  { version: "0.10", commit: "3ee64ae1", schema: "0154_options_copied", level: 6, start: single, hasBackup: true },
  { version: "0.11", commit: "054ef2e11", schema: "0175_outbox_statistics", level: 7, start: single, hasBackup: true }
] as const

export type Release = typeof releases[number]

/** The only release whose processes and datacenters may run beside those of this version. */
export const previous: Release = releases.at(-1)!

export type Version = Release["version"]

const indexOf = (version: Version) => releases.findIndex((release) => release.version === version)

export const commitOf = (version: Version): string => releases[indexOf(version)]!.commit

export const isAtLeast = (version: Version, oldest: Version): boolean => indexOf(version) >= indexOf(oldest)
