/** Describes the entity of MediaJson.ts, and the files behind it. */
import {
  about,
  Count,
  Decimal,
  each,
  entity,
  file,
  Id,
  notModified,
  Null,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Url
} from "../../http/Output.ts"

const size = { width: Count, height: Count, size: Text, aspect: Decimal }

const optionalSize = () => ({
  width: optional(Count),
  height: optional(Count),
  size: optional(Text),
  aspect: optional(Decimal)
})

export const MediaAttachment = entity("MediaAttachment", "A picture, a video, an audio file or another file", () => ({
  id: Id,
  type: about(
    oneOf(["image", "gifv", "video", "audio", "unknown"]),
    "`gifv` is a video without sound, and `unknown` has `file`"
  ),
  url: about(orNull(Url), "Null until a clip is converted. That of a file expires, unless everybody may read its post"),
  preview_url: Url,
  ...each(["remote_url", "preview_remote_url", "text_url"], Null),
  meta: object({
    original: object({
      ...optionalSize(),
      frame_rate: optional(Text),
      duration: optional(Decimal),
      bitrate: optional(Decimal)
    }),
    small: object(size),
    focus: about(optional(object({ x: Decimal, y: Decimal })), "The point to keep in a cropped picture, from -1 to 1"),
    ...optionalSize(),
    length: optional(Text),
    duration: about(optional(Decimal), "Seconds"),
    fps: optional(Count)
  }),
  description: about(orNull(Text), "A file without one has its name here"),
  blurhash: Text,
  file: optional(object({
    name: Text,
    size: about(Count, "In bytes"),
    format: about(Text, "The usual ending for its content, such as `pdf`"),
    mime_type: Text
  }))
}))

export const storedFile = [
  file("*/*"),
  { ...file("*/*", "The part that the header `Range` names"), status: 206 },
  notModified
]
