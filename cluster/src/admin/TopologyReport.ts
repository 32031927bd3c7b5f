/** Tells an operator which processes keep a new cell or datacenter from working. */
import * as StaleProcesses from "@rookery/datacenters/site/StaleProcesses"
import { Effect } from "effect"

export interface Problem {
  readonly text: string
  readonly advice: string
}

/** Undefined if every process has the whole topology. */
export const read = Effect.gen(function*() {
  const store = yield* StaleProcesses.make
  const [unaware, awaited] = [yield* store.unawareOf(), yield* store.awaited]
  const problem: Problem | undefined = unaware.length > 0
    ? {
      text: `these processes run without the current topology: ${unaware.join(", ")}`,
      advice: "restart them with the settings of this cell. Until then, a new cell stays closed"
    }
    : awaited === undefined
    ? undefined
    : {
      text: `this cell stays closed, and waits for ${awaited}`,
      advice: "start what does not answer, and restart the named processes with the settings of their cell"
    }
  return problem
})

export const describe = Effect.map(read, (problem) => problem ? [`${problem.text}; ${problem.advice}`] : [])
