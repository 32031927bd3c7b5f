/** Settings for pictures: where they are stored, and how large they may be. */
import { boolean, integer, oneOf, path, secret, text, url } from "./Setting.ts"

const word = (name: string, doc: string, fallback = "") =>
  text(name, {
    fallback,
    doc,
    allowed: "up to 255 letters, digits, dots, hyphens, underscores and plus or equals signs",
    pattern: /^[A-Za-z0-9._+=-]+$/,
    lengthMax: 255
  })

export const media = {
  mediaStore: oneOf("MEDIA_STORE", ["folder", "s3"], {
    fallback: "folder",
    doc: "Where pictures are stored: in a folder, which all members of a cluster must share, or in an S3 bucket"
  }),
  mediaFolder: path("MEDIA_FOLDER", {
    fallback: "",
    doc: "The folder for pictures. Default: `media` in DATA_DIR",
    allowed: "a path of at most 4096 characters",
    pattern: /^[^\0]+$/,
    lengthMax: 4_096
  }),
  mediaBaseUrl: url("MEDIA_BASE_URL", ["http:", "https:"], {
    example: "https://media.example.org",
    doc:
      "Start of the URLs of pictures. Set it if a CDN serves PUBLIC_URL/media or the bucket. Default: PUBLIC_URL/media"
  }),
  mediaMaxBytes: integer("MEDIA_MAX_BYTES", 65_536, 67_108_864, {
    fallback: 41_943_040,
    doc: "Maximum size of an uploaded picture, in bytes"
  }),
  s3Endpoint: url("S3_ENDPOINT", ["http:", "https:"], {
    example: "https://s3.example.org",
    doc: "URL of the S3 service, without the bucket. Default: Amazon S3 in S3_REGION"
  }),
  s3Bucket: word("S3_BUCKET", "Name of the S3 bucket, which must exist"),
  s3Region: word("S3_REGION", "Region of the S3 service", "us-east-1"),
  s3AccessKeyId: word(
    "S3_ACCESS_KEY_ID",
    "Access key of the S3 service. It must allow reading, writing and deleting objects"
  ),
  s3SecretAccessKey: secret("S3_SECRET_ACCESS_KEY", "Secret of the access key"),
  s3PathStyle: boolean("S3_PATH_STYLE", {
    fallback: false,
    doc: "Whether the bucket is in the path of URLs instead of the host name. Most self-hosted S3 services need this"
  })
}
