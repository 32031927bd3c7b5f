/**
 * Plays the story on one server, and on two cells of which one is split. An early split shows the writes of all routes on
 * rows that the sweep has not converted. A late split shows what becomes of the rows of all features. At the end, all reads
 * are repeated before and after the sweep.
 */
import { it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Chapters, play, requireNoProblems } from "./Play.ts"
import * as Servers from "./Servers.ts"
import type { Cast } from "./story/Cast.ts"
import { chapters } from "./story/Chapters.ts"
import * as Surroundings from "./Surroundings.ts"

const sweep = async ({ servers, settle }: Cast) => {
  const states = SqlClient.SqlClient.use((sql) => sql`SELECT FROM split_sweep`)
  while ((await servers.inAll(states)).flat().length > 0) await servers.run("split-sweep")
  await settle()
}

const [early, late] = ["threads", Object.keys(chapters).at(-1)!]

/**
 * A front that stops saves its views, so all plays save them wherever any play splits. Ranks are copied before the split,
 * which must keep them.
 */
const pause = (isSplit: boolean) => async ({ servers }: Cast) => {
  await servers.run("view-counts")
  await servers.run("remote-account-ranks")
  if (isSplit) await servers.split()
}

const withSplitAfter = (last: string): Chapters => ({
  ...Object.fromEntries(
    Object.entries(chapters).flatMap(([name, chapter]) =>
      name === early || name === late ? [[name, chapter], [`after ${name}`, pause(name === last)]] : [[name, chapter]]
    )
  ),
  beforeSweep: (_, stage) => stage.repeatReads(),
  afterSweep: (cast, stage) => sweep(cast).then(stage.repeatReads)
})

it.live(
  "a cell that is split answers the story of every route as one server does",
  () =>
    requireNoProblems(Effect.gen(function*() {
      const around = yield* Surroundings.start
      const playOn = (count: 1 | 3, last: string, expected?) =>
        Effect.scoped(Effect.flatMap(
          Servers.start(count, { isSplitLater: true }),
          (servers) => Effect.promise(() => play(servers, around, { chapters: withSplitAfter(last), expected }))
        ))
      const one = yield* playOn(1, late)
      const problems = [...one.problems]
      for (const last of [early, late]) {
        problems.push(...(yield* playOn(3, last, one)).problems.map((problem) => `split after "${last}": ${problem}`))
      }
      return problems
    })),
  3_600_000
)
