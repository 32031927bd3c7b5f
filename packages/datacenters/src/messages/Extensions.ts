/**
 * The place for fields that later versions add to a binary message. Extensions follow the message's last item, each as
 * `field | item | length | value`. `item` counts from 1, and 0 means the whole message. Each format numbers its own
 * fields. A receiver skips those that it does not know, so a format without any fields just stops after its last item.
 */
import * as ByteCodec from "./ByteCodec.ts"

export const wholeMessage = 0

export interface Extension {
  readonly field: number
  readonly item: number
  readonly value: Uint8Array
}

export const put = (out: ByteCodec.ByteWriter, { field, item, value }: Extension): void => {
  ByteCodec.putNumber(out, field)
  ByteCodec.putNumber(out, item)
  ByteCodec.putBlock(out, value)
}

/** Reads the rest of a message, and returns the values of one field by item. An unreadable rest counts as unknown. */
export const take = (from: ByteCodec.ByteReader, wanted: number): ReadonlyMap<number, Uint8Array> => {
  const values = new Map<number, Uint8Array>()
  try {
    while (!ByteCodec.isAtEnd(from)) {
      const [field, item, value] = [ByteCodec.takeNumber(from), ByteCodec.takeNumber(from), ByteCodec.takeBlock(from)]
      if (field === wanted) values.set(item, value)
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
  }
  return values
}
