/**
 * The files with the rows of the database from before a migration or a restore. They have content that people delete
 * later, so they are short-lived (docs/community/deletion.md).
 */
import type { Configuration } from "@rookery/config/Load"
import * as DeletionPause from "@rookery/store/clock/DeletionPause"
import { Clock, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { existsSync } from "node:fs"
import { readdir, rm, stat, utimes } from "node:fs/promises"
import { dirname, join, resolve } from "node:path"

export const KEPT_DAYS = 7
/** With two, the rows from before a bad upgrade outlive the attempt to correct it with the next one. */
const KEPT_FILES = 2
const DAY_MS = 86_400_000

export const fileOf = (dataDir: string, schema: string): string => join(folderOf(dataDir), `${schema}.backup`)

/** The schema of 0.11. From that release on, going back needs `--exact`. Earlier releases refuse the flag. */
const FIRST_WITH_EXACT = "0175"

/** The arguments with which the release that has `schema` goes back to a backup. `file` is quoted for the shell. */
export const restoreArguments = (schema: string, file: string): string =>
  `restore --replace ${file}${schema >= FIRST_WITH_EXACT ? " --exact" : ""}`

export const folderOf = (dataDir: string): string => resolve(dataDir, "before-upgrade")

const folderBeforeRestores = (dataDir: string): string => resolve(dataDir, "before-restore")

/** The cells of a site may be restored from one data folder. */
export const fileBeforeRestore = ({ dataDir, datacenter }: Configuration, millis: number): string =>
  join(
    folderBeforeRestores(dataDir),
    `${`${new Date(millis).toISOString()}_${datacenter}`.replaceAll(/\W/g, "_")}.backup`
  )

export const isBeforeRestore = ({ dataDir }: Configuration, file: string): boolean =>
  dirname(resolve(file)) === folderBeforeRestores(dataDir)

/** Deletes those that are too old or too many, and drafts that a crash has left. Other files stay. */
const expireIn = Effect.fnUntraced(function*(folder: string, keptFiles: number) {
  if (!existsSync(folder)) return
  const now = yield* Clock.currentTimeMillis
  yield* Effect.tryPromise(async () => {
    const names = (await readdir(folder)).filter((name) => /^\d{4}_\w{1,100}\.backup(?:\.part)?$/.test(name))
    const files = await Promise.all(
      names.map((name) => join(folder, name)).map(async (path) => ({ path, age: now - (await stat(path)).mtimeMs }))
    )
    let whole = 0
    for (const { age, path } of files.sort((one, other) => one.age - other.age)) {
      const limit = path.endsWith(".part") ? DAY_MS : ++whole > keptFiles ? -Infinity : KEPT_DAYS * DAY_MS
      if (age > limit) await rm(path, { force: true })
      // The clock was ahead, and the file would stay until that time has come.
      else if (age < -DAY_MS) await utimes(path, new Date(now), new Date(now))
    }
  })
}, Effect.catch(({ cause }) => Effect.logWarning("saved rows could not be deleted", cause)))

/** Of several restores in a row, the first one has saved what matters. So their number has no limit. */
export const expire = (dataDir: string): Effect.Effect<void> =>
  Effect.andThen(expireIn(folderOf(dataDir), KEPT_FILES), expireIn(folderBeforeRestores(dataDir), Infinity))

/** For a running server: after a jump of the clock, the files only seem old. */
export const expireUnlessPaused = (dataDir: string): Effect.Effect<void, SqlError.SqlError, SqlClient.SqlClient> =>
  Effect.gen(function*() {
    if (![folderOf(dataDir), folderBeforeRestores(dataDir)].some(existsSync)) return
    if (yield* DeletionPause.allows(yield* SqlClient.SqlClient, KEPT_DAYS * DAY_MS)) yield* expire(dataDir)
  })
