/**
 * A process notices the loss of Postgres only after a moment. A read that began in that moment waits for Postgres or
 * fails, although memory may have its answer. So it starts again, once.
 */
import * as Outages from "@rookery/observe/Outages"
import type { StoreError } from "@rookery/store/StoreError"
import { Exit } from "effect"
import type { ApiError } from "../http/Errors.ts"
import * as WithoutDatabase from "../read/WithoutDatabase.ts"
import type { Entry } from "./ActiveRequests.ts"

type OnExit<A> = (exit: Exit.Exit<A, ApiError | StoreError>) => void

/** Whether a connection broke, and the watch has not yet found out why. */
const isBeingChecked = (): boolean => {
  const { checkRequested, isWatched } = Outages.stateOf("Postgres")
  return isWatched && checkRequested
}

const isStoreError = (exit: Exit.Exit<unknown, ApiError | StoreError>): boolean => {
  const found = Exit.findErrorOption(exit)
  return found._tag === "Some" && found.value._tag === "StoreError"
}

/** `attempt` runs the request, and sets `entry.interrupt`. `end` gets the result that counts. */
export const run = <A>(entry: Entry, attempt: (onExit: OnExit<A>) => void, end: OnExit<A>): void => {
  if (WithoutDatabase.isActive()) return attempt(end)
  let state: "running" | "failed" | "restarted" = "running"
  entry.onSweep = () => {
    if (!WithoutDatabase.isActive() && (state === "running" || isBeingChecked())) return
    state = "restarted"
    entry.onSweep = undefined
    entry.interrupt()
    attempt(end)
  }
  attempt((exit) => {
    if (state === "restarted") return
    if (isStoreError(exit) && (WithoutDatabase.isActive() || isBeingChecked())) state = "failed"
    else end(exit)
  })
}
