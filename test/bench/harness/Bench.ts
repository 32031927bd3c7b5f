/** Types of benches and reports, and the options that all benches accept. */
import type { Effect, Scope } from "effect"
import type { Chart } from "./Svg.ts"
import type { Table } from "./Table.ts"

export interface BenchOptions {
  /** Multiplies the amount of work. The goals apply to 1. */
  readonly scale: number
  /** Seconds of each measured part. */
  readonly seconds: number
  readonly seed: number
  /** Output folder for JSON and SVG. */
  readonly out: string
  /** Writes a CPU profile of every runner and front to the output folder. */
  readonly isProfiled: boolean
  /** All other options, `--name value`. The bench checks them. */
  readonly more: ReadonlyMap<string, string>
}

/** A goal and its result. */
export interface Goal {
  readonly what: string
  readonly goal: string
  readonly measured: string
  /** Undefined if the measurement cannot decide it. */
  readonly isMet: boolean | undefined
}

/** CPU time of one unit of work. */
export interface Costs {
  /** The unit of work: "request" or "delivery". */
  readonly unit: string
  /** Microseconds by process. */
  readonly micros: Readonly<Record<string, number>>
}

export interface Report<Data = unknown> {
  readonly tables: ReadonlyArray<Table>
  readonly charts: ReadonlyArray<Chart>
  readonly goals: ReadonlyArray<Goal>
  /** All measured data for other programs. Must be valid as JSON. */
  readonly data: Data
  /** CPU time of the run, for `compare`. */
  readonly costs?: Costs
}

export interface Bench<Data = unknown> {
  readonly name: string
  readonly about: string
  /** The bench's own options, each with its meaning and default. */
  readonly options: Readonly<Record<string, string>>
  readonly run: (options: BenchOptions) => Effect.Effect<Report<Data>, unknown, Scope.Scope>
}

/** Returns a whole number from the bench's own options. Throws `RangeError` if the value is invalid. */
export const whole = (options: BenchOptions, name: string, otherwise: number): number => {
  const text = options.more.get(name)
  if (text === undefined) return otherwise
  const value = Number(text)
  if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`--${name} must be a whole number, not "${text}"`)
  return value
}

/**
 * Returns rates per second from the bench's own options, separated by commas. Throws `RangeError` if they are invalid.
 */
export const rates = (options: BenchOptions, name: string, otherwise: ReadonlyArray<number>): ReadonlyArray<number> => {
  const chosen = options.more.get(name)?.split(",").map(Number) ?? otherwise
  if (chosen.length > 0 && chosen.every((rate) => rate > 0)) return chosen
  throw new RangeError(`--${name} must be numbers above 0, separated by commas`)
}

/** Returns the names that `--parts` lists, or all of them. Throws `RangeError` for an unknown name. */
export const partsOf = <Part extends string>(options: BenchOptions, all: ReadonlyArray<Part>): ReadonlyArray<Part> => {
  const chosen = options.more.get("parts")?.split(",") ?? all
  const unknown = chosen.find((name) => !all.some((part) => part === name))
  if (unknown !== undefined) throw new RangeError(`--parts accepts ${all.join(", ")}, not "${unknown}"`)
  return all.filter((part) => chosen.includes(part))
}
