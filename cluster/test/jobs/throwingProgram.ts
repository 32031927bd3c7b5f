/** Runs the single process, a runner or a front, in which the first round of every job throws. */
import * as Jobs from "@rookery/observe/Jobs"
import * as JobStates from "@rookery/observe/JobStates"
import { Effect } from "effect"
import * as Front from "../../src/programs/Front.ts"
import * as Main from "../../src/programs/Main.ts"
import * as Runner from "../../src/programs/Runner.ts"
import * as Start from "../../src/programs/Start.ts"

const programs: Record<string, Effect.Effect<unknown, unknown>> = {
  one: Start.program,
  runner: Runner.program,
  front: Front.program
}

const throwOnce = <E, R>(name: string, round: Effect.Effect<unknown, E, R>) => {
  let rounds = 0
  return Effect.suspend(() => {
    if (rounds++ === 0) throw new Error(`thrown in ${name}`)
    return round
  })
}

// Some jobs pause for an hour.
setInterval(() => {
  for (const { due, succeededAt } of JobStates.running()) if (succeededAt === 0) due.openUnsafe()
}, 200).unref()

Main.run(Effect.provideService(programs[process.argv[2]!]!, Jobs.AroundRounds, throwOnce))
