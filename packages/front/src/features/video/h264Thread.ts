/** Overwrites the user data in the frames of a file that ffmpeg has written. */
import { closeSync, openSync, readSync, writeSync } from "node:fs"
import * as H264 from "./H264.ts"
import * as InThread from "./InThread.ts"

await InThread.answer(({ lengthBytes, packets, path }: H264.Task) => {
  const file = openSync(path, "r+")
  try {
    for (let n = 0; n < packets.length; n += 2) {
      const [packet, position] = [Buffer.alloc(packets[n]!), packets[n + 1]!]
      readSync(file, packet, 0, packet.length, position)
      const edited = H264.withoutUserData(packet, lengthBytes)
      if (!edited.equals(packet)) writeSync(file, edited, 0, edited.length, position)
    }
  } finally {
    closeSync(file)
  }
})
