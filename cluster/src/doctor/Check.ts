/** What a check of `rookery doctor` is, and what it can find. */
import type { Effect, Scope } from "effect"

export type Status = "ok" | "warning" | "failure" | "skipped"

export interface Finding {
  readonly status: Status
  readonly message: string
  /** What to change. Every warning and failure has it. */
  readonly advice?: string
}

export interface Check {
  /** Unique, such as "Postgres version". */
  readonly name: string
  /** Names of checks that must have ended with ok or a warning. Otherwise this one is skipped. */
  readonly needs?: ReadonlyArray<string>
  /** An error or a defect is a failure. So is no result in time. */
  readonly run: Effect.Effect<Finding, unknown, Scope.Scope>
  /** Returns what to change after such an error. */
  readonly advise: (reason: string) => string
  /** How many times the usual time limit it may take. */
  readonly patience?: number
}

/** The checks of one server. They run one after the other, so that they do not compete for its connections. */
export type Group = ReadonlyArray<Check>

export const ok = (message: string): Finding => ({ status: "ok", message })
export const warning = (message: string, advice: string): Finding => ({ status: "warning", message, advice })
export const failure = (message: string, advice: string): Finding => ({ status: "failure", message, advice })
export const skipped = (message: string): Finding => ({ status: "skipped", message })

/** The name under which servers list the doctor's connections. */
export const clientName = "rookery doctor"

/** Formats bytes for people. */
export const sizeOf = (bytes: number): string => {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10))
  return `${Number((bytes / 1_024 ** power).toFixed(1))} ${["bytes", "kB", "MB", "GB"][power]}`
}
