/** Opens the destination that an address names. */
import { bucketAddressForm, bucketAddressOf, hasScheme } from "@rookery/config/BackupSettings"
import { asBackupBucket, backupKeyProblems, type Configuration, ConfigurationError } from "@rookery/config/Load"
import { Effect } from "effect"
import { resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import { bucket } from "../../programs/DeriveBucket.ts"
import * as BucketDestination from "./BucketDestination.ts"
import * as FolderDestination from "./FolderDestination.ts"
import * as Local from "./Local.ts"

/** Sends no request, and creates nothing. */
export const at = Effect.fnUntraced(function*(address: string, configuration: Configuration) {
  if (!hasScheme(address)) return FolderDestination.make(resolve(address), configuration)
  const found = bucketAddressOf(address)
  if (found === undefined) return yield* new AdminError({ message: `the address must be ${bucketAddressForm}` })
  const problems = backupKeyProblems(configuration)
  if (problems.length > 0) return yield* new ConfigurationError({ problems })
  const settings = bucket({ ...asBackupBucket(configuration), s3Bucket: found.bucket })
  return BucketDestination.make(settings, found.path, configuration.backupS3PartMegabytes)
})

export const ofSettings = Effect.fnUntraced(function*(configuration: Configuration) {
  const address = Local.addressOf(configuration)
  if (address !== undefined) return yield* at(address, configuration)
  return yield* new AdminError({
    message: "BACKUP_TO is not set: set it to a folder or a bucket, here and for the server, to get nightly backups. " +
      'For a single backup, run "npm run rookery -- backup FILE"'
  })
})
