/**
 * Sends the parts of posts as extensions (Extensions.ts) of contents and histories. Only for a process that asks for
 * them, since the releases refuse an answer with extensions.
 */
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import type * as ByteCodec from "./ByteCodec.ts"
import * as Extensions from "./Extensions.ts"

interface Item {
  readonly parts?: PartsBlob.PartsBlob
}

/** The same number in both kinds of answer. The value is the blob in UTF-8. */
const field = 1

/** An upper bound of what `putAll` writes for an item, in bytes. */
export const sizeOf = ({ parts }: Item): number => parts === undefined ? 0 : Buffer.byteLength(parts) + 8

export const putAll = (out: ByteCodec.ByteWriter, items: ReadonlyArray<Item>): void =>
  items.forEach(({ parts }, i) => {
    if (parts !== undefined) Extensions.put(out, { field, item: i + 1, value: Buffer.from(parts) })
  })

/** Reads the rest of an answer, and returns the items with their parts. An item stays without unreadable ones. */
export const takeAll = <A extends Item>(from: ByteCodec.ByteReader, items: ReadonlyArray<A>): ReadonlyArray<A> => {
  const values = Extensions.take(from, field)
  return values.size === 0 ? items : items.map((item, i) => {
    const value = values.get(i + 1)
    return value === undefined ? item : PartsBlob.attach(item, PartsBlob.parse(Buffer.from(value).toString()))
  })
}
