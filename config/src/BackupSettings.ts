/** The settings of scheduled backups. */
import { word } from "./MediaSettings.ts"
import * as Paths from "./Paths.ts"
import { boolean, integer, list, optional, secret, type Setting, text, url } from "./Setting.ts"

export interface BucketAddress {
  readonly bucket: string
  /** The rest, without slashes at its ends. */
  readonly path: string
}

/** Whether a text is meant as a URL, and so not as the path of a folder. */
export const hasScheme = (address: string): boolean => /^[A-Za-z][A-Za-z0-9+.-]{1,20}:\//.test(address)

/** Reads `s3://BUCKET/PATH`. Its characters need no escaping in a URL, on which stores disagree. */
export const bucketAddressOf = (address: string): BucketAddress | undefined => {
  if (!address.toLowerCase().startsWith("s3://")) return undefined
  const [bucket, ...path] = address.slice("s3://".length).split("/").filter((part) => part !== "")
  const isValid = (part: string) => /^[\w.-]{1,255}$/.test(part) && part !== "." && part !== ".."
  return bucket !== undefined && [bucket, ...path].every(isValid) ? { bucket, path: path.join("/") } : undefined
}

export const bucketAddressForm = "s3://BUCKET/PATH with letters, digits, dots, hyphens and underscores"

const backupTo: Setting<string | undefined> = {
  name: "BACKUP_TO",
  doc: "Where the server stores a backup every night. Without it, see BACKUP_LOCAL",
  fallback: undefined,
  allowed: `a folder, or ${bucketAddressForm}`,
  read: (given) => {
    const address = Paths.expand(given)
    const isValid = hasScheme(address) ? bucketAddressOf(address) !== undefined : /^\P{Cc}{1,800}$/u.test(address)
    return isValid ? address : undefined
  },
  show: (address) => address ?? ""
}

const publicKeys = list("BACKUP_PUBLIC_KEY", (key) => /^age1[02-9ac-hj-np-z]{58}$/.test(key), {
  countMax: 16,
  allowed: "up to 16 public keys of age (age1…), separated by commas",
  doc: "Encrypts backups, so that only a private key opens them. `rookery backups new-key` makes a pair"
})

export const backups = {
  backupTo,
  backupLocal: optional(
    boolean("BACKUP_LOCAL", {
      fallback: true,
      doc: "Without BACKUP_TO, the embedded database is backed up into DATA_DIR/nightly-backups"
    }),
    "true, unless BACKUP_WARN_DAYS is 0"
  ),
  backupAt: text("BACKUP_AT", {
    fallback: "02:00",
    allowed: "a time of day in UTC such as 02:00",
    pattern: /^([01][0-9]|2[0-3]):[0-5][0-9]$/,
    lengthMax: 5,
    doc: "When it begins"
  }),
  backupKeep: integer("BACKUP_KEEP", 1, 400, { fallback: 3, doc: "How many nightly backups are kept" }),
  backupMediaPool: boolean("BACKUP_MEDIA_POOL", {
    fallback: false,
    doc: "Stores each media file once, in a folder beside the backups. Otherwise each backup has all media"
  }),
  backupWarnDays: optional(
    integer("BACKUP_WARN_DAYS", 0, 365, {
      fallback: 0,
      doc: "Age of the last backup at which the owner is told. 0 is never, for backups by other tools"
    }),
    "2 with BACKUP_TO, otherwise 8"
  ),
  // A wrong value is probably the private key, which must not reach a log.
  backupPublicKeys: { ...publicKeys, isSecret: true } as Setting<ReadonlyArray<string>>,
  backupS3Endpoint: url("BACKUP_S3_ENDPOINT", ["http:", "https:"], {
    example: "https://s3.example.org",
    doc: "Like S3_ENDPOINT, for backups"
  }),
  backupS3Region: word("BACKUP_S3_REGION", "Like S3_REGION", "us-east-1"),
  backupS3AccessKeyId: word("BACKUP_S3_ACCESS_KEY_ID", "Like S3_ACCESS_KEY_ID. It must also allow listing"),
  backupS3SecretAccessKey: secret("BACKUP_S3_SECRET_ACCESS_KEY", "Secret of the access key"),
  backupS3PathStyle: boolean("BACKUP_S3_PATH_STYLE", { fallback: false, doc: "Like S3_PATH_STYLE" }),
  backupS3PartMegabytes: integer("BACKUP_S3_PART_MEGABYTES", 5, 1_024, {
    fallback: 16,
    doc: "Size of the parts of an upload. A backup can have 10,000"
  })
}
