import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import { withLog } from "../fixtures/WithLog.ts"

describe("a write that fails in an actor", () => {
  it.live("tells the reason to the log, and not to the client", () =>
    withLog((logged) =>
      withFront((client) =>
        Effect.gen(function*() {
          const { token } = yield* client.signUp("ann")
          yield* (yield* SqlClient
            .SqlClient)`ALTER TABLE write_keys ADD CONSTRAINT out_of_order CHECK (false) NOT VALID`
          const attempt = Effect.map(
            client.call("POST", "/api/v1/statuses", { token, json: { status: "hello" } }),
            ({ body, status }) => {
              assert.strictEqual(status, 503)
              assert.notInclude(JSON.stringify(body), "out_of_order")
              return JSON.stringify(logged(Logs.names.requestFailed))
            }
          )
          // On a busy machine, the time may be over before the actor has answered once.
          yield* eventually(attempt, (lines) => lines.includes("out_of_order"), 10_000)
        }), { limits: { writeMillisMax: 500 } })
    ))
})
