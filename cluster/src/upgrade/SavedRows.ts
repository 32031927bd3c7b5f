/**
 * The files with the rows of the embedded database from before a migration. They have content that people delete later,
 * so they are few and short-lived (docs/community/deletion.md).
 */
import * as DeletionPause from "@rookery/store/internal/clock/DeletionPause"
import { Clock, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { existsSync } from "node:fs"
import { readdir, rm, stat, utimes } from "node:fs/promises"
import { join, resolve } from "node:path"

export const KEPT_DAYS = 7
/** With two, the rows from before a bad upgrade outlive the attempt to correct it with the next one. */
const KEPT_FILES = 2
const DAY_MS = 86_400_000

export const fileOf = (dataDir: string, schema: string): string => join(folderOf(dataDir), `${schema}.backup`)

export const folderOf = (dataDir: string): string => resolve(dataDir, "before-upgrade")

/** Deletes those that are too old or too many, and drafts that a crash has left. Other files stay. */
export const expire = Effect.fnUntraced(function*(dataDir: string) {
  const folder = folderOf(dataDir)
  if (!existsSync(folder)) return
  const now = yield* Clock.currentTimeMillis
  yield* Effect.tryPromise(async () => {
    const names = (await readdir(folder)).filter((name) => /^\d{4}_\w{1,100}\.backup(?:\.part)?$/.test(name))
    const files = await Promise.all(
      names.map((name) => join(folder, name)).map(async (path) => ({ path, age: now - (await stat(path)).mtimeMs }))
    )
    let whole = 0
    for (const { age, path } of files.sort((one, other) => one.age - other.age)) {
      const limit = path.endsWith(".part") ? DAY_MS : ++whole > KEPT_FILES ? -Infinity : KEPT_DAYS * DAY_MS
      if (age > limit) await rm(path, { force: true })
      // The clock was ahead, and the file would stay until that time has come.
      else if (age < -DAY_MS) await utimes(path, new Date(now), new Date(now))
    }
  })
}, Effect.catch(({ cause }) => Effect.logWarning("the rows from before an upgrade could not be deleted", cause)))

/** For a running server: after a jump of the clock, the files only seem old. */
export const expireUnlessPaused = (dataDir: string): Effect.Effect<void, SqlError.SqlError, SqlClient.SqlClient> =>
  Effect.gen(function*() {
    if (!existsSync(folderOf(dataDir))) return
    if (yield* DeletionPause.allows(yield* SqlClient.SqlClient, KEPT_DAYS * DAY_MS)) yield* expire(dataDir)
  })
