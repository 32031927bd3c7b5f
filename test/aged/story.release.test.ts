/** Plays the story of `test/hot` with a small crowd, on servers with a long past. */
import { inject, it } from "@effect/vitest"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as HotData from "@rookery/testkit/hot/HotData"
import { equalSizes } from "@rookery/testkit/hot/Names"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { connect } from "../bench/clients/Query.ts"
import * as Guard from "../hot/Guard.ts"
import * as History from "./History.ts"

const shapes = [
  { months: 12, members: 30, posts: 20_000, isArchived: true },
  { months: 60, members: 300, posts: 60_000, isArchived: false },
  { months: 120, members: 300, posts: 120_000, isArchived: false }
]

for (const shape of shapes) {
  it.live(`no statement reads the posts of ${shape.months} months`, () =>
    Effect.gen(function*() {
      const url = yield* TestCluster.database(inject("postgresUrl"))
      const [sql, now] = [yield* connect(url), Date.now()]
      yield* History.addPartitions(sql, shape, now)
      const names = yield* HotData.load(url, equalSizes(120), "none")
      yield* HotData.addRows(sql, [], History.oldPosts(names, shape, now))
      yield* Autovacuum.run(sql)
      if (shape.isArchived) yield* History.archive(sql, shape, now)
      yield* Guard.play(url, names)
    }), 1_800_000)
}
