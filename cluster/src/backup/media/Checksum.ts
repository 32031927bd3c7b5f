/** The size and the hash of bytes that pass in pieces. */
import type { Checksum } from "@rookery/store/internal/backup/MediaRecords"
import { createHash } from "node:crypto"

export interface Summer {
  readonly add: (bytes: Uint8Array) => void
  /** Of the bytes so far. */
  readonly result: () => Checksum
}

export const makeSummer = (): Summer => {
  const hash = createHash("sha256")
  let size = 0
  return {
    add: (bytes) => {
      hash.update(bytes)
      size += bytes.length
    },
    result: () => ({ size, sha256: hash.copy().digest("hex") })
  }
}
