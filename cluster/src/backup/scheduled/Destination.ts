/** A folder or a bucket that stores backups. File names may contain slashes. */
import type { Effect, Stream } from "effect"
import type { AdminError } from "../../admin/AdminError.ts"
import type { Source } from "../Source.ts"
import type { File } from "./Names.ts"

export interface Destination {
  readonly address: string
  /** Lists the files at the top level. */
  readonly list: Effect.Effect<ReadonlyArray<File>, AdminError>
  /** Lists the files in a folder recursively, with paths relative to the destination. */
  readonly listBelow: (folder: string) => Stream.Stream<File, AdminError>
  /** Writes atomically: the file appears only when complete. */
  readonly write: <E, R>(name: string, bytes: Stream.Stream<Uint8Array, E, R>) => Effect.Effect<void, E | AdminError, R>
  /** Removes the temporary file or multipart uploads that unfinished writes of this name have left. */
  readonly abort: (name: string) => Effect.Effect<void, AdminError>
  /** Like `abort`, for all names in a folder. */
  readonly abortBelow: (folder: string) => Effect.Effect<void, AdminError>
  readonly source: (file: Pick<File, "name">) => Source
  /** A missing file is no error. */
  readonly remove: (name: string) => Effect.Effect<void, AdminError>
}
