/** Renders pictures as JSON entities of the client API. */
import * as Media from "@rookery/domain/media/Media"
import type { Addresses } from "../../http/Addresses.ts"

const detail = ({ height, width }: Media.Size) => ({
  width,
  height,
  size: `${width}x${height}`,
  aspect: width / height
})

/** The route under which fronts serve pictures. */
export const path = "/media/:folder/:name"

/** The URL of an object. The object at a URL never changes. Signed URLs avoid the CDN, which would not check them. */
export const urlOf = (key: string, { mediaQuery, mediaUrl, publicUrl, remoteMediaUrl }: Addresses): string => {
  const query = mediaQuery?.(key)
  return query === undefined
    ? `${remoteMediaUrl?.(Media.idOf(key)) ?? mediaUrl ?? `${publicUrl}/media`}/${key}`
    : `${publicUrl}/media/${key}?${query}`
}

/** The `MediaAttachment` entity. Animations are of type `image` too, because they are not stored as video. */
export const entity = (media: Media.Media, addresses: Addresses) => {
  const { blurhash, description, extension, focus, id, original, small, stem } = media
  return {
    id: String(id),
    type: "image",
    url: urlOf(Media.keyOf(stem, "original", extension), addresses),
    preview_url: urlOf(Media.keyOf(stem, "small", extension), addresses),
    remote_url: null,
    preview_remote_url: null,
    text_url: null,
    meta: { original: detail(original), small: detail(small), ...(focus === null ? {} : { focus }) },
    description,
    blurhash
  }
}
