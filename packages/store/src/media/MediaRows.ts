/** Pictures as JSON in the database, with ids as decimal strings. */
import type { MediaId } from "@rookery/domain/ids/Ids"
import type { Media, MediaEdit } from "@rookery/domain/media/Media"
import { storable } from "../db/Statement.ts"

/** A picture that no post or profile shows any more. */
export interface ExpiredMedia {
  readonly id: MediaId
  readonly objects: ReadonlyArray<string>
  /** Objects that a report shows, and the keys to copy them to before they are deleted. */
  readonly copies?: ReadonlyArray<{ readonly key: string; readonly copy: string }>
}

export type StoredMedium = Omit<Media, "id"> & { readonly id: string }
export type StoredMedia = ReadonlyArray<StoredMedium> | null

/** Values of `media.purpose`. The picture of a link preview is a `card`, and its account is 0. */
export const purposes = { post: 0, avatar: 1, header: 2, card: 3 } as const
/**
 * Values of `media.state`. `detached`: the post was deleted, and another post may use the picture. `scheduled`: kept
 * for a scheduled post.
 */
export const states = { pending: 0, stored: 1, expired: 2, detached: 3, scheduled: 4 } as const

export const mediumOf = (stored: StoredMedium): Media => ({ ...stored, id: BigInt(stored.id) as MediaId })

export const mediaOf = (stored: StoredMedia): ReadonlyArray<Media> => (stored ?? []).map(mediumOf)

export const mediumText = (media: Media): string =>
  JSON.stringify({ ...media, description: storableOrNull(media.description), id: String(media.id) })

/** Returns the changed details of a picture as JSON, to merge into the stored ones. */
export const changeText = ({ description, focus, preview }: Omit<MediaEdit, "id">): string =>
  JSON.stringify({
    ...preview,
    ...(description === undefined ? {} : { description: storableOrNull(description) }),
    ...(focus === undefined ? {} : { focus })
  })

const storableOrNull = (text: string | null): string | null => text === null ? null : storable(text)
