/**
 * Shows progress on standard error. A terminal gets a bar that is redrawn. A pipe or a file gets no bar, but a plain
 * line when a step ends, and one every 10 seconds until then.
 */
import { Effect, Exit } from "effect"
import { count } from "./Figures.ts"

export interface Progress {
  /** Shows that `done` units are finished. */
  readonly at: (done: number) => void
  /** Draws the last state and ends the line. */
  readonly end: () => void
}

const WIDTH = 30
const TERMINAL_MS = 100
const FILE_MS = 10_000
/** The rate covers only the last seconds, so that the remaining time follows the current speed. */
const RATE_MS = 5000

/** With a `total` of 1, `done` is the finished share. */
export const start = (
  what: string,
  total: number,
  from: number,
  out: NodeJS.WriteStream = process.stderr,
  now: () => number = Date.now
): Progress => {
  let done = from
  let drawn = out.isTTY ? 0 : now()
  let shown = -1
  const samples = [{ at: now(), done: from }]
  const draw = () => {
    drawn = now()
    shown = done
    out.write(
      out.isTTY
        ? `\r${render(what, done, total, rateOf(samples, drawn, done))}\u001b[K`
        : `${what} ${Math.floor(shareOf(done, total) * 100)} %\n`
    )
  }
  const at = (value: number) => {
    done = value
    const time = now()
    if (time - samples.at(-1)!.at > 250) samples.push({ at: time, done })
    while (samples.length > 2 && time - samples[0]!.at > RATE_MS) samples.shift()
    if (time - drawn >= (out.isTTY ? TERMINAL_MS : FILE_MS)) draw()
  }
  const end = () => {
    if (out.isTTY || shown !== done) draw()
    if (out.isTTY) out.write("\n")
  }
  return { at, end }
}

/** Units per second. */
const rateOf = (
  samples: ReadonlyArray<{ readonly at: number; readonly done: number }>,
  time: number,
  done: number
): number => {
  const first = samples[0]!
  return time > first.at ? (done - first.done) * 1000 / (time - first.at) : 0
}

const shareOf = (done: number, total: number): number => total === 0 ? 1 : Math.min(1, done / total)

export const render = (what: string, done: number, total: number, rate: number): string => {
  const share = shareOf(done, total)
  const full = Math.round(share * WIDTH)
  const bar = "█".repeat(full) + "░".repeat(WIDTH - full)
  const left = rate > 0 ? duration((total - done) / rate) : "…"
  const counts = total === 1 ? "" : `${count(done)} of ${count(total)}  ${count(Math.round(rate))}/s  `
  return `${what} ${bar} ${Math.floor(share * 100)} %  ${counts}${left} left`
}

const duration = (seconds: number): string =>
  seconds < 60 ? `${Math.ceil(seconds)} s` : `${Math.floor(seconds / 60)} min ${Math.ceil(seconds % 60)} s`

/** Reports the finished share of a named step. A new name ends the step before. */
export type OnStep = (step: string, share: number) => void

const STEP_WIDTH = 8

/** Shows a bar for each step of `work`. */
export const withSteps = <A, E, R>(work: (onStep: OnStep) => Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.suspend(() => {
    let current: { readonly step: string; readonly bar: Progress } | undefined
    const end = (isDone: boolean) => {
      if (isDone) current?.bar.at(1)
      current?.bar.end()
    }
    const onStep: OnStep = (step, share) => {
      if (current?.step !== step) {
        end(true)
        current = { step, bar: start(step.padEnd(STEP_WIDTH), 1, 0) }
      }
      current.bar.at(share)
    }
    return Effect.onExit(work(onStep), (exit) => Effect.sync(() => end(Exit.isSuccess(exit))))
  })
