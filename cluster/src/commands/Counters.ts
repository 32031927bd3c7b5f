/** `rookery counters …` */
import { awaitsSweep, checkCounters } from "@rookery/store/db/CounterRepair"
import { Console, Effect, Stream } from "effect"
import { Command } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import { count } from "../admin/Figures.ts"
import { withSteps } from "../admin/ProgressBar.ts"

const SHOWN_MAX = 50

const run = Effect.fnUntraced(function*(repair: boolean) {
  if (yield* awaitsSweep) {
    return yield* new AdminError({
      message:
        "the sweep after a split is still separating the counters: wait until `rookery datacenters status` says that it has ended"
    })
  }
  const shown: Array<string> = []
  let total = 0
  yield* withSteps((onStep) =>
    Stream.runForEach(checkCounters({ repair }), ({ kind, share, wrong }) =>
      Effect.sync(() => {
        onStep(`${kind}s`, share)
        total += wrong.length
        shown.push(
          ...wrong.slice(0, SHOWN_MAX - shown.length).map(({ differences, id }) => `${kind} ${id}: ${differences}`)
        )
      }))
  )
  if (total === 0) return yield* Console.log("all counters are right")
  yield* Console.log([...shown, ...(total > shown.length ? ["…"] : [])].join("\n"))
  if (!repair) {
    return yield* new AdminError({ message: `wrong: ${count(total)}. Run "npm run rookery -- counters repair"` })
  }
  yield* Console.log(`corrected: ${count(total)}. Fronts show the new numbers when their caches expire`)
}, AdminLayer.withStores)

export const command = Command.make("counters").pipe(
  Command.withDescription(
    "Check and repair the numbers of followers, posts, likes, reposts, replies, bookmarks and votes"
  ),
  Command.withSubcommands([
    Command.make("check", {}, () => run(false)).pipe(
      Command.withDescription("List wrong counters; the exit code is 1 if there are any")
    ),
    Command.make("repair", {}, () => run(true)).pipe(
      Command.withDescription("Correct wrong counters, also while Rookery runs")
    )
  ])
)
