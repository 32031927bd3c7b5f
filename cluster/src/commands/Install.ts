/** `rookery install` */
import { hasScheme } from "@rookery/config/BackupSettings"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"
import { join, resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { pathFlag } from "../admin/PathArgument.ts"
import { install } from "../install/Install.ts"
import * as Machine from "../install/Machine.ts"
import { packaged } from "../programs/Packaged.ts"
import { acceptLostMedia, exact, identity, toggle } from "./backup/Backup.ts"

const flags = {
  domain: Flag.String("domain").pipe(
    Flag.optional,
    Flag.withDescription("the server's domain, such as social.example. Needed only the first time")
  ),
  fronts: Flag.Int("fronts").pipe(
    Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 32 }))),
    Flag.optional,
    Flag.withDescription('use more cores, as "start --fronts" does; 0 returns to one process. Default: as installed')
  ),
  restore: pathFlag("restore").pipe(
    Flag.optional,
    Flag.withDescription(
      "recover a server: first restore this backup, or the newest in this folder or s3://BUCKET/PATH"
    )
  ),
  identity,
  replace: toggle("replace", "with --restore and --exact: replace the data of the installed server"),
  exact,
  withoutKey: toggle("without-key", "with --restore: give up the secrets of a lost ENCRYPTION_KEY"),
  acceptLostMedia,
  dryRun: Flag.Boolean("dry-run").pipe(Flag.withDefault(false), Flag.withDescription("show the plan; change nothing")),
  root: pathFlag("root").pipe(
    Flag.withDefault("/"),
    Flag.withDescription("install into the system in this folder, such as an image, and start nothing")
  )
}

export const command = Command.make(
  "install",
  flags,
  Effect.fnUntraced(function*({ domain, dryRun, fronts, identity, restore, root, ...toggles }) {
    if (Option.isNone(restore) && (identity !== undefined || Object.values(toggles).includes(true))) {
      return yield* new AdminError({
        message: "--identity, --replace, --exact, --without-key and --accept-lost-media need --restore"
      })
    }
    if (packaged === undefined) {
      return yield* new AdminError({
        message: 'this is a checkout: run "install" from the package. See "With systemd" in docs/operations/install.md'
      })
    }
    if (process.platform !== "linux") return yield* new AdminError({ message: "install needs Linux with systemd" })
    if (!dryRun && process.getuid?.() !== 0) return yield* new AdminError({ message: "install must run as root" })
    // The service must be able to enter the new folders.
    process.umask(0o022)
    const source = { ...packaged, folder: join(import.meta.dirname, "../../..") }
    const recovery = Option.map(restore, (address) => ({
      address: hasScheme(address) ? address : resolve(address),
      identity: identity && resolve(identity),
      ...toggles
    }))
    const options = {
      domain: Option.getOrUndefined(domain),
      fronts: Option.getOrUndefined(fronts),
      isDryRun: dryRun,
      restore: Option.getOrUndefined(recovery),
      shell: process.env
    }
    yield* Effect.tryPromise({
      try: () => install(Machine.at(root), source, options, console.log),
      catch: (cause) =>
        cause instanceof AdminError ? cause : new AdminError({
          message: `${reasonOf(cause)}. Correct that, and run this again as root`
        })
    })
  })
).pipe(
  Command.withDescription(
    "Make this machine a server with systemd, HTTPS and nightly backups; or upgrade or recover it"
  )
)
