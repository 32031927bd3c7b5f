/** Webhooks of the single process, managed with the command. */
import { PgClient } from "@effect/sql-pg"
import { assert, inject, it } from "@effect/vitest"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Redacted } from "effect"
import { ask, makeToken, startOne } from "./One.ts"
import * as Program from "./Program.ts"

const postCount = 12

const scenario = Effect.fnUntraced(function*(DATABASE_URL: string) {
  const [sql, dataDir, receiver] = [yield* PgClient.PgClient, yield* Program.folder, yield* WebhookReceiver.start]
  const env = { DATABASE_URL, DATA_DIR: dataDir, WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1" }
  const webhooks = Effect.fnUntraced(function*(args, code, says) {
    const ended = yield* Program.run("rookery", ["webhooks", ...args], env)
    assert.match(ended.output, says)
    assert.strictEqual(ended.code, code, ended.output)
    return ended
  })
  const { one, url } = yield* startOne(dataDir, env)
  const token = yield* makeToken(env, "ada")
  const added = yield* webhooks(["add", receiver.url, "--events", "status.created"], 0, /added webhook/)
  const [id] = /\d{15,}/.exec(added.output.replace(added.stdout, ""))
  receiver.secret = added.stdout.trim()

  // Some deliveries are under way when the process dies, and the others still wait.
  receiver.answer = () => {}
  const post = (_, n) =>
    Effect.map(ask(`${url}/api/v1/statuses`, token, { status: `post ${n}` }), ({ body }) => body.id)
  const posts = yield* Effect.forEach(Array.from({ length: postCount }), post)
  yield* receiver.until((events) => events.length > 0)
  one.kill("SIGKILL")
  yield* one.ended
  const unanswered = receiver.events().map((event) => event.id)
  receiver.requests.length = 0
  receiver.answer = (response) => response.end()

  yield* startOne(dataDir, env)
  // A minute passes, so the claims of the dead process expire.
  yield* sql`UPDATE webhook_deliveries SET due_at = due_at - interval '1 minute'`
  yield* receiver.until((events) => events.length >= postCount)
  assert.sameMembers(receiver.events().map(({ data }) => data.id), posts)
  assert.includeMembers(receiver.events().map((event) => event.id), unanswered)

  yield* webhooks(["deliveries", id], 0, /status.created +delivered +200/)
})

it.live("kill -9 during deliveries loses none", () =>
  Effect.scoped(Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    yield* Effect.provide(scenario(url), PgClient.layer({ url: Redacted.make(url) }))
  })), 240_000)
