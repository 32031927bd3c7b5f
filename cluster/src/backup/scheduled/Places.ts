/** Opens the place that an address names. */
import { bucketAddressForm, bucketAddressOf, hasScheme } from "@rookery/config/internal/BackupSettings"
import {
  asBackupBucket,
  backupKeyProblems,
  type Configuration,
  ConfigurationError
} from "@rookery/config/internal/Load"
import { Effect } from "effect"
import { resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import { bucket } from "../../programs/DeriveBucket.ts"
import * as BucketPlace from "./BucketPlace.ts"
import * as FolderPlace from "./FolderPlace.ts"

/** Sends no request, and creates nothing. */
export const at = Effect.fnUntraced(function*(address: string, configuration: Configuration) {
  if (!hasScheme(address)) return FolderPlace.make(resolve(address), configuration)
  const found = bucketAddressOf(address)
  if (found === undefined) return yield* new AdminError({ message: `the address must be ${bucketAddressForm}` })
  const problems = backupKeyProblems(configuration)
  if (problems.length > 0) return yield* new ConfigurationError({ problems })
  const settings = bucket({ ...asBackupBucket(configuration), s3Bucket: found.bucket })
  return BucketPlace.make(settings, found.path, configuration.backupS3PartMegabytes)
})

export const ofSettings = Effect.fnUntraced(function*(configuration: Configuration) {
  if (configuration.backupTo !== undefined) return yield* at(configuration.backupTo, configuration)
  return yield* new AdminError({ message: "BACKUP_TO is not set: run this with the settings of the server" })
})
