/** `commands/backup` for programs that were written against a release. */
import { AdminError } from "../src/admin/AdminError.ts"
import { count } from "../src/admin/Figures.ts"
import type { Counts } from "./Backup.ts"

export * from "../src/commands/backup/Backup.ts"

/** @public */
export const lacksMedia = ({ missing, missingKey }: Counts): AdminError =>
  new AdminError({
    message: `the backup lacks ${count(missing)} files of pictures that were not found, such as ${missingKey}: ` +
      "give this command the same MEDIA_STORE and MEDIA_FOLDER as the server"
  })
