/** `rookery media …` */
import { MediaStore } from "@rookery/store/media/MediaStore"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { type Use, type UsedObject, usedObjects } from "@rookery/store/media/MediaUsage"
import { Console, Effect, Stream } from "effect"
import { Command, Flag } from "effect/cli"
import { SqlClient } from "effect/sql"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import { bytes, count } from "../admin/Figures.ts"
import { withSteps } from "../admin/ProgressBar.ts"

const LARGEST_SHOWN = 10

const labels: Readonly<Record<Use, string>> = {
  post: "in posts",
  profile: "in profiles",
  unused: "unused, deleted soon",
  reported: "kept for reports",
  orphan: "orphans",
  remote: "of other datacenters"
}

type Sums = Map<string, { readonly files: number; readonly size: number }>

const add = (sums: Sums, name: string, { size }: UsedObject): void => {
  const sum = sums.get(name) ?? { files: 0, size: 0 }
  sums.set(name, { files: sum.files + 1, size: sum.size + size })
}

const largest = (sums: Sums): string =>
  [...sums].sort(([, a], [, b]) => b.size - a.size).slice(0, LARGEST_SHOWN)
    .map(([name, { files, size }]) =>
      `${name.padEnd(31)} ${count(files).padStart(11)} files ${bytes(size).padStart(10)}`
    ).join("\n")

/** Keys come in the order of their first two hexadecimal digits, which gives the progress. */
const forEachBatch = <E>(use: (objects: ReadonlyArray<UsedObject>) => Effect.Effect<void, E>) =>
  withSteps((onStep) =>
    Stream.runForEach(usedObjects, (objects) => {
      onStep("files", Number.parseInt(objects[0]!.key.slice(0, 2), 16) / 256)
      return use(objects)
    })
  )

const usage = Command.make("usage", {}, () =>
  Effect.gen(function*() {
    const byUse: Sums = new Map()
    const byAccount: Sums = new Map()
    yield* forEachBatch((objects) =>
      Effect.sync(() => {
        for (const object of objects) {
          add(byUse, "all", object)
          add(byUse, labels[object.use], object)
          if (object.username !== null) add(byAccount, `@${object.username}`, object)
        }
      })
    )
    yield* Console.log(
      byUse.size === 0 ? "there are no pictures" : `${largest(byUse)}\n\n${largest(byAccount)}`.trimEnd()
    )
  }).pipe(AdminLayer.withMedia, AdminLayer.withDatabase)).pipe(
    Command.withDescription("Show the space that pictures take, by their use and for the largest accounts")
  )

const deleteOrphans = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT 1 FROM accounts LIMIT 1`).length === 0) {
    return yield* new AdminError({
      message:
        "this database has no accounts, so all files seem to be orphans: set DATA_DIR or DATABASE_URL as for the server"
    })
  }
  const store = yield* MediaStore
  const deleted: Sums = new Map()
  yield* forEachBatch((objects) => {
    const orphans = objects.filter(({ use }) => use === "orphan")
    for (const orphan of orphans) add(deleted, "deleted orphans", orphan)
    return store.remove(orphans.map(({ key }) => key))
  })
  yield* Console.log(deleted.size === 0 ? "there are no orphans" : largest(deleted))
})

const clean = Command.make("clean", {
  orphans: Flag.Boolean("orphans").pipe(
    Flag.withDefault(false),
    Flag.withDescription("also delete files that this database does not know; `media usage` counts them")
  )
}, ({ orphans }) =>
  Effect.gen(function*() {
    let total = 0
    for (let deleted = yield* sweepMedia; deleted > 0; deleted = yield* sweepMedia) total += deleted
    yield* Console.log(`deleted expired pictures: ${count(total)}`)
    if (orphans) yield* deleteOrphans
  }).pipe(AdminLayer.withMedia, AdminLayer.withStores)).pipe(Command.withDescription("Delete expired pictures now"))

export const command = Command.make("media").pipe(
  Command.withDescription("Show and free the space that pictures take"),
  Command.withSubcommands([usage, clean])
)
