/** One ordinary route's statement is slow: it waits for a lock on the table of read markers. */
import { assert, describe, it } from "@effect/vitest"
import * as ConnectionQueue from "@rookery/store/admission/ConnectionQueue"
import { Effect, Fiber, Latch } from "effect"
import { SqlClient } from "effect/sql"
import { counterOf } from "../fixtures/CounterOf.ts"
import { type Client, eventually, withFront, withFronts } from "../fixtures/FrontFixture.ts"

/** A busy event loop refuses nobody here, since other tests share the cores. */
const options = {
  limits: { requestWaitMillisMax: 60_000, connectionWaitMillisMax: 100 },
  settings: { exemptAddresses: ["127.0.0.1"] }
}
const crowdSize = ConnectionQueue.shedThreshold + 40
const route = "/api/v1/notifications/unread_count"
/** Its statement reads the marker of notifications. No front caches the count for one sender. */
const unreadCount = `${route}?account_id=1`

/** Locks a table, and returns what ends that. */
const lock = Effect.fnUntraced(function*(table: string) {
  const sql = yield* SqlClient.SqlClient
  const locked = yield* Latch.make()
  const holding = Effect.all([
    sql`SET LOCAL idle_in_transaction_session_timeout = 0`,
    sql`LOCK TABLE ${sql(table)}`,
    locked.open,
    Effect.never
  ])
  const fiber = yield* Effect.forkScoped(sql.withTransaction(holding))
  yield* locked.await
  return Fiber.interrupt(fiber)
})

const blocked = (count: number) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    eventually(
      sql`SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'relation'`,
      (rows) => rows.length === count
    ))

const queued = (count: number) => eventually(Effect.sync(ConnectionQueue.waiting), (now) => now === count)

const active = (count: number) =>
  eventually(Effect.sync(() => counterOf("rookery_http_requests_active")), (now) => now === count)

/** Sends requests at once. `replies` grows as they are answered. */
const crowd = Effect.fnUntraced(function*(request: ReturnType<Client["call"]>, size = crowdSize) {
  const replies = []
  const one = Effect.map(request, (reply) => void replies.push(reply))
  const fiber = yield* Effect.forkScoped(Effect.all(Array(size).fill(one), { concurrency: "unbounded" }))
  const counts = () => [200, 503].map((wanted) => replies.filter(({ status }) => status === wanted).length)
  return { replies, counts: Effect.map(Fiber.join(fiber), counts) }
})

/** Sends a request, and returns what makes its client disconnect. */
const leaving = (client: Client, path: string, token: string, json?: object) => {
  const left = new AbortController()
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" }
  const write = json && { method: "POST", body: JSON.stringify(json) }
  const ended = fetch(client.base + path, { headers, signal: left.signal, ...write }).catch(({ name }) => name)
  return Effect.promise(async () => {
    left.abort()
    assert.strictEqual(await ended, "AbortError")
  })
}

describe("while one route's statement is slow", () => {
  it.live("Home, posting and logging in go on, and the route's crowd is refused", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, app] = [yield* client.signUp("ann"), yield* client.register()]
        const refusals = () => counterOf(`rookery_postgres_pool_refused_total{route="${route}"}`)
        const before = refusals()
        const unlock = yield* lock("markers")
        const { counts, replies } = yield* crowd(client.call("GET", unreadCount, ann))
        yield* blocked(2)

        const login = {
          ...app,
          grant_type: "password",
          username: "ann",
          password: "correct horse",
          scope: "read write"
        }
        const { access_token: token } = yield* client.ok("POST", "/oauth/token", { json: login })
        const post = yield* client.post({ ...ann, token }, "still here")
        const home = client.ok("GET", "/api/v1/timelines/home", { token })
        assert.strictEqual((yield* home)[0].id, post.id)

        const refused = crowdSize - 2 - ConnectionQueue.shedThreshold
        yield* eventually(home, () => replies.length === refused)
        assert.match(replies[0].headers.get("retry-after"), /^[0-9]+$/)
        yield* unlock
        const [answered, allRefused] = yield* counts
        assert.deepStrictEqual([answered, allRefused, refusals() - before], [crowdSize - refused, refused, refused])
      }), options))

  it.live("writes that have begun finish, and new ones are refused before they begin", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const write = (body) => client.call("POST", "/api/v1/markers", { ...ann, ...body })
        const unlock = yield* lock("markers")
        const { counts } = yield* crowd(write({ json: { home: { last_read_id: "1" } } }))
        // An invalid write needs no connection, and `blocked` shows the queue that Postgres answers others.
        yield* eventually(Effect.andThen(blocked(2), write({ raw: "{" })), ({ status }) => status === 503)
        yield* unlock
        const [answered, refused] = yield* counts
        assert.isAbove(answered, ConnectionQueue.shedThreshold)
        // Each write that was made has raised the version.
        const last = yield* write({ json: { home: { last_read_id: "2" } } })
        assert.deepStrictEqual([answered + refused, last.body.home.version], [crowdSize, answered + 1])
      }), options))

  it.live("a read stops when its client has gone, and a write finishes", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const unlock = yield* lock("markers")
        const readers = Array.from({ length: 5 }, () => leaving(client, unreadCount, ann.token))
        yield* Effect.andThen(blocked(2), queued(3))
        yield* Effect.all(readers)
        yield* Effect.andThen(queued(0), blocked(0))

        const writer = leaving(client, "/api/v1/markers", ann.token, { home: { last_read_id: "7" } })
        yield* Effect.all([blocked(1), writer, client.ok("GET", "/api/v1/timelines/home", ann), blocked(1), unlock])
        yield* eventually(
          client.ok("GET", "/api/v1/markers?timeline[]=home", ann),
          ({ home }) => home?.last_read_id === "7"
        )
      }), options))

  it.live("an abandoned read has a second to finish, and its cancellation closes no connection", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const ann = yield* client.signUp("ann")
        yield* lock("markers")
        const sentAt = performance.now()
        const leave = leaving(client, unreadCount, ann.token)
        const [{ pid }] = yield* blocked(1)
        yield* Effect.andThen(leave, active(0))
        assert.isAbove(performance.now() - sentAt, 900)
        yield* blocked(0)
        assert.lengthOf(yield* sql`SELECT FROM pg_stat_activity WHERE pid = ${pid}::int`, 1)
      }), options))

  it.live("a shared load goes on when the client that began it has gone (I13)", () =>
    withFronts(2, ([client, cold]) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const path = `/api/v1/statuses/${(yield* client.post(ann, "read by two")).id}`
        const gone = () => counterOf('rookery_http_requests_total{route="/api/v1/statuses/:id",status="499"}')
        const before = gone()
        // Another front has nothing in its caches.
        const unlock = yield* lock("posts")
        const first = leaving(cold, path, ann.token)
        yield* active(1)
        const { counts } = yield* crowd(cold.call("GET", path), 1)
        yield* active(2)
        yield* Effect.andThen(first, eventually(Effect.sync(gone), (now) => now === before + 1))
        yield* unlock
        assert.deepStrictEqual(yield* counts, [1, 0])
      }), options))

  it.live("nobody is refused if load shedding is off", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const unlock = yield* lock("markers")
        const { counts } = yield* crowd(client.call("GET", unreadCount, ann))
        yield* active(crowdSize)
        yield* Effect.all([Effect.replicateEffect(Effect.delay(blocked(2), 50), 5), unlock])
        assert.deepStrictEqual(yield* counts, [crowdSize, 0])
      }), { ...options, limits: { ...options.limits, requestWaitMillisMax: Infinity } }))
})
