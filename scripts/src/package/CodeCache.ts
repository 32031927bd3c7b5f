/** Keeps compiled code in a file. The cache only saves time, so a file that cannot be used or written is no error. */
import { closeSync, fstatSync, mkdirSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { crc32 } from "node:zlib"

const CHECKSUM_BYTES = 4

/** V8 does not check its cache, and would crash on a damaged one. */
const checksumOf = (digest: string, code: Buffer): number => crc32(code, crc32(digest))

/** The code will run, so nobody but this user may have written it. */
const readOwn = (file: string): Buffer | undefined => {
  const descriptor = openSync(file, "r")
  try {
    const { mode, uid } = fstatSync(descriptor)
    const isOwn = process.getuid === undefined || (uid === process.getuid() && (mode & 0o022) === 0)
    return isOwn ? readFileSync(descriptor) : undefined
  } finally {
    closeSync(descriptor)
  }
}

/** Returns the code, if the file is whole and was written for the source with this `digest`. */
export const read = (file: string, digest: string): Buffer | undefined => {
  try {
    const bytes = readOwn(file)
    const code = bytes?.subarray(0, -CHECKSUM_BYTES)
    return code !== undefined && bytes!.readUInt32LE(code.length) === checksumOf(digest, code) ? code : undefined
  } catch {
    return undefined
  }
}

/** Replaces the file in one step, since other processes may read it at the same time. */
export const write = (file: string, digest: string, code: Buffer): void => {
  const checksum = Buffer.alloc(CHECKSUM_BYTES)
  checksum.writeUInt32LE(checksumOf(digest, code))
  const draft = `${file}.new-${process.pid}`
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
    try {
      writeFileSync(draft, Buffer.concat([code, checksum]), { mode: 0o600, flag: "wx" })
      renameSync(draft, file)
    } finally {
      rmSync(draft, { force: true })
    }
  } catch {
    // The folder is read-only, or the disk is full.
  }
}
