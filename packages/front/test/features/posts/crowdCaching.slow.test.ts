import { assert, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import * as ManyReplies from "@rookery/testkit/ManyReplies"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"

it.live("a crowd shares the reads of a long thread, and a large group of notifications is counted rarely", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const root = yield* client.post(ann, "viral")
      yield* ManyReplies.insert({ by: bob.id, to: root.id, count: 150 })
      const addLikes = (from, to) => sql`
        WITH fans AS (
          INSERT INTO accounts (id, shard, username, username_key)
          SELECT n, 1, 'fan' || n, 'fan' || n FROM generate_series(${from}::int, ${to}::int) n RETURNING id, no
        ), writing AS (INSERT INTO authors (account, no) TABLE fans)
        INSERT INTO notifications (account, kind, object, from_account, group_key)
        SELECT ${BigInt(ann.id)}, 0, ${BigInt(root.id)}, id, ${`favourite-${root.id}-1`} FROM fans`
      yield* addLikes(1, 1_100)

      const get = (path) => client.ok("GET", path, { token: ann.token })
      const reads = Metrics.postgresOperations.at("PostStore.branches")
      const before = reads.value
      yield* Effect.replicateEffect(get(`/api/v1/statuses/${root.id}/context?page_size=4`), 20)
      assert.isBelow(reads.value - before, 20)

      yield* get("/api/v2/notifications")
      yield* addLikes(1_101, 1_101)
      const { notification_groups: [group] } = yield* get("/api/v2/notifications?types[]=favourite")
      assert.strictEqual(group.notifications_count, 1_100)
    })
  ))
