/** Tests that the import commands store a text only if they know its encoding (I17). */
import { assert, inject, it } from "@effect/vitest"
import { AppStore } from "@rookery/store/apps/AppStore"
import * as Client from "@rookery/store/db/Client"
import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"

it.live("a file in a legacy encoding changes nothing, until --encoding names it", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const path = join(yield* Program.folder, "data")
    const run = Effect.fnUntraced(function*(command: ReadonlyArray<string>, content: Buffer, ...flags) {
      yield* Effect.promise(() => writeFile(path, content))
      return yield* Program.run("rookery", [...command, path, ...flags], { DATABASE_URL: url })
    })
    yield* Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* (yield* AppStore.make).add("recipes", { by: null, reason: "" })
      const accounts = sql`SELECT id::text, display_name FROM accounts ORDER BY username`
      const needsName = Effect.fnUntraced(function*(command, content, encoding, says) {
        const before = yield* accounts
        const refused = yield* run(command, content)
        assert.match(refused.output, /it is not UTF-8 text.*--encoding.*CSV UTF-8/)
        assert.strictEqual(refused.code, 1)
        assert.deepStrictEqual(yield* accounts, before)
        assert.include((yield* run(command, content, "--encoding", encoding)).output, says)
      })

      const importing = ["import", "--app", "recipes", "--skip-bad-lines"]
      const names = legacyNames.slice(0, 3)
      for (const [id, { encoding, name, save }] of names.entries()) {
        const file = save(`id,username,display_name\r\n${id},a${id},${name}\r\n`)
        yield* needsName(importing, file, encoding, "people: 1 imported")
      }
      const [{ encoding, name, save }] = names
      const people = yield* accounts
      assert.deepStrictEqual(people.map((row) => row.display_name), ["山田花子", "محمد", "Иван"])

      // The only bytes beyond ASCII come after many batches.
      const many = Array.from({ length: 20_000 }, (_, n) => `b${n},b${n},Bob\n`).join("")
      const late = yield* run(importing, save(`id,username,display_name\n${many}c,c,${name}\n`))
      assert.match(late.output, /line 20002: it is not UTF-8 text/)
      const unknown = yield* run(importing, save(name), "--encoding", "japanese")
      assert.match(unknown.output, /--encoding.*japanese.*the name of an encoding/s)
      assert.deepStrictEqual(yield* accounts, people)

      const scores = save(`id,influence,community\n${String(people[0].id)},1,${name}\n`)
      yield* needsName(["graph", "import-scores"], scores, encoding, "1 accounts in 1 communities")
      yield* needsName(["import-graph"], save(`# ${name}\n1 2\n`), encoding, "1 edges")
    }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })))
  }), 300_000)
