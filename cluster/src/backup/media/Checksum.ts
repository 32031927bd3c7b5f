/** Computes the size and the SHA-256 of a stream of bytes. */
import type { Checksum } from "@rookery/store/backup/MediaRecords"
import { createHash } from "node:crypto"

export interface Hasher {
  readonly add: (bytes: Uint8Array) => void
  /** The checksum of the bytes added so far. */
  readonly result: () => Checksum
}

export const makeHasher = (): Hasher => {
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
