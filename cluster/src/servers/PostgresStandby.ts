/** Makes a streaming standby of an embedded PostgreSQL that runs. The embedded build has no `pg_basebackup`. */
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { chown, stat, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { copyFolder } from "./PostgresFolder.ts"

/** `cp` fails if the server deletes a file meanwhile. */
const copiesMax = 5

const writeInto = async (folder: string, files: Readonly<Record<string, string>>): Promise<void> => {
  const { gid, uid } = await stat(folder)
  for (const [name, text] of Object.entries(files)) {
    await writeFile(join(folder, name), text, { mode: 0o600 })
    await chown(join(folder, name), uid, gid)
  }
}

/** Replaces the folder `to`. `EmbeddedPostgres.start` then runs the standby there. `url` must be one for TCP. */
export const copy = (primary: { readonly folder: string; readonly url: string }, to: string) =>
  Effect.gen(function*() {
    // A backup ends with its session.
    const connection = yield* (yield* SqlClient.SqlClient).reserve
    const run = (statement: string) => connection.executeValues(statement, [])
    yield* run("SELECT pg_backup_start('standby', true)::text")
    yield* Effect.retry(Effect.tryPromise(() => copyFolder(primary.folder, to)), { times: copiesMax - 1 })
    const [row] = yield* run("SELECT labelfile FROM pg_backup_stop(false)")
    yield* Effect.tryPromise(() =>
      writeInto(join(to, "data"), {
        backup_label: String(row![0]),
        "standby.signal": "",
        "postgresql.auto.conf": `primary_conninfo = '${primary.url}'\n`
      })
    )
  }).pipe(
    Effect.scoped,
    Effect.provide(Client.operatorLayer({ url: Redacted.make(primary.url), applicationName: "rookery standby" }), {
      local: true
    })
  )
