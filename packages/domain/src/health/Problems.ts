/** What the checks of a server can find, and how it reads. The kinds are the keys of `words/problems/en.ts`. */
import type { ProblemTexts } from "../words/problems/en.ts"

export type Kind = keyof ProblemTexts["kinds"]

/**
 * The values in a text. A number is written by the end of its name: `…Bytes` as a size, `…Millis` as a duration, and
 * `…At` (milliseconds since 1970) as a time. With `datacenter`, the problem is that of another one.
 */
export type Facts = Readonly<Record<string, string | number>>

export interface Problem {
  /** Another version may know more kinds. */
  readonly kind: string
  /** Tells the problems of one check apart. While it stays the same, they are one episode with one mail. */
  readonly subject: string
  readonly facts: Facts
  /** Too early to tell: it continues an episode, but starts none. */
  readonly isTentative?: boolean
}

type NamesOf<K extends Kind> = Parameters<ProblemTexts["kinds"][K]["text"]> extends [infer Values] ? keyof Values
  : never

export const make = <K extends Kind>(
  kind: K,
  facts: { readonly [Name in NamesOf<K> & string]: string | number },
  subject: string = ""
): Problem => ({ kind, subject, facts })

type Units = ReadonlyArray<readonly [unit: string, size: number]>

const sizes: Units = [["terabyte", 2 ** 40], ["gigabyte", 2 ** 30], ["megabyte", 2 ** 20], ["kilobyte", 2 ** 10]]
const durations: Units = [["day", 86_400_000], ["hour", 3_600_000], ["minute", 60_000], ["second", 1_000]]

const inUnits = (value: number, units: Units, language: string, unitDisplay: "long" | "short"): string => {
  const [unit, size] = units.find(([, least]) => Math.abs(value) >= least) ?? units.at(-1)!
  return (value / size).toLocaleString(language, { style: "unit", unit, unitDisplay, maximumFractionDigits: 1 })
}

export const sizeIn = (bytes: number, language: string): string => inUnits(bytes, sizes, language, "short")

const written = (name: string, value: string | number, language: string): string => {
  if (typeof value === "string") return value
  if (name.endsWith("Bytes")) return sizeIn(value, language)
  if (name.endsWith("Millis")) return inUnits(value, durations, language, "long")
  if (!name.endsWith("At")) return value.toLocaleString(language)
  return `${new Date(value).toLocaleString(language, { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" })} UTC`
}

interface Words {
  readonly problems: ProblemTexts
  readonly language: { readonly code: string }
}

/** What is wrong, and what to do about it. */
export const describe = (
  { facts, kind }: Pick<Problem, "facts" | "kind">,
  { language, problems }: Words
): { readonly text: string; readonly advice: string } => {
  const known = Object.hasOwn(problems.kinds, kind) ? problems.kinds[kind as Kind] : problems.unknown
  const values = Object.entries(facts).map(([name, value]) => [name, written(name, value, language.code)])
  const text = known.text({ kind, ...Object.fromEntries(values) } as never)
  return { text: facts.datacenter === undefined ? text : `${facts.datacenter}: ${text}`, advice: known.advice }
}
