/**
 * Copies deleted accounts, groups and posts from a backup into the present database. The backup is restored into a
 * scratch folder first, which also migrates it. The present database changes in one transaction.
 */
import * as NodeServices from "@effect/platform-node/NodeServices"
import { load } from "@rookery/config/Load"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as BringBack from "@rookery/store/backup/bringBack/BringBack"
import * as Plan from "@rookery/store/backup/bringBack/Plan"
import * as Preparation from "@rookery/store/backup/bringBack/Preparation"
import { int8s } from "@rookery/store/db/Statement"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Console, Context, Effect } from "effect"
import { Prompt } from "effect/cli"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import { rm, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { isatty } from "node:tty"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { withSteps } from "../../admin/ProgressBar.ts"
import * as CellFolder from "../../local/CellFolder.ts"
import { FILES_AT_ONCE } from "../media/MediaEntries.ts"
import * as Restore from "../Restore.ts"
import * as Scratch from "../restore/Scratch.ts"
import * as Listing from "./Listing.ts"
import * as Names from "./Names.ts"

type Media = MediaStore["Service"]

export const requireStoppedSingleServer = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT FROM gossip_datacenters WHERE NOT own`).length > 0) {
    return yield* new AdminError({
      message:
        "bring-back does not work with several datacenters or cells: the others keep a record of each deletion, " +
        "and would delete again what has returned"
    })
  }
  yield* Restore.whileStopped(Effect.void)
})

const has = (media: Media, key: string) =>
  Effect.map(media.get(key), (object) => {
    object?.bytes.destroy()
    return object !== undefined && object.total > 0
  })

/** The present store may still have a file, as when the backup was made without media. */
const findLost = (media: ReadonlyArray<Preparation.Medium>, saved: Media, present: Media) => {
  const isThere = (key: string) =>
    Effect.flatMap(has(saved, key), (found) => found ? Effect.succeed(true) : has(present, key))
  return Effect.filter(
    media,
    ({ objects }) => Effect.map(Effect.forEach(objects, isThere), (found) => found.includes(false)),
    { concurrency: FILES_AT_ONCE }
  )
}

/** The file passes through `folder`, since a video may not fit into memory. */
const copyFile = Effect.fnUntraced(function*(key: string, from: Media, to: Media, folder: string) {
  const object = yield* from.get(key)
  if (object === undefined) return
  const path = join(folder, randomUUID())
  yield* Effect.tryPromise(() => writeFile(path, object.bytes))
  yield* to.putFile(key, path)
  yield* Effect.tryPromise(() => rm(path))
})

const usernamesOf = Effect.fnUntraced(function*({ backup, present }: Plan.Databases, { posts }: Plan.Plan) {
  const authors = int8s([...new Set(posts.map(({ author }) => author))])
  const found = yield* Effect.forEach([backup, present], (sql) => sql<{ id: AccountId; username: string }>`
    SELECT id, username FROM accounts WHERE id = ANY(${authors})`)
  return new Map(found.flat().map(({ id, username }) => [id, username]))
})

const confirm = Effect.gen(function*() {
  if (!isatty(0)) return yield* new AdminError({ message: "nothing was brought back: add --yes to do so" })
  if (yield* Prompt.Confirm({ message: "Bring these back?" })) return
  return yield* new AdminError({ message: "nothing was brought back" })
}).pipe(Effect.provide(NodeServices.layer))

export interface Options {
  readonly names: Names.Names
  /** The parent of the scratch folder. */
  readonly folder: string
  readonly asks: boolean
}

export const run = Effect.fnUntraced(function*(checked: Restore.Checked, { asks, folder, names }: Options) {
  const [live, present, media] = [yield* load, yield* SqlClient.SqlClient, yield* MediaStore]
  const stores = yield* AdminLayer.openStores
  const dataDir = yield* Scratch.make(folder)
  const scratch = yield* AdminLayer.openAnySchema({ mustExist: false }).pipe(
    CellFolder.withEnvironment({ DATA_DIR: dataDir, POSTGRES_PROGRAMS: live.postgresPrograms })
  )
  yield* withSteps((onStep) => Restore.restore(checked, { replace: false, onStep })).pipe(
    Effect.provide(scratch),
    CellFolder.withEnvironment({ DATA_DIR: dataDir }),
    Effect.raceFirst(Scratch.failAtDiskReserve(dataDir, live))
  )
  const databases = { present, backup: Context.get(scratch, SqlClient.SqlClient) }
  const savedMedia = Context.get(scratch, MediaStore)

  const selection = yield* Effect.provide(Names.selectionOf(databases, names), stores)
  const plan = yield* Plan.make(databases, selection)
  const { shardOf } = yield* Effect.provide(ShardDirectory.make, stores)
  yield* Preparation.prepare(databases.backup, plan, (id) => shardOf(`${id}`))
  const lost = yield* findLost(yield* Preparation.media(databases.backup), savedMedia, media)
  yield* Preparation.leaveOut(databases.backup, lost)

  if (names.after !== undefined) yield* Console.log(`looking at deletions after ${names.after.toISOString()}`)
  for (const line of Listing.linesOf(plan, lost, yield* usernamesOf(databases, plan))) yield* Console.log(line)
  if (selection.takesLogged) yield* Console.log(Listing.aboutLogged)
  const summary = Listing.summaryOf(plan)
  if (summary === "") return yield* new AdminError({ message: "there is nothing to bring back" })
  if (asks) yield* confirm

  const keys = (yield* Preparation.media(databases.backup)).flatMap(({ objects }) => objects)
  yield* Restore.whileStopped(Effect.andThen(
    withSteps((onStep) => BringBack.run(databases, plan, new Date(checked.header.createdAt), onStep)),
    // A key always names the same bytes, so a file that the store still has may be written again.
    Effect.forEach(keys, (key) => copyFile(key, savedMedia, media, dataDir), {
      concurrency: FILES_AT_ONCE,
      discard: true
    })
  ))
  yield* Console.log(`brought back ${summary}. You can start Rookery now`)
}, Effect.scoped)
