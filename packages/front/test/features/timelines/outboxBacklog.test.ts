import { assert, it } from "@effect/vitest"
import * as ClientRequests from "@rookery/store/admission/ClientRequests"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"

const backlog = 600

it.live("a backlog is claimed in slices, and work that people wait for passes it (I1)", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const ann = BigInt((yield* client.signUp("ann")).id)
      const add = (
        kind: number,
        count: number,
        age = "0"
      ) => sql`INSERT INTO outbox (owner, kind, payload, claimed_until, created_at)
          SELECT ${ann}, ${kind}::int, '{"epoch": 0}', now(), now() - ${age}::text::interval
          FROM generate_series(1, ${count}::int)`
      const half = Effect.all([add(taskKinds.Transition, backlog / 4), add(taskKinds.Account, backlog / 4, "1 hour")])
      // In the middle, since claims begin at both ends.
      yield* sql.withTransaction(Effect.all([half, add(taskKinds.Unlocked, 1), half]))
      const state = sql`
        SELECT count(*) FILTER (WHERE kind = ${taskKinds.Unlocked}::int)::int AS urgent,
          count(*) FILTER (WHERE attempts = 0)::int AS untouched FROM outbox`
      const [{ untouched }] = yield* eventually(state, ([{ urgent }]) => urgent === 0)
      assert.isAbove(untouched, backlog / 2)
      yield* sql`DELETE FROM outbox WHERE attempts = 0 AND id % 10 <> 0`
      yield* drain(sql, "outbox")
    })
  ))

it.live("a backlog yields to the requests of clients, but not to health checks", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const before = ClientRequests.total()
      for (const path of ["/health", "/ready"]) {
        yield* Effect.promise(async () => (await fetch(client.base + path)).text())
      }
      assert.strictEqual(ClientRequests.total(), before)
      yield* client.ok("GET", "/api/v1/timelines/public")
      assert.strictEqual(ClientRequests.total(), before + 1)
    })
  ))
