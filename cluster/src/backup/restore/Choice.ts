/**
 * A restore over a server's accounts undoes what members did to protect themselves, so it needs `--replace --exact`.
 * Without these flags, the operator is told the two things that a backup can do for a server that still has its data.
 */
import { hasScheme } from "@rookery/config/BackupSettings"
import { load } from "@rookery/config/Load"
import { hasData } from "@rookery/store/backup/Load"
import { schemaOf } from "@rookery/store/db/Migrate"
import { Clock, Effect } from "effect"
import { resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as BackupOwner from "../../admin/datacenters/BackupOwner.ts"
import { duration } from "../../admin/Figures.ts"
import { argumentsOf, type Flags, quote } from "../../programs/CommandLine.ts"
import * as ServerText from "./ServerText.ts"

/** What the operator has typed. The printed commands repeat it. */
export interface Request {
  /** The command up to the backup's address, such as `rookery site restore`. */
  readonly command: string
  readonly address: string
  readonly flags: Flags & { readonly replace: boolean; readonly exact: boolean; readonly identity: string | undefined }
}

interface Situation {
  /** What the database has. */
  readonly server: string
  readonly backup: { readonly path: string; readonly createdAt: string }
  readonly now: number
  /** The prefix of `bring-back`. Undefined with several datacenters. */
  readonly rookery: string | undefined
  /** As in `ServerText.command`. */
  readonly condition?: string
}

const absolute = (address: string): string => quote(hasScheme(address) ? address : resolve(address))

export const refusal = ({ address, command, flags }: Request, situation: Situation): AdminError => {
  const { backup: { createdAt, path }, condition = "", now, rookery, server } = situation
  const identity = flags.identity && resolve(flags.identity)
  const line = (start: string, file: string, more: Flags) =>
    `  ${start} ${absolute(file)} ${argumentsOf({ ...more, identity }).map(quote).join(" ")}`
  const paragraphs = [
    `the database is not empty: ${server}. Nothing was changed.`,
    `The backup is ${duration(Math.max(0, now - Date.parse(createdAt)))} old. Going back to it loses all newer posts ` +
    `and accounts, and undoes later deletions, narrowed audiences, blocks and changes of passwords. To go back, stop Rookery and run${condition}:`,
    line(command, address, { ...flags, replace: true, exact: true }),
    ...rookery === undefined ? ['With several datacenters or cells, "rookery bring-back" is not available.'] : [
      `To keep the server as it is, and only bring back what the staff, a command or an app has deleted since, ` +
      `run this with Rookery 0.12 or later${condition}:`,
      line(`${rookery} bring-back`, path, { deletedAfter: createdAt, acceptLostMedia: flags["acceptLostMedia"] })
    ],
    'To try the backup without a change, use "rookery backups rehearse".'
  ]
  return new AdminError({ message: paragraphs.join("\n\n") })
}

/** Fails unless the flags allow a restore to replace what the database has. */
export const requireMade = Effect.fnUntraced(function*(request: Request, backup: Situation["backup"]) {
  const { exact, replace } = request.flags
  // A database that is too damaged to say has data.
  if ((replace && exact) || !(yield* Effect.orElseSucceed(hasData, () => true))) return
  if ((yield* schemaOf) === undefined) {
    if (replace) return
    return yield* new AdminError({
      message:
        `the database is not empty: ${yield* ServerText.location} has the tables of another program. Choose an ` +
        "empty database with DATA_DIR or DATABASE_URL, or add --replace to drop these tables"
    })
  }
  const { condition, rookery } = yield* ServerText.command
  return yield* refusal(request, {
    server: yield* Effect.orElseSucceed(ServerText.describe, () => "its contents cannot be read"),
    backup,
    now: yield* Clock.currentTimeMillis,
    rookery: BackupOwner.isOneOfSeveral(yield* load) ? undefined : rookery,
    condition
  })
})
