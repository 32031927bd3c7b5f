/**
 * Sends the clips and files of attachments as extensions (Extensions.ts) of contents and histories. A datacenter that
 * does not know one has only the preview, and shows it as a picture.
 */
import * as FileName from "@rookery/domain/files/FileName"
import * as Media from "@rookery/domain/media/Media"
import { Option, Schema } from "effect"
import type * as ByteCodec from "./ByteCodec.ts"
import * as Extensions from "./Extensions.ts"

export interface Item {
  readonly media?: ReadonlyArray<Media.Media>
}

/** `field` is the same in both kinds of answer. The value is a JSON list, with null for attachments without `key`. */
const extension = <A>(field: number, key: "clip" | "file", schema: Schema.Codec<A>, isValid: (value: A) => boolean) => {
  const decode = Schema.decodeUnknownOption(Schema.fromJsonString(Schema.Array(Schema.NullOr(schema))))
  return {
    field,
    valueOf: ({ media = [] }: Item): Buffer | undefined =>
      media.some((one) => one[key] !== undefined)
        ? Buffer.from(JSON.stringify(media.map((one) => one[key] ?? null)))
        : undefined,
    addTo: <I extends Item>(item: I, bytes: Uint8Array | undefined): I => {
      const values = bytes && Option.getOrUndefined(decode(Buffer.from(bytes).toString()))
      if (values === undefined) return item
      const media = item.media?.map((one, place) => {
        const value = values[place]
        return value && isValid(value) ? { ...one, [key]: value } : one
      })
      return { ...item, media }
    }
  }
}

/** The key becomes part of a URL, clients divide by the height, and the duration is shown as a time. */
const isValidClip = ({ frames, key, seconds }: Media.Clip): boolean =>
  Media.isKey(key) && seconds >= 0 && seconds < 2 ** 31 && Math.min(frames?.width ?? 1, frames?.height ?? 1) > 0

const isValidFile = ({ key, name, size }: Media.File): boolean =>
  Media.isKey(key) && name.length <= FileName.lengthMax && size >= 0

const extensions = [extension(2, "clip", Media.Clip, isValidClip), extension(3, "file", Media.File, isValidFile)]

/** An upper bound of what `putAll` writes for an item, in bytes. */
export const sizeOf = (item: Item): number =>
  extensions.flatMap(({ valueOf }) => valueOf(item) ?? []).reduce((sum, { length }) => sum + length + 8, 0)

export const putAll = (out: ByteCodec.ByteWriter, items: ReadonlyArray<Item>): void =>
  items.forEach((item, i) => {
    for (const { field, valueOf } of extensions) {
      const value = valueOf(item)
      if (value !== undefined) Extensions.put(out, { field, item: i + 1, value })
    }
  })

/** Returns the items with their clips and files, without the unreadable ones. Does not move the reader. */
export const takeAll = <A extends Item>(from: ByteCodec.ByteReader, plain: ReadonlyArray<A>): ReadonlyArray<A> =>
  extensions.reduce((items, { addTo, field }) => {
    const values = Extensions.take({ ...from }, field)
    return values.size === 0 ? items : items.map((item, i) => addTo(item, values.get(i + 1)))
  }, plain)
