/** Computes what `npm run migrations` writes. */
import * as Client from "@rookery/store/db/Client"
import { migrateOnly } from "@rookery/store/db/Migrate"
import { finishWhileLocked } from "@rookery/store/db/online/OnlineChanges"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { isGenerated } from "./Files.ts"
import * as Functions from "./Functions.ts"
import * as FunctionSources from "./FunctionSources.ts"
import { schemaText } from "./SchemaText.ts"

/** Migrates the empty database at `url`. Returns the statements of the generated migration, and `schema.sql`. */
export const generate = (url: string) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* migrateOnly((name) => !isGenerated(name))
    const statements = yield* Functions.changesTo(FunctionSources.read())
    yield* sql.withTransaction(Effect.gen(function*() {
      for (const statement of statements) yield* sql.unsafe(statement)
      yield* finishWhileLocked(sql, "all tables")
    }))
    return { statements, schema: yield* schemaText }
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "migrations" })))
