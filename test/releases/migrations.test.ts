/**
 * Released migrations never change: restoring a backup runs them again, and must get the schema that the backup had.
 */
import { assert, describe, expect, inject, it, vi } from "@effect/vitest"
import { migrations } from "@rookery/migrations/AllMigrations"
import * as Files from "@rookery/scripts/migrations/Files"
import { generate } from "@rookery/scripts/migrations/Generate"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import { createHash } from "node:crypto"
import { readdirSync, readFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { onDatabase } from "./OnDatabase.ts"
import { releases } from "./Releases.ts"

const { folder } = Files
const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".ts")).sort()

const withEmptyDatabase = (use) =>
  Effect.runPromise(
    TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }).pipe(
      Effect.flatMap(use),
      Effect.scoped
    )
  )

/** Runs a migration, and returns a checksum of its statements and their parameters. Comments around them may change. */
const checksumOf = Effect.fnUntraced(function*(name: string) {
  const hash = createHash("sha256")
  const record: Statement.Transformer = (statement) => {
    hash.update(JSON.stringify(statement.compile(), (_, value) => typeof value === "bigint" ? `${value}n` : value))
    return Effect.succeed(statement)
  }
  yield* Effect.provideService(migrations[name], Statement.CurrentTransformer, record)
  return `${hash.digest("hex")}  ${name}`
})

describe("migrations", () => {
  it("that are released run the SQL that they were released with", async ({ onTestFinished }) => {
    // Two of them store the time.
    const now = vi.spyOn(Date, "now").mockReturnValue(Date.UTC(2027, 0, 1))
    onTestFinished(() => now.mockRestore())
    const released = Object.keys(migrations).filter((name) => name <= releases.at(-1)!.schema)
    const found = await withEmptyDatabase((url) =>
      onDatabase(url)(
        Effect.flatMap(SqlClient.SqlClient, (sql) => sql.withTransaction(Effect.forEach(released, checksumOf)))
      )
    )
    const frozen = readFileSync(new URL("./migrations.sha256", import.meta.url), "utf8").trimEnd().split("\n")
    expect(found, "write a new migration instead of changing a released one").toEqual(frozen)
  })

  it("import nothing that may change", () => {
    const outside = files.flatMap((file) =>
      [...readFileSync(join(folder, file), "utf8").matchAll(/(?:from|import) "([^"\n]+)"$/gm)]
        .map(([, path]) => path!)
        .filter((path) => !/^effect(?:\/sql)?$/.test(path))
        .filter((path) => !path.startsWith(".") || !files.includes(join(dirname(file), path)))
        .map((path) => `${file} imports ${path}`)
    )
    assert.deepStrictEqual(outside, [])
  })

  it('and schema.sql are what "npm run migrations" writes for the functions.sql files', async () => {
    const { schema, statements } = await withEmptyDatabase(generate)
    expect(Files.isUpToDate(statements), 'run "npm run migrations"').toBe(true)
    expect(readFileSync(Files.listFile, "utf8"), 'run "npm run migrations"').toBe(Files.listText())
    expect(readFileSync(Files.schemaFile, "utf8"), 'run "npm run migrations"').toBe(schema)
  })
})
