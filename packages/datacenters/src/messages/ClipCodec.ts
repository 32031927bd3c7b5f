/**
 * Sends the clips of attachments as an extension (Extensions.ts) of contents and histories. A datacenter that does not
 * get or know it has only their previews, and shows them as pictures.
 */
import * as Media from "@rookery/domain/internal/media/Media"
import { Option, Schema } from "effect"
import type * as ByteCodec from "./ByteCodec.ts"
import * as Extensions from "./Extensions.ts"

export interface Item {
  readonly media?: ReadonlyArray<Media.Media>
}

/** The same number in both kinds of answer. The value is a JSON list with a clip or null for each attachment. */
const field = 2

const valueOf = ({ media = [] }: Item): string | undefined =>
  media.some(({ clip }) => clip !== undefined) ? JSON.stringify(media.map(({ clip }) => clip ?? null)) : undefined

/** An upper bound of what `putAll` writes for an item, in bytes. */
export const sizeOf = (item: Item): number => {
  const value = valueOf(item)
  return value === undefined ? 0 : value.length + 8
}

export const putAll = (out: ByteCodec.ByteWriter, items: ReadonlyArray<Item>): void =>
  items.forEach((item, i) => {
    const value = valueOf(item)
    if (value !== undefined) Extensions.put(out, { field, item: i + 1, value: Buffer.from(value) })
  })

const decode = Schema.decodeUnknownOption(Schema.fromJsonString(Schema.Array(Schema.NullOr(Media.Clip))))

/** The key becomes part of a URL, clients divide by the height, and the duration is shown as a time. */
const isValid = ({ frames, key, seconds }: Media.Clip): boolean =>
  Media.isKey(key) && seconds >= 0 && seconds < 2 ** 31 && Math.min(frames?.width ?? 1, frames?.height ?? 1) > 0

/** Returns the items with their clips, without the unreadable ones. Does not move the reader. */
export const takeAll = <A extends Item>(from: ByteCodec.ByteReader, items: ReadonlyArray<A>): ReadonlyArray<A> => {
  const values = Extensions.take({ ...from }, field)
  return values.size === 0 ? items : items.map((item, i) => {
    const value = values.get(i + 1)
    const clips = value && Option.getOrUndefined(decode(Buffer.from(value).toString()))
    if (clips === undefined) return item
    const media = item.media?.map((one, place) => {
      const clip = clips[place]
      return clip && isValid(clip) ? { ...one, clip } : one
    })
    return { ...item, media }
  })
}
