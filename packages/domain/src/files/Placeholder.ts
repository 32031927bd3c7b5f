/** The picture of an attachment that is a file. Earlier releases require one, and show it instead of the file. */
import type { Media, Picture } from "../media/Media.ts"

/** One colour. The hashes of uploaded pictures are longer. */
const blurhash = "004o1d"

const size = { width: 640, height: 360 }

export const pictureAt = (stem: string): Picture => ({ stem, extension: "webp", original: size, small: size, blurhash })

/** A sheet of paper on dark grey, as WebP in base64. */
export const base64 =
  "UklGRpYAAABXRUJQVlA4TIoAAAAvf8JZAA9wFNCjgB4FdP4DD24j22od3sgQvhIohdJoWR14EW30bUT/J6Cc/j+//nj+T07jdM7gPD3BuXAqJzmN0zmD8/QE58KpnOQ0TucMztMTnAuncpLTOJ0zOE9PcC6cyklO43TO4Dw9wblwKicPqZTJpc78NlSZXOrMb0OV3wue+QM+p/9PkAM="

/** Whether a process of an earlier release has passed the attachment on without its file. */
export const lacksFile = (media: Pick<Media, "blurhash" | "file">): boolean =>
  media.blurhash === blurhash && media.file === undefined
