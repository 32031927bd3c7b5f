/** Holds the statements of a visit by somebody of whom the front has nothing in memory. One more needs a reason. */
import { assert, it } from "@effect/vitest"
import { readLog } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFronts } from "../fixtures/FrontFixture.ts"

/** Nothing expires or checks a home timeline meanwhile, however slow the machine is. */
const limits = { accountMillis: 600_000, tokenMillis: 600_000, homeCheckMillis: 600_000 }

it.live("a cold visit sends few statements, and its reads write nothing", () => {
  const { record, sent } = SentStatements.make()
  return withFronts(2, ([warm, cold]) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob, cat, dan, eve] = yield* Effect.forEach(["ann", "bob", "cat", "dan", "eve"], warm.signUp)
      const act = ({ token }, path) => warm.ok("POST", `/api/v1/${path}`, { token })
      yield* Effect.all([act(ann, `accounts/${bob.id}/follow`), act(ann, `accounts/${eve.id}/block`)])
      // The front has served somebody else, so it knows the runner.
      yield* cold.ok("POST", `/api/v1/statuses/${(yield* cold.post(eve, "hello")).id}/favourite`, { token: eve.token })
      const own = yield* Effect.forEach(["one", "two"], (text) => warm.post(ann, text))
      for (const { id } of own) yield* act(dan, `statuses/${id}/favourite`)
      const original = yield* warm.post(cat, "original")
      for (let i = 0; i < 8; i++) yield* warm.post(bob, `post ${i}`)
      yield* warm.post(bob, "hidden in home", { in_reply_to_id: original.id })
      for (const one of [dan, bob]) yield* act(one, `statuses/${original.id}/reblog`)
      yield* sql`UPDATE oauth_tokens SET used_at = now() - interval '9 days', created_at = now() - interval '9 days'`

      const settled = eventually(sql`SELECT FROM outbox`, (rows) => rows.length === 0)
      const costs = Effect.fnUntraced(function*(statements: number, method: string, path: string, json?: object) {
        yield* settled
        sent.length = 0
        const body = yield* cold.ok(method, `/api/${path}`, { token: ann.token, json })
        yield* settled
        const texts = sent.filter((text) => text !== "SELECT FROM outbox")
        if (statements > 0) assert.isNotEmpty(texts)
        assert.isAtMost(
          texts.length,
          statements,
          `${path}:\n${texts.map((text) => text.trim().slice(0, 100)).join("\n")}\n`
        )
        if (method === "GET") {
          assert.deepStrictEqual(texts.filter((text) => /\b(?:INSERT|UPDATE|DELETE)\b/.test(text)), [])
        }
        return body
      })
      yield* readLog(cold)
      const home = yield* costs(4, "GET", "v1/timelines/home?limit=5")
      assert.deepStrictEqual([home.length, home[0].reblog.id], [5, original.id])
      // One is for the name of the app, which all its users share.
      assert.lengthOf((yield* costs(4, "GET", "v2/notifications")).statuses, 2)
      yield* costs(0, "GET", `v1/statuses/${home[1].id}/context`)
      yield* costs(1, "POST", `v1/statuses/${home[1].id}/favourite`)
      yield* costs(1, "POST", "v1/statuses", { status: "back again" })
      yield* eventually(
        sql`SELECT FROM oauth_tokens WHERE account = ${BigInt(ann.id)} AND used_at > created_at`,
        (rows) => rows.length > 0
      )

      // Dan's repost is now in home too, though not on the page.
      yield* cold.ok("POST", `/api/v1/accounts/${dan.id}/follow`, { token: ann.token })
      yield* settled
      const [, second] = yield* cold.ok("GET", "/api/v1/timelines/home?limit=2", { token: ann.token })
      assert.deepStrictEqual([second.account.id, second.reblog.id], [dan.id, original.id])
    }), { limits }).pipe(record)
})

it.live("narrowed posts and comments cost a cold Home no more statements than posts for followers", () => {
  const { record, sent } = SentStatements.make()
  return withFronts(2, ([warm, cold]) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const statementsOf = Effect.fnUntraced(function*(name, write) {
        const [author, reader] = yield* Effect.forEach([name, `${name}_fan`], warm.signUp)
        yield* warm.ok("POST", `/api/v1/accounts/${author.id}/follow`, { token: reader.token })
        for (let i = 0; i < 5; i++) yield* write(author, reader)
        yield* eventually(sql`SELECT FROM outbox`, (rows) => rows.length === 0)
        yield* readLog(cold)
        sent.length = 0
        assert.lengthOf(yield* cold.ok("GET", "/api/v1/timelines/home", { token: reader.token }), 10)
        return sent.length
      })
      const plain = (...people) => Effect.forEach(people, (one) => warm.post(one, "hi", { visibility: "private" }))
      const commented = Effect.fnUntraced(function*(author, reader) {
        const { id } = yield* warm.post(author, "hasty")
        yield* warm.ok("PUT", `/api/x/statuses/${id}/audience?visibility=private`, { token: author.token })
        yield* warm.post(reader, "so true", { in_reply_to_id: id, visibility: "comment" })
      })
      // The first visit also finds the runner.
      yield* statementsOf("ann", plain)
      const usual = yield* statementsOf("bob", plain)
      assert.isAtMost(yield* statementsOf("cat", commented), usual)
    }), { limits }).pipe(record)
})
