/** Chooses the backups to delete, and spares any backup with the last good copy of a media file. */
import type { Configuration } from "@rookery/config/Load"
import * as Names from "./Names.ts"

/** How long the last backup before the loss of a media file is held, unless the file is put back or deleted. */
export const HOLD_DAYS = 30

/**
 * Returns the backups to delete. `own` is sorted newest first, and the backups in `held` always stay.
 *
 * A backup with a pool refers to every good copy in that pool. So once no backup is held, an incomplete backup may
 * displace a complete backup. Otherwise a single lost file would keep deleted content for good.
 */
export const surplus = (
  own: ReadonlyArray<Names.Stored>,
  held: ReadonlySet<string>,
  { backupKeep, backupMediaPool }: Pick<Configuration, "backupKeep" | "backupMediaPool">
): ReadonlyArray<Names.Stored> => {
  const ranked = backupMediaPool && held.size === 0
    ? own.map((one) => one.state === "incomplete" ? { ...one, state: "complete" as const } : one)
    : own
  return Names.surplus(ranked, backupKeep).filter(({ name }) => !held.has(name))
}
