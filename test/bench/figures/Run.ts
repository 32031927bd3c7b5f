/** What the table of published figures is made of: runs of benches, and the figures that are picked from them. */

/** A number, or a mean with half of its 95 % interval. */
export type Value = number | { readonly mean: number; readonly margin: number }

export interface Unit {
  readonly symbol: string
  /** Significant digits. */
  readonly digits: number
}

/** Two digits, since speed varies by more than that between runs. */
export const unit = (symbol = "", digits = 2): Unit => ({ symbol, digits })

export interface Figure<Data> {
  readonly what: string
  readonly unit: Unit
  /** Picks it from the bench's `data`. */
  readonly of: (data: Data) => Value
  /** The same work without Rookery, or without the change, in the same run. */
  readonly baseline?: { readonly what: string; readonly of: (data: Data) => Value }
}

export interface Run<Data> {
  /** Heading in benchmarks.md. Runs with the same one share a table. */
  readonly section: string
  readonly method: string
  /** The bench and its arguments. `DATA/` stands for the folder of outside data. */
  readonly command: string
  /** The same in its shortest form, which only shows that it works. */
  readonly trial: string
  /** How often the bench runs. Each figure is the median. Default: once. */
  readonly repeats?: number
  /** Expected duration of one repeat on two slow cores. */
  readonly seconds: number
  /** Expected duration of loading data that the bench can keep. Only such a bench gets `--keep`. */
  readonly loadingSeconds?: number
  /** The subfolder of `--keep` for that data. Default: none. */
  readonly keptIn?: string
  readonly figures: Readonly<Record<string, Figure<Data>>>
}

/** For the runs that the README shows. */
export const headlineRepeats = 3

export type Runs = Readonly<Record<string, Run<never>>>

/** Returns the first item that matches. Throws if the bench has left it out. */
export const one = <A>(items: ReadonlyArray<A> | undefined, matches: (item: A) => boolean): A => {
  const found = items?.find(matches)
  if (found === undefined) throw new Error("the result does not have it")
  return found
}
