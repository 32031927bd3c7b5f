/** Asks for a run of the whole-graph job and follows it to its end. */
import { type Settings, work } from "@rookery/graph/jobs/GraphJob"
import { type GraphPhase, GraphRunStore, type OpenGraphRun } from "@rookery/store/graph/GraphRunStore"
import { Console, Effect, Schedule } from "effect"
import { AdminError } from "../AdminError.ts"
import * as ProgressBar from "../ProgressBar.ts"
import * as Status from "../Status.ts"

const LOOK_INTERVAL = "250 millis"

export const phases: Readonly<Record<GraphPhase, string>> = {
  reading: "reading follows",
  influence: "computing influence",
  communities: "finding communities",
  saving: "saving"
}

const isServed = Effect.gen(function*() {
  if ((yield* Status.singleProcess) !== undefined) return true
  return (yield* Status.members).some(({ healthy, kind }) => healthy && kind === "runner")
})

/** One bar for each phase. */
const makeBars = () => {
  let phase: GraphPhase | undefined
  let bar: ProgressBar.Progress | undefined
  return {
    at: (run: OpenGraphRun) => {
      if (run.startedAt === undefined) return
      if (phase !== run.phase) {
        bar?.end()
        phase = run.phase
        bar = ProgressBar.start(phases[phase], 1, 0)
      }
      bar?.at(run.share)
    },
    end: () => bar?.end()
  }
}

/** Ends when no run is open. Fails if an attempt fails, although a server may try again. */
const follow = Effect.gen(function*() {
  const store = yield* GraphRunStore
  const bars = makeBars()
  const look = Effect.gen(function*() {
    const { open } = yield* store.status
    if (open === undefined) return false
    bars.at(open)
    if (open.problem !== undefined) {
      return yield* new AdminError({ message: `influence and communities were not computed: ${open.problem}` })
    }
    return true
  })
  yield* Effect.repeat(look, { while: (isOpen) => isOpen, schedule: Schedule.spaced(LOOK_INTERVAL) }).pipe(
    Effect.ensuring(Effect.sync(bars.end))
  )
})

/** A runner does the work. If nobody serves the database, this process does. */
export const run = (settings: Settings) =>
  Effect.gen(function*() {
    const { request } = yield* GraphRunStore
    yield* request
    if (yield* isServed) {
      yield* Console.error("a runner does the work; Ctrl-C only stops watching it")
      return yield* follow
    }
    const here = Effect.repeat(work(settings), Schedule.spaced(LOOK_INTERVAL))
    yield* Effect.raceFirst(follow, Effect.andThen(here, Effect.never))
  })
