import { assert, it } from "@effect/vitest"
import { followerCacheLoads } from "@rookery/observe/Metrics"
import { Array as Arrays, Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { homeOf } from "../../fixtures/Groups.ts"
import * as Streams from "../../fixtures/Streams.ts"

/** Of the front, the runner and their jobs. */
let statements = 0
const counted = (statement) => Effect.as(Effect.sync(() => statements++), statement)

it.live(
  "a crowd follows and leaves in shared statements, and its bells ring from the background",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const names = Arrays.makeBy(221, (n) => `person${n}`)
        const [star, ...fans] = yield* Effect.forEach(names, client.signUp, { concurrency: 4 })
        const all = (act) => Effect.forEach(fans, act, { concurrency: 100 })
        const allHomesAre = (ids) =>
          all((fan) => Effect.map(homeOf(client, fan), (home) => assert.deepEqual(home, ids)))
        const storm = Effect.fnUntraced(function*(action, followers) {
          const [before, loads] = [statements, followerCacheLoads.value]
          const path = `/api/v1/accounts/${star.id}`
          const answers = yield* all(({ token }) =>
            client.ok("POST", `${path}/${action}`, { token, json: { notify: true } })
          )
          yield* drain(sql, "outbox")
          assert.isAtMost((statements - before) / fans.length, 2.5, action)
          assert.isAtMost(followerCacheLoads.value - loads, 2, "the edges arrive in sequence")
          assert.lengthOf(answers.filter(({ following }) => following), followers)
          assert.strictEqual((yield* client.ok("GET", path)).followers_count, followers)
        })

        const earlier = yield* client.post(star, "earlier")
        yield* allHomesAre([])
        yield* storm("follow", fans.length)
        yield* allHomesAre([earlier.id])

        const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user:notification", fans[0])
        const { id } = yield* client.post(star, "news")
        yield* Streams.events(stream, "notification", 1)
        yield* drain(sql, "notification_fanouts")
        assert.lengthOf(yield* sql`SELECT FROM notifications WHERE object = ${BigInt(id)}`, fans.length)

        yield* storm("unfollow", 0)
        yield* allHomesAre([])
      })
    ).pipe(Effect.provideService(Statement.CurrentTransformer, counted)),
  120_000
)
