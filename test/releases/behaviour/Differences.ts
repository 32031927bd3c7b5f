/** Compares what the previous release did with what today's code does, and lists what is meant to differ. */
import { isDeepStrictEqual } from "node:util"

interface Intended {
  /** Matches the path of a value: "scenario/step.body.field" or "SETTING text". */
  readonly where: RegExp
  readonly why: string
}

/** Each entry is a break of a promise, or the correction of a wrong result. It also belongs in the changelog. */
const intended: Readonly<Record<"requests" | "settings", ReadonlyArray<Intended>>> = {
  requests: [],
  settings: []
}

interface Difference {
  readonly path: string
  readonly released: unknown
  readonly today: unknown
}

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null

/** Objects may have more keys today. */
const between = (released: unknown, today: unknown, path: string): Array<Difference> => {
  const isComparable = isRecord(released) && isRecord(today) &&
    (!Array.isArray(released) || released.length === today["length"])
  if (!isComparable) return isDeepStrictEqual(released, today) ? [] : [{ path, released, today }]
  return Object.keys(released).flatMap((key) => between(released[key], today[key], path ? `${path}.${key}` : key))
}

/** Returns a line for each difference that is not intended, and for each entry that no longer applies. */
export const surprises = (kind: keyof typeof intended, released: object, today: object) => {
  const found = between(released, today, "")
  const entries = intended[kind]
  return [
    ...found.filter(({ path }) => !entries.some(({ where }) => where.test(path)))
      .map((one) => `${one.path}: ${JSON.stringify(one.released)} became ${JSON.stringify(one.today)}`),
    ...entries.filter(({ where }) => !found.some(({ path }) => where.test(path))).map(({ why }) => `no longer: ${why}`)
  ]
}
