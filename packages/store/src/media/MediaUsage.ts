/** Finds out what each object in the media store is for. */
import * as Media from "@rookery/domain/media/Media"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, texts } from "../db/Statement.ts"
import { purposes } from "./MediaRows.ts"
import { type ListedObject, MediaStore } from "./MediaStore.ts"

const objectsPerStep = 1_000

/**
 * `unused`: the sweep will delete it. `orphan`: it has no row, so nothing will delete it; a restore leaves such
 * objects. `remote`: another datacenter with the same bucket stored it. `reported`: a copy that is kept for moderators.
 */
export type Use = "post" | "profile" | "unused" | "orphan" | "remote" | "reported"

export interface UsedObject extends ListedObject {
  readonly use: Use
  readonly username: string | null
}

/**
 * An upload writes its row before its objects. So an object that was listed and has no row afterwards is not an upload
 * in progress.
 */
const withUses = Effect.fnUntraced(function*(objects: ReadonlyArray<ListedObject>) {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<Pick<UsedObject, "use" | "username">>`
    SELECT a.username, CASE
      WHEN EXISTS (SELECT FROM kept_files WHERE copy = i.key) THEN 'reported'
      WHEN m.id IS NULL THEN CASE WHEN is_remote(i.id) THEN 'remote' ELSE 'orphan' END
      WHEN m.expires_at IS NOT NULL THEN 'unused'
      WHEN m.purpose IN (${purposes.post}, ${purposes.card}) THEN 'post' ELSE 'profile' END AS use
    FROM unnest(${int8s(objects.map(({ key }) => Media.idOf(key)))}, ${texts(objects.map(({ key }) => key))})
      WITH ORDINALITY AS i (id, key, place)
    LEFT JOIN media m ON m.id = i.id LEFT JOIN accounts a ON a.id = m.account ORDER BY i.place`
  return objects.map((object, i): UsedObject => ({ ...object, ...rows[i]! }))
})

/** All objects, in batches. */
export const usedObjects = Stream.unwrap(
  Effect.map(MediaStore, ({ list }) => Stream.mapEffect(Stream.grouped(list, objectsPerStep), withUses))
)
