/** The doctor on a weight of 0 for `similar_likes`, with databases of each origin. */
import { assert, inject, it } from "@effect/vitest"
import { migrate, migrateTo } from "@rookery/store/db/Migrate"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { onDatabase } from "../releases/SchemaText.ts"
import { examine } from "./Examine.ts"

const name = 'Weights of "For you"'
const off = { FOR_YOU_WEIGHT_SIMILAR_LIKES: "0" }
const warns = /^warning .*related_posts still ranks.*→ set FOR_YOU_WEIGHT_RELATED_POSTS to 0/

const lineFor = (env: Readonly<Record<string, string>>) => Effect.map(examine(env), ({ line }) => line(name))

it.live.each(
  [
    ["of 0.3", ["0068_for_you"], /^ok .*also turns related_posts off/],
    ["of 0.4 that came from 0.3", ["0068_for_you", "0097_webhooks"], warns],
    ["that is new", [], warns]
  ] as const
)("judges a database %s the same before and after the upgrade", ([, schemas, expected]) =>
  Effect.gen(function*() {
    const url = yield* TestDatabase.make({
      serverUrl: inject("postgresUrl"),
      template: "empty",
      migrate: () => Effect.void
    })
    for (const schema of schemas) {
      yield* onDatabase(url)(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.withTransaction(migrateTo(schema))))
    }
    assert.match(yield* lineFor({ ...off, DATABASE_URL: url }), expected)
    yield* onDatabase(url)(migrate)
    assert.match(yield* lineFor({ ...off, DATABASE_URL: url }), expected)
  }), 120_000)

it.live("warns while the embedded database is stopped, and says nothing once both weights are set", () =>
  Effect.gen(function*() {
    assert.match(yield* lineFor(off), warns)
    assert.match(yield* lineFor({ ...off, FOR_YOU_WEIGHT_RELATED_POSTS: "5" }), /^no check/)
    assert.match(yield* lineFor({}), /^no check/)
  }))
