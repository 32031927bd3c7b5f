/** Keeps pictures in the order in which they were chosen, whichever upload ends first. */
import type { DraftPicture } from "../write/drafts/Draft.ts"

/**
 * When each picture was chosen, by its id: the id of its upload. Pictures from an earlier visit have none, and come
 * first.
 */
export type Turns = ReadonlyMap<string, number>

export type Slot<Upload> =
  | { readonly picture: DraftPicture; readonly upload?: undefined }
  | { readonly picture?: undefined; readonly upload: Upload }

/** Puts an item before the first one that was chosen later. The others stay as the author has moved them. */
const inserted = <T>(items: ReadonlyArray<T>, item: T, turnOf: (item: T) => number): ReadonlyArray<T> => {
  const later = items.findIndex((other) => turnOf(other) > turnOf(item))
  return items.toSpliced(later === -1 ? items.length : later, 0, item)
}

export const withPicture = (pictures: ReadonlyArray<DraftPicture>, picture: DraftPicture, turns: Turns) =>
  inserted(pictures, picture, ({ id }) => turns.get(id) ?? 0)

/** Returns the pictures, and each upload where its picture will be. */
export const slotsOf = <Upload extends { readonly id: number }>(
  pictures: ReadonlyArray<DraftPicture>,
  uploads: ReadonlyArray<Upload>,
  turns: Turns
): ReadonlyArray<Slot<Upload>> => {
  const turnOf = ({ picture, upload }: Slot<Upload>): number =>
    picture === undefined ? upload.id : turns.get(picture.id) ?? 0
  return uploads.reduce<ReadonlyArray<Slot<Upload>>>(
    (slots, upload) => inserted(slots, { upload }, turnOf),
    pictures.map((picture) => ({ picture }))
  )
}
