/** A disk that a test can fill. */
import { Effect } from "effect"
import * as Program from "../cluster/Program.ts"

/** A folder on a disk of its own, in memory. Undefined if this user may not mount one. */
export const smallDisk = Effect.gen(function*() {
  const folder = yield* Program.folder
  const { code } = yield* Effect.acquireRelease(
    Program.shell(`mount -t tmpfs -o size=200m,mode=700 tmpfs '${folder}'`),
    () => Program.shell(`umount -l '${folder}'`)
  )
  return code === 0 ? folder : undefined
})

export function* zeros() {
  const piece = Buffer.alloc(1 << 20)
  while (true) yield piece
}
