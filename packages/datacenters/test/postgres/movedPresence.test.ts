/** A datacenter of 0.11 may send a person in both tables of presence. There, that means hidden. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as OwnData from "../../src/moves/OwnData.ts"
import * as Database from "./Database.ts"

it.live("a person who is hidden in a datacenter of 0.11 stays hidden after a move", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const [hidden, shown] = [yield* Database.account("hidden"), yield* Database.account("shown")]
    const receive = ({ id }, table) => sql.unsafe(OwnData.tables.get(table).write, [id, '[{"place": 1}]'])
    yield* receive(hidden, "presence_hidden")
    for (const person of [hidden, shown]) yield* receive(person, "presence_shown")
    assert.deepStrictEqual(yield* sql`SELECT account FROM presence_shown`, [{ account: shown.id }])
  }).pipe(Effect.provide(Database.makeLayer())))
