/** `backup/Backup` for programs that were written against a release. */
import * as Live from "../src/backup/Backup.ts"

export * from "../src/backup/Backup.ts"
/** @public */
export { FILES_AT_ONCE as PICTURES_AT_ONCE } from "../src/backup/media/MediaEntries.ts"

/** @public */
export type Counts = Omit<Live.Counts, "damaged" | "examples">

type Arguments = Parameters<typeof Live.entriesOf>

/** @public The caller's own object is filled. */
export const entriesOf = (
  source: Arguments[0],
  hasPictures: boolean,
  counts: Counts,
  onStep: Arguments[3],
  cell?: Arguments[4]
) => {
  const allCounts = Object.assign(counts, { ...Live.noCounts(), ...counts })
  return Live.entriesOf(source, hasPictures, allCounts, onStep, cell, { pool: undefined, accepted: "none" })
}
