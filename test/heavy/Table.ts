/** The costs of each read for both viewers, and the verdict on them. */
import { exceptions } from "./Exceptions.ts"

export interface Call {
  readonly buffers: number
  readonly statements: number
  /** The status and the body, unless the call succeeded. */
  readonly error: string | undefined
}

/** The first call, the second, and sometimes a third. */
export type Calls = ReadonlyArray<Call>

export interface Row {
  readonly read: string
  readonly heavy: Calls
  readonly light: Calls
}

/** The most buffers that a repeated call may cost the heavy viewer beyond what it costs the light one. */
const usualBuffersMax = 5_000

const exceptionOf = ({ read }: Row) => exceptions.find((one) => one.read.test(read))

/** Each new notification empties the cache of unread counts, so their first call is the usual one. */
const isRarelyCached = (read: string): boolean => read.includes("/unread_count")

const excessOf = ({ heavy, light, read }: Row): number =>
  isRarelyCached(read) ?
    heavy[0]!.buffers - light[0]!.buffers :
    Math.min(...heavy.slice(1).map(({ buffers }) => buffers)) - light[1]!.buffers

export const isTooCostly = (row: Row): boolean => excessOf(row) > (exceptionOf(row)?.buffersMax ?? usualBuffersMax)

export const problems = (rows: ReadonlyArray<Row>): ReadonlyArray<string> => [
  ...rows.flatMap(({ heavy, light, read }) =>
    [...new Set([...heavy, ...light].flatMap(({ error }) => error ?? []))].map((error) => `${read}: ${error}`)
  ),
  ...rows.filter(isTooCostly).map((row) => `${row.read}: ${excessOf(row)} buffers more than for the light viewer`),
  ...exceptions.filter((one) => !rows.some((row) => exceptionOf(row) === one && excessOf(row) > usualBuffersMax / 2))
    .map(({ read }) => `Remove ${read} from test/heavy/Exceptions.ts`)
]

/** The worst read comes first. */
export const format = (rows: ReadonlyArray<Row>): string => {
  const cell = (call: Call): string => `${call.buffers} (${call.statements})`
  const line = (cells: ReadonlyArray<string>, name: string): string =>
    `${cells.map((one) => one.padStart(14)).join("")}  ${name}`
  const lines = rows.toSorted((a, b) => excessOf(b) - excessOf(a)).map((row) =>
    line([...row.heavy.slice(0, 2), ...row.light].map(cell), row.read + (exceptionOf(row) ? " *" : ""))
  )
  return [
    "Buffers (and statements) of each call. * marks an exception.",
    line(["heavy, first", "second", "light, first", "second"], "read"),
    ...lines,
    ...exceptions.map(({ buffersMax, read, reason }) => `* ${read.source}, up to ${buffersMax}: ${reason}`)
  ].join("\n")
}
