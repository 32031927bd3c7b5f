/** Runs single rounds of a process' jobs, without waiting for their timers. */
import type * as JobStates from "@rookery/observe/JobStates"
import { setTimeout } from "node:timers/promises"

/** How a round ended. */
export type Outcome = "done" | "failed" | "listens"

const isPaused = ({ due, dueAt }: JobStates.State): boolean => dueAt === Infinity && !due.isOpen()

/** Waits for the end of the current round. */
export const outcomeOf = async (state: JobStates.State): Promise<Outcome> => {
  while (state.failures === 0 && !isPaused(state) && !(state.isIdle && state.dueAt < Infinity)) await setTimeout(2)
  return state.failures > 0 ? "failed" : isPaused(state) ? "done" : "listens"
}

export const runOne = async (state: JobStates.State): Promise<Outcome> => {
  const before = await outcomeOf(state)
  if (before !== "done") return before
  state.due.openUnsafe()
  return outcomeOf(state)
}

/** Statements for the jobs that would find that it is too early. */
export const makeDue: Readonly<Record<string, string>> = {
  trends: "UPDATE trend_progress SET computed_at = now() - interval '1 day'",
  "for-you-tuning": "DELETE FROM for_you_tuning",
  "activity-mail-search": "UPDATE mail_search SET due_at = now()"
}
