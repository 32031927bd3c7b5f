/**
 * The process of the other client. It abuses the server. For the baseline it uses the same CPU time, but sends nothing.
 */
import { setTimeout as wait } from "node:timers/promises"
import * as ChildTask from "../harness/ChildTask.ts"
import { type AbuserAccess, makeTally, type Outcome } from "./abuse/AbuserAccess.ts"
import { crowds } from "./abuse/Crowd.ts"
import { floods } from "./abuse/Flood.ts"

const abuses = { ...crowds, ...floods }

export type Kind = keyof typeof abuses

/** In the order of the table. */
export const kinds: ReadonlyArray<Kind> = [
  "slow-bodies",
  "slow-bodies-careful",
  "unread-answers",
  "unread-answers-careful",
  "hostile-texts",
  "passwords",
  "connections",
  "sign-ups",
  "posts",
  "deletions",
  "follows",
  "searches",
  "uploads",
  "streams",
  "large-answers",
  "pages"
]

export type ClientPlan =
  | { readonly _tag: "Abuse"; readonly kind: Kind; readonly seconds: number; readonly access: AbuserAccess }
  /** `cores`: CPU seconds to use in each second, 1 at most. */
  | { readonly _tag: "Burn"; readonly cores: number; readonly seconds: number }

export interface ClientResult extends Outcome {
  /** CPU seconds used each second. */
  readonly cores: number
  readonly seconds: number
}

/** The name under which `main.ts` becomes the client. */
export const clientChild = "child:client"

/**
 * Length of a work period. It is short, so that the baseline disturbs others as a client with many small tasks does.
 */
const turnMillis = 10

const cpuMillis = (): number => {
  const { system, user } = process.cpuUsage()
  return (system + user) / 1_000
}

const burn = async (cores: number, seconds: number): Promise<void> => {
  const started = performance.now()
  const cpuBefore = cpuMillis()
  while (performance.now() - started < seconds * 1_000) {
    // Calculate from the total so far, to make up for CPU time that the machine did not give.
    const due = (performance.now() - started + turnMillis) * cores
    const turnEnds = performance.now() + turnMillis
    while (cpuMillis() - cpuBefore < due && performance.now() < turnEnds);
    await wait(Math.max(0, turnEnds - performance.now()))
  }
}

const run = async (plan: ClientPlan): Promise<ClientResult> => {
  const tally = makeTally()
  const started = performance.now()
  const cpuBefore = cpuMillis()
  if (plan._tag === "Burn") await burn(plan.cores, plan.seconds)
  else {
    const end = abuses[plan.kind](plan.access, tally)
    await wait(plan.seconds * 1_000)
    end()
  }
  const seconds = (performance.now() - started) / 1_000
  return { ...tally.outcome(), cores: (cpuMillis() - cpuBefore) / 1_000 / seconds, seconds }
}

export const runClientChild = (): Promise<number> => ChildTask.serve(run)
