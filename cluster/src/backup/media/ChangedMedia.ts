/** Finds the media files that `--accept-changed-media` applies to. */
import type { Known } from "@rookery/store/backup/MediaRecords"
import { Effect, Stream } from "effect"
import * as MediaFile from "./MediaFile.ts"

/**
 * Which changed files a backup accepts. `reported` are the files that the last scheduled backup found damaged. A manual
 * backup leaves no such list, and so accepts `all`.
 */
export type Accepted = "none" | "reported" | "all"

export const asNew = (file: Known): Known => ({ ...file, checksum: null, copy: null })

/** False for a file that is missing, unreadable or truncated: the file's record may lead to the only good copy. */
export const isAccepted = Effect.fnUntraced(function*(file: Known, accepted: Accepted) {
  const isEligible = accepted === "all" || (accepted === "reported" && file.wasDamaged)
  if (!isEligible || file.checksum === null) return false
  const content = MediaFile.read(asNew(file))
  if (!(yield* Effect.isSuccess(Stream.runDrain(content.bytes)))) return false
  const { sha256, size } = content.checksum()
  return size > 0 && sha256 !== file.checksum.sha256
})
