/** A folder or a bucket with backups. A name may have folders. */
import type { Effect, Stream } from "effect"
import type { AdminError } from "../../admin/AdminError.ts"
import type { Source } from "../Source.ts"
import type { File } from "./Names.ts"

export interface Place {
  readonly address: string
  /** The files that are directly in it. */
  readonly list: Effect.Effect<ReadonlyArray<File>, AdminError>
  /** The files at any depth of one of its folders, with their paths from the place. */
  readonly listBelow: (folder: string) => Stream.Stream<File, AdminError>
  /** The file appears only when it is whole. */
  readonly write: <E, R>(name: string, bytes: Stream.Stream<Uint8Array, E, R>) => Effect.Effect<void, E | AdminError, R>
  /** Removes what writes of this name have left that did not finish. */
  readonly abort: (name: string) => Effect.Effect<void, AdminError>
  /** The same for all names in a folder. */
  readonly abortBelow: (folder: string) => Effect.Effect<void, AdminError>
  readonly source: (file: Pick<File, "name">) => Source
  /** A missing file is no error. */
  readonly remove: (name: string) => Effect.Effect<void, AdminError>
}
