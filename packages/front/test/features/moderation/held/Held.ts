/** The people and keyword rules of the tests of held posts. */
import { it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, type Someone, withFront } from "../../../fixtures/FrontFixture.ts"

export const queue = "x/admin/held_posts"
export const tomorrow = new Date(Date.now() + 86_400_000).toISOString()
export const [held, refused] = ["422 held_for_review", "422 keyword_refused"]

export const as = (client: Client, someone: Someone) => {
  const { id, token } = someone
  const ok = (request: string, json?: object) => {
    const [method, path] = request.split(" ")
    return client.ok(method, `/api/${path}`, { token, json })
  }
  /** Returns the status, and the code of an error. */
  const tries = (request: string, json?: object, headers = {}) => {
    const [method, path] = request.split(" ")
    return Effect.map(
      client.call(method, `/api/${path}`, { token, json, headers }),
      (answer) => `${answer.status} ${answer.headers.get("x-rookery-error") ?? ""}`.trim()
    )
  }
  return {
    ...someone,
    ok,
    tries,
    writes: (json: object, key?: string) => tries("POST v1/statuses", json, key ? { "idempotency-key": key } : {}),
    posts: ok(`GET v1/accounts/${id}/statuses`),
    unpublished: ok("GET v1/scheduled_statuses"),
    told: Effect.map(
      ok("GET v1/notifications?types[]=review.pending&types[]=review.approval&types[]=review.rejection"),
      (list) => list.map(({ type }) => type)
    )
  }
}

/** Makes a moderator, and rules that hold "casino" and refuse "pills". */
export const moderatorIn = Effect.fnUntraced(function*(client: Client, sql: SqlClient.SqlClient) {
  const mona = as(client, yield* client.signUpWith("mona", "read write follow admin:read admin:write"))
  yield* sql`UPDATE accounts SET role = 'moderator' WHERE id = ${BigInt(mona.id)}`
  const addRules = Effect.all([
    mona.ok("POST x/admin/keywords", { keyword: "casino", action: "hold" }),
    mona.ok("POST x/admin/keywords", { keyword: "pills", action: "refuse" })
  ])
  const count = Effect.map(mona.ok("GET x/admin/overview"), ({ held_posts }) => held_posts)
  return { ...mona, addRules, count, waiting: mona.ok(`GET ${queue}`) }
})

const castOf = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const [ann, bob] = [as(client, yield* client.signUp("ann")), as(client, yield* client.signUp("bob"))]
  const published = eventually(
    sql`SELECT FROM scheduled_posts WHERE attempt_at <= now() + interval '1 hour'`,
    (rows) => rows.length === 0
  )
  return { ann, bob, client, mona: yield* moderatorIn(client, sql), published, sql }
})

export const test = (name: string, body) =>
  it.live(name, () => withFront((client) => Effect.flatMap(castOf(client), Effect.fnUntraced(body))), 90_000)
