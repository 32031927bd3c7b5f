/** `one.json` says where `rookery start` runs, so that the CLI can share its embedded database. */
import { Effect, Schema, type Scope } from "effect"
import { join } from "node:path"
import * as StateFile from "./StateFile.ts"

const SingleProcessEntry = Schema.Struct({
  pid: Schema.Int,
  postgresUrl: Schema.String,
  /** URL for clients. */
  url: Schema.String,
  /** Earlier releases do not write it. */
  publicUrl: Schema.optional(Schema.String),
  /** Describes the build of PostgreSQL. Earlier releases do not write it. */
  postgresBuild: Schema.optional(Schema.String)
})
export type SingleProcessEntry = typeof SingleProcessEntry.Type

const pathIn = (folder: string): string => join(folder, "one.json")

export const write = (folder: string, entry: SingleProcessEntry): Promise<void> =>
  StateFile.write(pathIn(folder), entry)

export const remove = (folder: string): Promise<void> => StateFile.remove(pathIn(folder))

/** Keeps the file until the scope closes. */
export const keep = (folder: string, entry: SingleProcessEntry): Effect.Effect<void, never, Scope.Scope> =>
  Effect.acquireRelease(Effect.promise(() => write(folder, entry)), () => Effect.promise(() => remove(folder)))

/** Undefined if no single process runs on this folder. */
export const read = (folder: string): Promise<SingleProcessEntry | undefined> =>
  StateFile.read(pathIn(folder), SingleProcessEntry)
