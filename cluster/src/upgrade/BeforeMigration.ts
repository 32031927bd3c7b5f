/**
 * Saves the rows of the embedded database before it is migrated, since the earlier version refuses the new schema. The file
 * is a backup without media, which that version restores. It does not count as one of the server's backups.
 */
import type { Configuration } from "@rookery/config/Load"
import { outdatedSchema } from "@rookery/store/db/Migrate"
import { Console, Effect } from "effect"
import { resolve } from "node:path"
import { bytes } from "../admin/Figures.ts"
import { quote, rookery } from "../programs/CommandLine.ts"
import * as SafetyCopy from "./SafetyCopy.ts"
import * as SavedRows from "./SavedRows.ts"

const wayBack = (
  dataDir: string,
  schema: string,
  file: string,
  size: number
): string => `The rows (${
  bytes(size)
}) are kept for ${SavedRows.KEPT_DAYS} days. To go back to the earlier version, and lose what is written from now on,
stop Rookery, install that version again, and run this with it. Then delete the file.

  DATA_DIR=${quote(resolve(dataDir))} ${rookery} ${SavedRows.restoreArguments(schema, quote(file))}
`

/** Does nothing unless a migration is due. It writes to standard error, since scripts read the output of commands. */
export const saveRows = Effect.fnUntraced(function*(configuration: Configuration) {
  const { dataDir } = configuration
  const schema = yield* outdatedSchema
  if (schema === undefined) return
  yield* Console.error(`The database has the schema ${schema}. Saving its rows before the migration …`)
  const file = SavedRows.fileOf(dataDir, schema)
  const { write } = yield* Effect.promise(() => import("./RowsFile.ts"))
  yield* Effect.matchEffect(write(file), {
    onSuccess: (size) => Effect.andThen(Console.error(wayBack(dataDir, schema, file, size)), SavedRows.expire(dataDir)),
    onFailure: (error) => SafetyCopy.onFailure("upgrade", error, configuration)
  })
})
