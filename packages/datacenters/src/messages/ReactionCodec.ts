/** Encodes the emoji of a replicated like, and the reactions of a report, as the value of an extension. */
import { shortcodeMax } from "@rookery/domain/community/CustomEmoji"
import * as ByteCodec from "./ByteCodec.ts"
import type { ReplicatedChange } from "./ReplicatedChange.ts"

/** An emoji has at most 20 UTF-16 code units. */
const nameBytesMax = shortcodeMax

/** Undefined for most changes. */
export const valueOf = (change: ReplicatedChange): Uint8Array | undefined => {
  const entries = change._tag === "Like" && change.emoji !== undefined
    ? [[change.emoji, 1] as const]
    : change._tag === "Counts" && change.reactions !== undefined && Object.entries(change.reactions)
  if (entries === false) return undefined
  const out = ByteCodec.writer(128)
  for (const [name, count] of entries) {
    ByteCodec.putText(out, name)
    ByteCodec.putNumber(out, count)
  }
  return ByteCodec.bytesOf(out)
}

/** Adds what `valueOf` took from a change. Throws `RangeError` if the value is invalid. */
export const complete = (change: ReplicatedChange, value: Uint8Array): ReplicatedChange => {
  const from = ByteCodec.reader(value)
  const entries: Array<readonly [string, number]> = []
  do entries.push([ByteCodec.takeText(from, nameBytesMax), ByteCodec.takeCount(from)])
  while (!ByteCodec.isAtEnd(from))
  if (change._tag === "Like") return { ...change, emoji: entries[0]![0] }
  return change._tag === "Counts" ? { ...change, reactions: Object.fromEntries(entries) } : change
}
