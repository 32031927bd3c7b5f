/** Renders pictures, clips and files as JSON entities of the client API. */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as Media from "@rookery/domain/media/Media"
import * as Audience from "@rookery/domain/posts/Audience"
import type { Post } from "@rookery/domain/posts/Post"
import type { Addresses } from "../../http/Addresses.ts"

const detail = ({ height, width }: Media.Size) => ({
  width,
  height,
  size: `${width}x${height}`,
  aspect: width / height
})

/** The route under which fronts serve pictures. */
export const path = "/media/:folder/:name"

/**
 * The URL of an object that everybody may load; attachments need {@link linksOf}. The object at a URL never changes.
 * Signed URLs avoid the CDN, which would not check them.
 */
export const urlOf = (key: string, { mediaQuery, mediaUrl, publicUrl, remoteMediaUrl }: Addresses): string => {
  const query = mediaQuery?.(key)
  return query === undefined
    ? `${remoteMediaUrl?.(Media.idOf(key)) ?? mediaUrl ?? `${publicUrl}/media`}/${key}`
    : `${publicUrl}/media/${key}?${query}`
}

/** The URLs with a ticket for a private group (GroupMedia.ts). They are this server's own, since a CDN would not check it. */
export const withTicket = (addresses: Addresses, ticket: string): Addresses => ({
  ...addresses,
  mediaQuery: (key) => [addresses.mediaQuery?.(key) ?? [], `ticket=${ticket}`].flat().join("&")
})

/**
 * Returns the function that makes the URLs of an attachment's objects. They expire unless everybody may read `post`.
 * Attached files avoid the CDN too, which would not give a file its name.
 */
export const linksOf = ({ id }: Media.Media, addresses: Addresses, post: Post | undefined) => {
  const { fileLinks, mediaQuery, publicUrl } = addresses
  const isOpen = post !== undefined && Audience.isOpen(Audience.of(post))
  const followersPost = post?.media.some((one) => one.id === id) === true && Audience.isFollowersOnly(Audience.of(post))
    ? post.id
    : undefined
  return (key: string): string => {
    if (isOpen && !Media.isAsUploaded(key)) return urlOf(key, addresses)
    const query = mediaQuery?.(key) ?? (isOpen ? undefined : fileLinks?.queryFor(key, followersPost))
    return `${publicUrl}/media/${key}${query === undefined ? "" : `?${query}`}`
  }
}

/** As `1:02:03.45`. */
const lengthOf = (seconds: number): string =>
  `${Math.floor(seconds / 3_600)}${new Date(seconds * 1_000).toISOString().slice(13, 22)}`

/** As a fraction, such as `30/1` or `2997/100`. */
const frameRateOf = (rate: number): string => {
  const hundredths = Math.round(rate * 100)
  return hundredths % 100 === 0 ? `${hundredths / 100}/1` : `${hundredths}/100`
}

const metaOf = ({ bitrate, frames, seconds: duration }: Media.Clip) => ({
  length: lengthOf(duration),
  duration,
  ...(frames && { ...detail(frames), fps: Math.round(frames.rate) }),
  original: { ...(frames && { ...detail(frames), frame_rate: frameRateOf(frames.rate) }), duration, bitrate }
})

/**
 * The `MediaAttachment` entity. Animations are of type `image` too, because they are not stored as video. `post` is
 * the post that has or had the attachment. A private group's post needs `addresses` with a ticket.
 */
export const entity = (media: Media.Media, addresses: Addresses, post?: Post) => {
  const { blurhash, clip, description, extension, file, focus, id, original, small, stem } = media
  const linkTo = linksOf(media, addresses, post)
  return {
    id: String(id),
    type: clip?.type ?? (file ? "unknown" as const : "image" as const),
    url: linkTo(file?.key ?? clip?.key ?? Media.keyOf(stem, "original", extension)),
    preview_url: linkTo(Media.keyOf(stem, "small", extension)),
    remote_url: null,
    preview_remote_url: null,
    text_url: null,
    meta: {
      ...(clip === undefined ? { original: detail(original) } : metaOf(clip)),
      small: detail(small),
      ...(focus === null ? {} : { focus })
    },
    // Mastodon's apps show nothing else about a file.
    description: description ?? file?.name ?? null,
    blurhash,
    ...file &&
      { file: { name: file.name, size: file.size, format: file.format, mime_type: FileFormats.typeOf(file.format) } }
  }
}
