/** The kept result of each run, and the figures that are picked from all of them. */
import type { Machine } from "../harness/Machine.ts"
import { UsageError } from "../harness/Options.ts"
import type { Figure, Runs, Value } from "./Run.ts"

export interface Result {
  readonly command: string
  readonly version: string
  readonly machine: Machine
  /** The bench's `data` of each repeat. */
  readonly repeats: ReadonlyArray<unknown>
}

export type Results = Readonly<Record<string, Result>>

export interface Picked {
  readonly value?: Value | undefined
  readonly baseline?: Value | undefined
}

interface PublishedRun {
  readonly command: string
  readonly figures: Record<string, Picked>
  /** Only if it differs from that of the newest runs. */
  readonly origin?: string | undefined
}

/** All that the pages need. It is checked in, so that their texts can change without measuring again. */
export interface Published {
  /** The version and the machine. Undefined if nothing was measured. */
  readonly origin?: string | undefined
  readonly runs: Readonly<Record<string, PublishedRun>>
}

const originOf = ({ machine, version }: Pick<Result, "machine" | "version">): string =>
  `Rookery ${version} on ${machine.cores} cores (${machine.cpu}) with ${machine.memoryGiB} GiB, ` +
  `${machine.system.split(" ")[0]} and Node ${machine.node.replace("v", "")}`

/** Returns what all results have in common. Throws `UsageError` if they differ. */
export const commonOrigin = (results: Readonly<Record<string, Pick<Result, "machine" | "version">>>) => {
  const groups = [...Map.groupBy(Object.entries(results), ([, result]) => originOf(result))]
  if (groups.length <= 1) return groups[0]?.[0]
  const lines = groups.map(([origin, own]) => `\n  ${own.map(([name]) => name).join(", ")}: ${origin}`)
  throw new UsageError(`results of different machines or versions cannot be mixed: measure all again${lines.join("")}`)
}

/** Adds the `earlier` figures of those of `runs` that `published` lacks, unless their arguments have changed. */
export const carryOver = (runs: Runs, published: Published, earlier: Published): Published => {
  const carried = Object.entries(earlier.runs)
    .filter(([name, { command }]) => runs[name]?.command === command)
    .map(([name, { origin = earlier.origin, ...run }]) =>
      [name, origin === published.origin ? run : { ...run, origin }] as const
    )
  return { ...published, runs: { ...Object.fromEntries(carried), ...published.runs } }
}

const numberOf = (value: Value): number => typeof value === "number" ? value : value?.mean

/**
 * Picks the median of each figure's repeats. `problems` names the figures that a repeat does not have. Throws
 * `UsageError` for results of different origins.
 */
export const pick = (runs: Runs, results: Results): { published: Published; problems: Array<string> } => {
  const problems: Array<string> = []
  const attempt = (label: string, of: Figure<never>["of"], repeats: Result["repeats"]): Value | undefined => {
    try {
      const values = repeats.map((data) => of(data as never)).toSorted((a, b) => numberOf(a) - numberOf(b))
      // JSON keeps NaN as null.
      if (values.map(numberOf).every(Number.isFinite)) return values[values.length >> 1]
      problems.push(`${label}: not a number`)
    } catch (error) {
      problems.push(`${label}: ${String(error)}`)
    }
    return undefined
  }
  const picked = Object.entries(results).map(([name, { command, repeats }]) => {
    const figures = Object.entries(runs[name]!.figures).map(([key, { baseline, of }]) =>
      [key, {
        value: attempt(`${name}, ${key}`, of, repeats),
        baseline: baseline && attempt(`${name}, baseline of ${key}`, baseline.of, repeats)
      }] as const
    )
    return [name, { command, figures: Object.fromEntries(figures) }] as const
  })
  return { published: { origin: commonOrigin(results), runs: Object.fromEntries(picked) }, problems }
}
