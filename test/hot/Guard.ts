/** Plays the story on the hot data set, and fails for each statement that reads a crowd. */
import { assert, inject } from "@effect/vitest"
import * as HotData from "@rookery/testkit/hot/HotData"
import { equalSizes, type Names } from "@rookery/testkit/hot/Names"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { connect } from "../bench/clients/Query.ts"
import * as Cast from "./Cast.ts"
import * as Judge from "./Judge.ts"
import * as PlanLog from "./PlanLog.ts"
import * as Routes from "./Routes.ts"
import * as Server from "./Server.ts"
import * as Endings from "./story/Endings.ts"
import * as Groups from "./story/Groups.ts"
import * as Reading from "./story/Reading.ts"
import * as Staff from "./story/Staff.ts"
import * as Writing from "./story/Writing.ts"

const story: ReadonlyArray<(cast: Cast.Cast) => Promise<void>> = [
  Reading.posts,
  Reading.timelines,
  Reading.people,
  Reading.notifications,
  Writing.streams,
  Writing.interactions,
  Writing.relations,
  Writing.hashtags,
  Writing.conversation,
  Writing.notificationRequests,
  Writing.starWrites,
  Groups.publicGroup,
  Groups.privateGroup,
  Staff.insights,
  Staff.reports,
  Staff.sanctions,
  Staff.batches,
  Endings.jobs,
  Endings.archives,
  Endings.fanLeaves,
  Endings.postsEnd,
  Endings.starLeaves,
  Endings.groupEnds
]

export const play = Effect.fnUntraced(function*(url: string, names: Names) {
  const judge = Judge.make()
  const server = yield* Server.start(yield* PlanLog.open(url, judge.onNotice))
  const cast = Cast.make(names, server, yield* connect(url), judge)
  for (const chapter of story) yield* Effect.promise(() => chapter(cast))

  assert.isAbove(judge.scans, cast.requests.size, "Postgres reports no plans")
  const problems = [...judge.findings(), ...Routes.problems(server.settings, cast.requests)]
  if (problems.length > 0) assert.fail(`See "Hot keys" in docs/development/testing.md.\n\n${problems.join("\n\n")}`)
}, Effect.scoped)

export const run = Effect.fnUntraced(function*(crowd: number, statistics: HotData.Statistics, source?: HotData.Source) {
  const url = yield* TestCluster.database(inject("postgresUrl"))
  yield* play(url, yield* HotData.load(url, equalSizes(crowd), statistics, source))
}, Effect.scoped)
