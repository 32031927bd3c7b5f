import { assert, inject, it } from "@effect/vitest"
import { GroupStore } from "@rookery/store/groups/GroupStore"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as HotClient from "@rookery/testkit/hot/HotClient"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { connect } from "../bench/clients/Query.ts"
import * as Judge from "../hot/Judge.ts"
import * as PlanLog from "../hot/PlanLog.ts"
import * as Plans from "../hot/Plans.ts"
import * as Server from "../hot/Server.ts"
import * as Everyday from "./Everyday.ts"
import * as History from "./History.ts"

const shape = { months: 12, members: 30, posts: 8_000 }

/** The usual requests of `npm run bench -- day`. It opens and likes the post at `place` in Home. */
const returningVisit = async (url, member, place) => {
  const call = async (request) => (await HotClient.send(url, member, request)).body
  const home = await call("GET v1/timelines/home")
  await call("GET v2/notifications/unread_count")
  await call("GET v1/markers?timeline[]=home")
  await call(`GET v1/timelines/home?max_id=${home.at(-1).id}`)
  await call(`GET v1/timelines/home?since_id=${home[0].id}`)
  await call(`GET v1/statuses/${home[place].id}/context`)
  await call(`POST v1/statuses/${home[place].id}/favourite`)
}

it.live(
  "no everyday request reads a year of posts, with plans for empty tables or autovacuum's statistics",
  () =>
    Effect.gen(function*() {
      const url = yield* TestCluster.database(inject("postgresUrl"))
      const [sql, now, judge] = [yield* connect(url), Date.now(), Judge.make()]
      const names = Everyday.namesAt(now)
      yield* History.addPartitions(sql, shape, now)
      yield* Everyday.addMembers(sql, names, shape.members, [])
      let [unreadPlan, buffers] = ["", 0]
      const server = yield* Server.start(
        yield* PlanLog.open(url, (notice, isNested) => {
          if (!isNested) buffers += Plans.parse(notice).buffers
          judge.onNotice(notice)
          if (notice.includes('AS "newestId"')) unreadPlan = notice
        })
      )
      const visit = (member: number, plans: string) =>
        Effect.promise(() => Everyday.visit(server.url, names, member, (step, send) => {
          judge.step = `${step}, ${plans}`
          return send()
        }))

      yield* visit(0, "on empty tables")
      const load = ["SET LOCAL session_replication_role = replica", ...History.oldPosts(names, shape, now)]
      yield* sql.withTransaction(Effect.forEach(load, (text) => sql.unsafe(text)))
      yield* sql`VACUUM notifications, engagements`
      yield* visit(2, "with the plans for empty tables")
      yield* Autovacuum.run(sql)
      yield* visit(4, "after autovacuum")

      // The first visit fills the caches. Of the others the cheapest counts, since jobs add to some.
      const costs = []
      for (let n = 0; n < 4; n++) {
        buffers = 0
        yield* Effect.promise(() => returningVisit(server.url, names.bystander(8), n))
        costs.push(buffers)
      }
      assert.isAtMost(Math.min(...costs), 400, "buffers of a returning reader's visit")

      // The statement itself scans `posts` twice. Each scan in a nested subquery would multiply the CPU time by the months.
      yield* Effect.promise(() => server.run(GroupStore.use(({ unread }) => unread(1n, [2n]))))
      assert.strictEqual(unreadPlan.split(" on posts_month_0 ").length - 1, 2)

      assert.isAbove(judge.scans, 0, "Postgres reports no plans")
      if (judge.findings().length > 0) assert.fail(judge.findings().join("\n\n"))
    }),
  180_000
)
