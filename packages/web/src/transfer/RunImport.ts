/** Works through the entries of a file, one after the other. */
import { MastoHttpError } from "masto"
import type { Entry } from "./Plan.ts"
import type { Step } from "./Steps.ts"

export interface Progress {
  readonly total: number
  readonly done: number
  /** Names of the entries that do not exist here. */
  readonly missing: ReadonlyArray<string>
  /** Names of the entries that the server did not accept, such as people who block this person. */
  readonly refused: ReadonlyArray<string>
  /** `limited`: the server allows no more today. */
  readonly state: "running" | "waiting" | "finished" | "limited" | "stopped" | "failed"
}

/** Most rate limits start anew every five minutes. One that lasts longer than these waits together is a daily one. */
const waitMillis = 30_000
const waitsMax = 11

const pause = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer)
      signal.removeEventListener("abort", end)
      resolve()
    }
    const timer = setTimeout(end, waitMillis)
    signal.addEventListener("abort", end)
  })

const refusals: ReadonlyArray<number | undefined> = [400, 403, 422]

const attempt = async (step: Step, entry: Entry): Promise<"done" | "missing" | "refused" | "limited" | "failed"> => {
  try {
    return (await step(entry)) ?? "done"
  } catch (error) {
    const status = error instanceof MastoHttpError ? error.statusCode : undefined
    if (status === 404 || status === 410) return "missing"
    if (refusals.includes(status)) return "refused"
    return status === 429 ? "limited" : "failed"
  }
}

/** Imports entries that count as one. A refusal of one of them does not keep the others out. */
export const runAll = async (step: Step, entries: ReadonlyArray<Entry>): ReturnType<Step> => {
  let outcome: "refused" | undefined
  for (const entry of entries) {
    try {
      await step(entry)
    } catch (error) {
      if (!(error instanceof MastoHttpError && refusals.includes(error.statusCode))) throw error
      outcome = "refused"
    }
  }
  return outcome
}

/** Calls `report` after each change, and resolves to the last report. */
export const runImport = async (
  step: Step,
  entries: ReadonlyArray<Entry>,
  signal: AbortSignal,
  report: (progress: Progress) => void
): Promise<Progress> => {
  let progress: Progress = { total: entries.length, done: 0, missing: [], refused: [], state: "running" }
  const update = (change: Partial<Progress>): Progress => {
    report(progress = { ...progress, ...change })
    return progress
  }
  update({})
  for (let at = 0, waits = 0; at < entries.length;) {
    if (signal.aborted) return update({ state: "stopped" })
    const entry = entries[at]!
    const outcome = await attempt(step, entry)
    if (outcome === "failed" || (outcome === "limited" && waits === waitsMax)) return update({ state: outcome })
    if (outcome === "limited") {
      waits++
      update({ state: "waiting" })
      if (!signal.aborted) await pause(signal)
      continue
    }
    at++
    waits = 0
    update({
      state: "running",
      ...(outcome === "done" ? { done: progress.done + 1 } : { [outcome]: [...progress[outcome], entry.name] })
    })
  }
  return update({ state: "finished" })
}
