import { assert, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import upgrade from "@rookery/store/db/migrations/0136_crowd_caching"
import * as ManyReplies from "@rookery/testkit/ManyReplies"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Front from "../../../src/Front.ts"
import * as OtherDatacenters from "../../../src/OtherDatacenters.ts"
import { makeClient, settingsOf, withFront } from "../../fixtures/FrontFixture.ts"

it.live("a server that began before 0.7 reads anew for everybody, unless its operator says otherwise (I18)", () =>
  withFront((first) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* first.signUp("ann"), yield* first.signUp("bob")]
      const root = yield* first.post(ann, "viral")
      yield* ManyReplies.insert({ by: bob.id, to: root.id, count: 150 })
      const addLikes = (from, to) => sql`
        WITH fans AS (
          INSERT INTO accounts (id, shard, username, username_key)
          SELECT n, 1, 'fan' || n, 'fan' || n FROM generate_series(${from}::int, ${to}::int) n RETURNING id, no
        ), writing AS (INSERT INTO authors (account, no) TABLE fans)
        INSERT INTO notifications (account, kind, object, from_account, group_key)
        SELECT ${BigInt(ann.id)}, 0, ${BigInt(root.id)}, id, ${`favourite-${root.id}-1`} FROM fans`
      let likes = 1_100
      yield* addLikes(1, likes)

      const isCached = Effect.fnUntraced(function*(frontId, crowdCaching) {
        const settings = { ...settingsOf({ settings: { crowdCaching } }), frontId }
        const { host, port } = yield* Front.serve(settings, yield* OtherDatacenters.none)
        const get = (path) => makeClient(`http://${host}:${port}`).ok("GET", path, { token: ann.token })
        const reads = Metrics.postgresOperations.at("PostStore.branches")
        const before = reads.value
        yield* Effect.replicateEffect(get(`/api/v1/statuses/${root.id}/context?page_size=4`), 20)
        yield* get("/api/v2/notifications")
        yield* addLikes(++likes, likes)
        const { notification_groups: [group] } = yield* get("/api/v2/notifications?types[]=favourite")
        return { thread: reads.value - before < 20, count: group.notifications_count < likes }
      })
      assert.deepStrictEqual(yield* isCached("new", undefined), { thread: true, count: true })
      assert.deepStrictEqual(yield* isCached("off", false), { thread: false, count: false })
      yield* upgrade
      assert.deepStrictEqual(yield* isCached("upgraded", undefined), { thread: false, count: false })
      assert.deepStrictEqual(yield* isCached("on", true), { thread: true, count: true })
    })
  ))
