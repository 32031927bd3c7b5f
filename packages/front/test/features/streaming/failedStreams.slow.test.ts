import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { withLog } from "../../fixtures/WithLog.ts"

const breakTable = (table) => SqlClient.SqlClient.use((sql) => sql`ALTER TABLE ${sql(table)} RENAME TO broken`)

const withFailureLog = (use) =>
  withLog((logged) => withFront((client) => use(client, () => JSON.stringify(logged(Logs.names.requestFailed)))))

describe("the log names the database error", () => {
  it.live("that ends an open stream", () =>
    withFailureLog(Effect.fnUntraced(function*(client, failures) {
      const ann = yield* client.signUp("ann")
      const stream = yield* Streams.serverSent(client.base, "/api/x/stream", ann.token)
      yield* breakTable("post_changes")
      yield* Streams.ended(stream)
      assert.include(failures(), "post_changes")
    })))

  it.live.each([
    { name: "a WebSocket", open: (base, path, token) => Streams.socket(base, path, { token }) },
    { name: "server-sent events", open: Streams.serverSent }
  ])(
    "that refuses $name, but not a client's mistake",
    ({ open }) =>
      withFailureLog(Effect.fnUntraced(function*(client, failures) {
        const refusal = (letter) => Effect.flip(open(client.base, "/api/v1/streaming/user", letter.repeat(43)))
        assert.include((yield* refusal("a")).message, "401")
        assert.strictEqual(failures(), "[]")
        yield* breakTable("oauth_tokens")
        assert.include((yield* refusal("b")).message, "503")
        assert.include(failures(), "oauth_tokens")
      }))
  )
})
