/** `rookery database` */
import { load } from "@rookery/config/Load"
import * as Contents from "@rookery/store/backup/Contents"
import { Console, Effect } from "effect"
import { Command } from "effect/cli"
import { existsSync } from "node:fs"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { embeddedFolder, findRunning } from "../../admin/Database.ts"
import * as ServerText from "../../backup/restore/ServerText.ts"

const show = Effect.gen(function*() {
  const summary = yield* Contents.summary
  yield* Console.log(yield* ServerText.describe)
  // `rookery install` reads these lines.
  if (summary !== undefined) yield* Console.log(`schema: ${summary.schema}\naccounts: ${summary.accounts}`)
}).pipe(AdminLayer.withAnySchema({ mustExist: true }))

export const command = Command.make(
  "database",
  {},
  Effect.fnUntraced(function*() {
    const configuration = yield* load
    const exists = (yield* findRunning(configuration)) !== undefined ||
      existsSync(embeddedFolder(configuration.dataDir))
    yield* exists ? show : Console.log(`${yield* ServerText.location} has no database`)
  })
).pipe(Command.withDescription("Show which database commands use, and its schema. It does not migrate it"))
