/**
 * Counters, gauges and histograms of this process. They are plain mutable objects, so counting on a hot path costs one
 * addition. Each is registered once, by name. `Prometheus.ts` renders them.
 */

/** A number that only rises: `value++` or `value += n`. */
export interface Counter {
  value: number
}

/** A number that rises and falls. Set `value`, or register a function that returns the number (`addGaugeReader`). */
export interface Gauge {
  value: number
  /** Functions that are called when the gauge is rendered. Their results are added to `value`. */
  readonly readers: Set<() => number>
}

/**
 * Counts values in buckets. `bounds` are the upper bounds, inclusive and rising. A last bucket has all larger values.
 */
export interface Histogram {
  readonly bounds: ReadonlyArray<number>
  readonly buckets: Float64Array
  sum: number
  readonly observe: (value: number) => void
}

/**
 * A metric with labels. `at` returns the counter for a combination of label values. Call it once if the labels are
 * fixed.
 */
export interface Family<M> {
  readonly at: (...values: ReadonlyArray<string>) => M
  readonly all: () => ReadonlyArray<M>
  /** Removes all combinations. */
  readonly clear: () => void
}

/**
 * Most combinations of label values in one family. Later ones are counted as `other`. All routes with all their
 * statuses must fit.
 */
export const labelSetsMax = 5_000

export type Kind = "counter" | "gauge" | "histogram"

/** A registered metric. It has a member for each combination of labels, or one member if it has no labels. */
export interface Registered {
  readonly name: string
  readonly help: string
  readonly kind: Kind
  readonly labels: ReadonlyArray<string>
  readonly members: Map<
    string,
    { readonly values: ReadonlyArray<string>; readonly metric: Counter | Gauge | Histogram }
  >
}

const registry = new Map<string, Registered>()

/** All metrics of this process, in the order of registration. */
export const registered = (): Iterable<Registered> => registry.values()

const register = (kind: Kind, name: string, help: string, labels: ReadonlyArray<string>): Registered => {
  if (!/^[a-z_][a-z0-9_]*$/.test(name)) throw new Error(`${name} is no name for a metric`)
  if (registry.has(name)) throw new Error(`the metric ${name} is registered twice`)
  const entry: Registered = { name, help, kind, labels, members: new Map() }
  registry.set(name, entry)
  return entry
}

const single = <M extends Counter | Gauge | Histogram>(entry: Registered, metric: M): M => {
  entry.members.set("", { values: [], metric })
  return metric
}

const familyOf = <M extends Counter | Gauge | Histogram>(entry: Registered, make: () => M): Family<M> => {
  const members = entry.members as Map<string, { readonly values: ReadonlyArray<string>; readonly metric: M }>
  const add = (key: string, values: ReadonlyArray<string>): M => {
    const metric = make()
    members.set(key, { values, metric })
    return metric
  }
  const at = (...values: ReadonlyArray<string>): M => {
    if (values.length !== entry.labels.length) throw new Error(`${entry.name} has ${entry.labels.length} labels`)
    const key = values.join("\u0000")
    const known = members.get(key)
    if (known !== undefined) return known.metric
    if (members.size < labelSetsMax) return add(key, values)
    const rest = values.map(() => "other")
    return members.get(rest.join("\u0000"))?.metric ?? add(rest.join("\u0000"), rest)
  }
  return { at, all: () => Array.from(members.values(), ({ metric }) => metric), clear: () => members.clear() }
}

const makeCounter = (): Counter => ({ value: 0 })
const makeGauge = (): Gauge => ({ value: 0, readers: new Set() })

const makeHistogram = (bounds: ReadonlyArray<number>): Histogram => {
  const histogram: Histogram = {
    bounds,
    buckets: new Float64Array(bounds.length + 1),
    sum: 0,
    observe: (value) => {
      let at = 0
      while (at < bounds.length && value > bounds[at]!) at++
      histogram.buckets[at]!++
      histogram.sum += value
    }
  }
  return histogram
}

/**
 * Registers a counter, whose name must end in `_total`. This and the following functions throw if the name is invalid
 * or taken.
 */
export const counter = (name: string, help: string): Counter =>
  single(register("counter", name, help, []), makeCounter())

export const gauge = (name: string, help: string): Gauge => single(register("gauge", name, help, []), makeGauge())

export const histogram = (name: string, help: string, bounds: ReadonlyArray<number>): Histogram =>
  single(register("histogram", name, help, []), makeHistogram(bounds))

export const counters = (name: string, help: string, labels: ReadonlyArray<string>): Family<Counter> =>
  familyOf(register("counter", name, help, labels), makeCounter)

export const gauges = (name: string, help: string, labels: ReadonlyArray<string>): Family<Gauge> =>
  familyOf(register("gauge", name, help, labels), makeGauge)

export const histograms = (
  name: string,
  help: string,
  labels: ReadonlyArray<string>,
  bounds: ReadonlyArray<number>
): Family<Histogram> => familyOf(register("histogram", name, help, labels), () => makeHistogram(bounds))

/** Adds the result of `read` to a gauge each time it is rendered. The returned function ends this. */
export const addGaugeReader = (gauge: Gauge, read: () => number): () => void => {
  gauge.readers.add(read)
  return () => void gauge.readers.delete(read)
}

/** The current value of a gauge, with its readers. */
export const gaugeValue = (gauge: Gauge): number => {
  let value = gauge.value
  for (const read of gauge.readers) value += read()
  return value
}

/** The members of a family, each with its label values. */
export const labelled = <M>(family: Family<M>): ReadonlyArray<readonly [ReadonlyArray<string>, M]> => {
  const own = new Set<unknown>(family.all())
  return [...registry.values()].flatMap(({ members }) =>
    [...members.values()].flatMap(({ metric, values }) => own.has(metric) ? [[values, metric as M] as const] : [])
  )
}

/** The sum of a counter over all its labels. */
export const total = (family: Family<Counter>): number => family.all().reduce((sum, { value }) => sum + value, 0)
