/**
 * Finds Postgres' warning that a commit stopped waiting for synchronous standbys. The commit then reports success,
 * although a failover would lose it. The driver drops all warnings, so we read the server's bytes beside it.
 */

/** A message begins with its type and its length, which counts itself. */
const headerBytes = 5
const noticeType = 0x4e
/** The field with the name of the C function. Unlike the text, it does not depend on the server's language. */
const source = "\0RSyncRepWaitForLSN\0"
/** The warning has about 300 bytes. Longer notices are skipped. */
const noticeBytesMax = 4_096

/** Returns a function that takes everything that the server sends, in pieces of any size. */
export const makeScanner = (onFound: () => void): (chunk: Buffer) => void => {
  /** The beginning of a header or of a notice. */
  let kept: Buffer | undefined
  /** Bytes of the current message that are in later pieces. */
  let toSkip = 0
  return (chunk) => {
    const bytes = kept === undefined ? chunk : Buffer.concat([kept, chunk])
    let at = toSkip
    while (at + headerBytes <= bytes.length) {
      const end = at + 1 + bytes.readUInt32BE(at + 1)
      if (bytes[at] === noticeType && end - at <= noticeBytesMax) {
        if (end > bytes.length) break
        if (bytes.subarray(at, end).includes(source)) onFound()
      }
      at = end
    }
    kept = at < bytes.length ? Buffer.from(bytes.subarray(at)) : undefined
    toSkip = Math.max(0, at - bytes.length)
  }
}
