/** Settings for pictures, video and audio: where they are stored, how large they may be, and their conversion. */
import { boolean, integer, oneOf, optional, path, secret, type Setting, text, url } from "./Setting.ts"

export const word = (name: string, doc: string, fallback = "") =>
  text(name, {
    fallback,
    doc,
    allowed: "up to 255 letters, digits, dots, hyphens, underscores and plus or equals signs",
    pattern: /^[A-Za-z0-9._+=-]+$/,
    lengthMax: 255
  })

/** Characters. Amazon promises no limit; its tokens usually have under 4,096. */
const tokenMax = 16_384

const anyPath = { allowed: "a path of at most 4096 characters", pattern: /^[^\0]+$/, lengthMax: 4_096 }

export const media = {
  mediaStore: oneOf("MEDIA_STORE", ["folder", "s3"], {
    fallback: "folder",
    doc: "Where pictures are stored: in a folder, which all members of a cluster must share, or in an S3 bucket"
  }),
  mediaFolder: path("MEDIA_FOLDER", {
    fallback: "",
    doc: "The folder for pictures. Default: `media` in DATA_DIR",
    ...anyPath
  }),
  mediaBaseUrl: url("MEDIA_BASE_URL", ["http:", "https:"], {
    example: "https://media.example.org",
    doc: "Start of the URLs of public pictures. Set it if a CDN serves PUBLIC_URL/media. Default: PUBLIC_URL/media"
  }),
  mediaMaxBytes: integer("MEDIA_MAX_BYTES", 65_536, 67_108_864, {
    fallback: 41_943_040,
    doc: "Maximum size of an uploaded picture, in bytes"
  }),
  diskReserveMegabytes: optional(
    integer("DISK_RESERVE_MEGABYTES", 0, 100_000_000, {
      fallback: 1_024,
      doc: "Free space on a disk at which uploads, imports and backups stop, and which a split must leave"
    }),
    "a fifth of the disk, at most 1024"
  ),
  videoMaxBytes: integer("VIDEO_MAX_BYTES", 0, 2_147_483_648, {
    fallback: 103_809_024,
    doc: "Maximum size of an uploaded video or audio file, in bytes. 0 turns them off"
  }),
  ffmpegPath: path("FFMPEG_PATH", {
    fallback: "ffmpeg",
    doc:
      "The program that converts video and audio, with `ffprobe` beside it. A name without a folder is found in PATH",
    ...anyPath
  }),
  videoConversions: integer("VIDEO_CONVERSIONS", 0, 64, {
    fallback: 1,
    doc: "Conversions that one front runs at the same time. With 0 it leaves them to other fronts"
  }),
  videoSecondsMax: integer("VIDEO_SECONDS_MAX", 1, 3_600, { fallback: 1_800, doc: "Time limit of one conversion" }),
  videoMegabytesMax: integer("VIDEO_MEGABYTES_MAX", 128, 65_536, {
    fallback: 1_536,
    doc: "Memory limit of one ffmpeg process, on Linux"
  }),
  videoNiceness: integer("VIDEO_NICENESS", 0, 19, {
    fallback: 19,
    doc: "Priority of conversions, as for `nice`. 19 is the lowest"
  }),
  videoWorkFolder: path("VIDEO_WORK_FOLDER", {
    fallback: "",
    doc:
      "A local folder for uploads that arrive and videos that are being converted. Default: the system's temporary folder",
    ...anyPath
  }),
  s3Endpoint: url("S3_ENDPOINT", ["http:", "https:"], {
    example: "https://s3.example.org",
    doc: "URL of the S3 service, without the bucket. Default: Amazon S3 in S3_REGION"
  }),
  s3Bucket: word("S3_BUCKET", "Name of the S3 bucket, which must exist"),
  s3Region: word("S3_REGION", "Region of the S3 service", "us-east-1"),
  s3AccessKeyId: word(
    "S3_ACCESS_KEY_ID",
    "Access key of the S3 service. It must allow reading, writing and deleting objects. Leave it out to use a role"
  ),
  s3SecretAccessKey: secret("S3_SECRET_ACCESS_KEY", "Secret of the access key"),
  s3SessionToken: secret("S3_SESSION_TOKEN", "Session token, if the access key is a temporary one", tokenMax),
  s3PathStyle: boolean("S3_PATH_STYLE", {
    fallback: false,
    doc: "Whether the bucket is in the path of URLs instead of the host name. Most self-hosted S3 services need this"
  })
}

/** A platform sets these for all its programs, also for a Rookery without S3. So almost any text is allowed. */
const line = (name: string, doc: string, fallback = ""): Setting<string> =>
  text(name, { fallback, doc, allowed: "one line", pattern: /^\P{Cc}+$/u, lengthMax: 4_096 })

const announced = (name: string, doc: string): Setting<string | undefined> => optional(line(name, doc), "")

/** All but the first have the names that Amazon's platforms set. */
export const roles = {
  s3InstanceRole: boolean("S3_INSTANCE_ROLE", {
    fallback: false,
    doc: "Whether to ask the metadata service of an EC2 instance for the credentials of its role"
  }),
  awsMetadataEndpoint: announced("AWS_EC2_METADATA_SERVICE_ENDPOINT", "URL of that service. Default: its IPv4 address"),
  awsRoleArn: announced("AWS_ROLE_ARN", "The role to assume with a web identity"),
  awsWebIdentityTokenFile: announced("AWS_WEB_IDENTITY_TOKEN_FILE", "The file with the token of the web identity"),
  awsRoleSessionName: line("AWS_ROLE_SESSION_NAME", "The name under which Amazon logs the use of that role", "rookery"),
  awsStsEndpoint: announced(
    "AWS_ENDPOINT_URL_STS",
    "URL of STS, which checks the token. Default: Amazon's in S3_REGION"
  ),
  awsContainerPath: announced("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "Path of the credentials at the agent of ECS"),
  awsContainerUrl: announced("AWS_CONTAINER_CREDENTIALS_FULL_URI", "URL of the credentials of a container"),
  awsContainerToken: secret("AWS_CONTAINER_AUTHORIZATION_TOKEN", "Authorization header for that URL", tokenMax),
  awsContainerTokenFile: announced(
    "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
    "A file with that header, which wins over it"
  )
}

type Values<Group> = { readonly [K in keyof Group]: Group[K] extends Setting<infer A> ? A : never }

/** Which kind of role gives the credentials for S3. Undefined if any part of an access key is set, or no role is. */
export const roleKindOf = (
  given: Omit<Values<typeof media & typeof roles>, "diskReserveMegabytes">
): "web identity" | "container" | "instance" | undefined => {
  if (given.s3AccessKeyId !== "" || (given.s3SecretAccessKey ?? given.s3SessionToken) !== undefined) return undefined
  if (given.awsRoleArn !== undefined && given.awsWebIdentityTokenFile !== undefined) return "web identity"
  if ((given.awsContainerPath ?? given.awsContainerUrl) !== undefined) return "container"
  return given.s3InstanceRole ? "instance" : undefined
}
