/** Chooses the backups to delete. It spares the nightly backups, and any with the last good copy of a media file. */
import type { Configuration } from "@rookery/config/Load"
import { DAY_MS } from "./Due.ts"
import * as Names from "./Names.ts"

/** How long the last backup before the loss of a media file is held, unless the file is put back or deleted. */
export const HOLD_DAYS = 30

/** After this long without a nightly backup, the operator's own timer has taken over, and its backups replace them. */
const NIGHTLY_DAYS_MAX = 30

export type Own = Names.Stored & { readonly isExtra: boolean }

/**
 * Returns the backups to delete. `own` is sorted newest first, and begins with the new backup. The newest `backupKeep`
 * stay, and so do the newest `backupKeep` nightly backups, and the backups in `held`.
 *
 * A backup with a pool refers to every good copy in that pool. So once no backup is held, an incomplete backup may
 * displace a complete backup. Otherwise a single lost file would keep deleted content for good.
 */
export const surplus = (
  own: ReadonlyArray<Own>,
  held: ReadonlySet<string>,
  { backupKeep, backupMediaPool }: Pick<Configuration, "backupKeep" | "backupMediaPool">
): ReadonlyArray<Names.Stored> => {
  const ranked = backupMediaPool && held.size === 0
    ? own.map((one) => one.state === "incomplete" ? { ...one, state: "complete" as const } : one)
    : own
  const nightly = ranked.filter(({ isExtra, state }) => !isExtra && state !== "unchecked")
  const recentFrom = Names.timeOf(own[0]!.name) - NIGHTLY_DAYS_MAX * DAY_MS
  const areRecent = nightly.some(({ name }) => Names.timeOf(name) > recentFrom)
  const replaced = new Set(areRecent ? Names.surplus(nightly, backupKeep) : nightly)
  const spared = new Set([...held, ...nightly.filter((one) => !replaced.has(one)).map(({ name }) => name)])
  return Names.surplus(ranked, backupKeep).filter(({ name }) => !spared.has(name))
}
