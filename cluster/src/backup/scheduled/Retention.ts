/** Chooses the backups to delete, and spares those that have the last good copy of a media file. */
import type { Configuration } from "@rookery/config/internal/Load"
import * as Names from "./Names.ts"

/** How long the backup stays that came before the loss of a file, unless the file is put back or deleted. */
export const HOLD_DAYS = 30

/**
 * `own` begins with the newest. A backup with a pool has every good copy that the earlier ones in that pool have, so once
 * nothing is held, an incomplete one displaces a complete one too. Otherwise one lost file would keep deleted content for
 * good.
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
