/** Fills in `media.bytes` where the writer left it out: an earlier release, a link preview, a failed conversion. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operation } from "../db/Statement.ts"
import type { StoreError } from "../StoreError.ts"
import { states } from "./MediaRows.ts"
import { MediaStore } from "./MediaStore.ts"

/** Rows in one step, and steps in one call. With a bucket, each object takes a request. */
const perStep = 100
const stepsMax = 20

interface Row {
  readonly id: bigint
  readonly objects: ReadonlyArray<string>
}

export const measureSome: Effect.Effect<void, StoreError, MediaStore | SqlClient.SqlClient> = Effect.gen(function*() {
  const [sql, store] = [yield* SqlClient.SqlClient, yield* MediaStore]
  const sizeOf = (key: string) =>
    Effect.map(store.get(key, { last: 1 }), (found) => {
      found?.bytes.destroy()
      return found?.total ?? 0
    })
  const bytesOf = ({ objects }: Row) =>
    Effect.map(Effect.forEach(objects, sizeOf), (sizes) => BigInt(sizes.reduce((sum, size) => sum + size, 0)))
  for (let step = 0; step < stepsMax; step++) {
    const rows = yield* operation(
      "MediaSizes.find",
      sql<Row>`
      SELECT id, objects FROM media
      WHERE bytes IS NULL AND state <> ${states.expired} AND (state <> ${states.pending} OR failure IS NOT NULL)
      ORDER BY id DESC LIMIT ${perStep}`
    )
    if (rows.length === 0) return
    const sizes = yield* Effect.forEach(rows, bytesOf, { concurrency: 4 })
    // It never waits for a row, so it cannot deadlock with a post that attaches several.
    yield* operation(
      "MediaSizes.save",
      sql`
      WITH free AS MATERIALIZED (
        SELECT id, s.bytes FROM media m
          JOIN unnest(${int8s(rows.map(({ id }) => id))}, ${int8s(sizes)}) AS s (id, bytes) USING (id)
        WHERE m.bytes IS NULL FOR NO KEY UPDATE OF m SKIP LOCKED
      )
      UPDATE media m SET bytes = free.bytes FROM free WHERE m.id = free.id`
    )
  }
})
