/**
 * Sends the parts of posts as extensions (Extensions.ts) of contents and histories. Clips and files go with
 * them (AttachmentCodec.ts).
 */
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as AttachmentCodec from "./AttachmentCodec.ts"
import type * as ByteCodec from "./ByteCodec.ts"
import * as Extensions from "./Extensions.ts"

interface Item extends AttachmentCodec.Item {
  readonly parts?: PartsBlob.PartsBlob
}

/** The same number in both kinds of answer. The value is the blob in UTF-8. */
const field = 1

/** An upper bound of what `putAll` writes for an item, in bytes. */
export const sizeOf = (item: Item): number =>
  AttachmentCodec.sizeOf(item) + (item.parts === undefined ? 0 : Buffer.byteLength(item.parts) + 8)

export const putAll = (out: ByteCodec.ByteWriter, items: ReadonlyArray<Item>): void => {
  AttachmentCodec.putAll(out, items)
  items.forEach(({ parts }, i) => {
    if (parts !== undefined) Extensions.put(out, { field, item: i + 1, value: Buffer.from(parts) })
  })
}

/** Reads the rest of an answer, and returns the items with their parts. Unreadable parts are left out. */
export const takeAll = <A extends Item>(from: ByteCodec.ByteReader, plain: ReadonlyArray<A>): ReadonlyArray<A> => {
  const items = AttachmentCodec.takeAll(from, plain)
  const values = Extensions.take(from, field)
  return values.size === 0 ? items : items.map((item, i) => {
    const value = values.get(i + 1)
    return value === undefined ? item : PartsBlob.attach(item, PartsBlob.parse(Buffer.from(value).toString()))
  })
}
