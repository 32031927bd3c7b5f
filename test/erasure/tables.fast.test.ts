/** A new table that can hold text fails here until erasure clears it, or Tables.ts says why not (I22). */
import { assert, inject, it } from "@effect/vitest"
import { allTables } from "@rookery/store/internal/backup/Layout"
import * as TestCluster from "@rookery/testkit/internal/TestCluster"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { readFileSync } from "node:fs"
import * as Tables from "./Tables.ts"

const database = Layer.unwrap(
  Effect.map(TestCluster.database(inject("postgresUrl")), (url) => TestCluster.stores(url, "erasure test"))
)

const withoutText = ["bigint", "integer", "smallint", "boolean", "real", "float8", "date", "timestamptz", "xid8"]

it.live("every table with text or addresses is erased, or is a listed exception", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const types = `{${withoutText.flatMap((type) => [type, `${type}[]`]).join()}}`
    const found = yield* sql<{ name: string }>`
      WITH RECURSIVE cascading (id) AS (
        SELECT conrelid FROM pg_constraint WHERE confrelid IN ('accounts'::regclass, 'likes'::regclass) AND confdeltype = 'c'
        UNION SELECT conrelid FROM pg_constraint JOIN cascading ON confrelid = id AND confdeltype = 'c'
      )
      SELECT relname::text AS name FROM (${sql.literal(allTables)}) t WHERE t.oid NOT IN (TABLE cascading) AND EXISTS (
        SELECT FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0 AND NOT attisdropped
          AND atttypid <> ALL(${types}::text::regtype[]))`
    const { erased, erasedUnmarked, impersonal, kept, queues } = Tables
    const listed = [erased, erasedUnmarked, impersonal, queues, ...Object.values(kept)].flat()
    assert.deepStrictEqual(found.map(({ name }) => name).sort(), listed.sort())
  }).pipe(Effect.provide(database)))

it("the manual names each exception", () => {
  const manual = readFileSync(new URL("../../docs/community/deletion.md", import.meta.url), "utf8")
  assert.deepStrictEqual(Object.keys(Tables.kept).filter((words) => !manual.includes(words)), [])
})
