/** `rookery backups rehearse` */
import { load } from "@rookery/config/Load"
import * as Keyring from "@rookery/store/secrets/Keyring"
import { Clock, Console, Effect, Option, Schema } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import { AdminError } from "../../admin/AdminError.ts"
import { duration } from "../../admin/Figures.ts"
import { pathArgument, pathFlag } from "../../admin/PathArgument.ts"
import * as Destinations from "../../backup/scheduled/Destinations.ts"
import * as Keys from "../../secrets/Keys.ts"
import { acceptLostMedia, findAndCheck, identity, toggle, withLostMedia } from "./Backup.ts"

const flags = {
  file: Argument.optional(pathArgument("file", "as for restore. Default: this cell's newest nightly backup")),
  identity,
  acceptLostMedia,
  serve: toggle("serve", "keep the copy running on 127.0.0.1, until Ctrl-C"),
  port: Flag.Int("port").pipe(
    Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 65_535 }))),
    Flag.optional,
    Flag.withDescription("like --serve, on this port instead of a free one")
  ),
  folder: pathFlag("in").pipe(
    Flag.optional,
    Flag.withDescription("a folder with space for the copy. Default: DATA_DIR")
  )
}

export const command = Command.make(
  "rehearse",
  flags,
  Effect.fnUntraced(function*({ file, folder, identity, port, serve }) {
    const configuration = yield* load
    const address = Option.isSome(file) ? file.value : (yield* Destinations.ofSettings(configuration)).address
    const { checked } = yield* findAndCheck(address, identity, configuration.datacenter)
    const ageMillis = (yield* Clock.currentTimeMillis) - Date.parse(checked.header.createdAt)
    yield* Console.log(
      ageMillis < 0 ? "its time is in the future: a clock is wrong" : `it is ${duration(ageMillis)} old`
    )
    const keyring = Keys.keyringOf(configuration)
    const missing = Keys.missingOf(keyring, checked.header.keys ?? [])
    if (missing.length > 0) {
      return yield* new AdminError({ message: `${checked.path} needs ${Keyring.describeMissing(keyring, missing)}` })
    }
    // Imported lazily: the module loads the whole server, which the nightly backup does not need.
    const Rehearsal = yield* Effect.promise(() => import("../../backup/restore/Rehearsal.ts"))
    yield* Rehearsal.run(checked, {
      folder: Option.getOrElse(folder, () => configuration.dataDir),
      port: Option.getOrElse(port, () => serve ? 0 : undefined)
    })
    yield* Console.log("the rehearsal has succeeded, and its copy is deleted")
  }, withLostMedia)
).pipe(Command.withDescription("Try a backup: restore it into a scratch folder, and start a copy that sends nothing"))
