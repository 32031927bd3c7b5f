/** Reads the JSON files of operators. Each problem names its line and its key, but no value: those may be secret. */
import { Console, Effect, Schema, SchemaIssue } from "effect"
import type { Path, Place } from "./JsonText.ts"

const nameOf = (path: Path): string =>
  path.map((step) => typeof step === "number" ? `[${step}]` : `.${String(step)}`).join("").replace(/^\./, "")

/** For a missing key, this is the line of its object. */
const lineOf = (places: ReadonlyArray<Place>, path: Path): number =>
  places.findLast((place) => place.path.every((step, at) => step === path[at]))!.line

const has = (value: unknown, [step, ...rest]: Path): boolean =>
  step === undefined ||
  (typeof value === "object" && value !== null && Object.hasOwn(value, step) && has(Reflect.get(value, step), rest))

/**
 * The word, and the word without each of its letters. Words that share one of these differ by a single slip of the
 * finger.
 */
const nearForms = (word: string): Array<string> => {
  const plain = word.toLowerCase().replaceAll(/[\s_-]/g, "").slice(0, 40)
  return [plain, ...Array.from(plain, (_, at) => plain.slice(0, at) + plain.slice(at + 1))]
}

/** Returns the known key that `key` is, or is probably meant to be. */
export const similarKey = (key: string, keys: ReadonlyArray<string>): string | undefined =>
  keys.includes(key) ? key : keys.find((known) => nearForms(known).some((form) => nearForms(key).includes(form)))

/** Programs read their configuration more than once. */
const warned = new Set<string>()

/** Prints a warning to stderr, unless this process has printed it before. */
export const warnOnce = (warning: string): Effect.Effect<void> =>
  Effect.suspend(() => {
    if (warned.has(warning)) return Effect.void
    warned.add(warning)
    return Console.warn(`rookery: ${warning}`)
  })

export interface Format<A> {
  /** The setting that names the file. */
  readonly setting: string
  readonly schema: Schema.Codec<A, unknown>
  /** All keys of the schema, at any depth. */
  readonly keys: ReadonlyArray<string>
}

/**
 * A key that is misspelled or misplaced is an error. Any other unknown key gets a warning: it may be a note, or belong
 * to a newer version that runs beside this one.
 */
const checkUnknown = (format: Format<unknown>, { line, path }: Place): Effect.Effect<void, string> => {
  const key = String(path.at(-1))
  const meant = similarKey(key, format.keys)
  if (meant === key) return Effect.fail(`line ${line}: "${key}" does not belong here`)
  if (meant !== undefined) return Effect.fail(`line ${line}: the key "${key}" is unknown; did you mean "${meant}"?`)
  return warnOnce(`${format.setting}, line ${line}: the key ${nameOf(path)} is unknown and has no effect`)
}

const issuesOf = SchemaIssue.makeFormatterStandardSchemaV1()

/** Parses and checks a text. Fails with the reason. */
export const decode = <A>(format: Format<A>, text: string): Effect.Effect<A, string> =>
  Effect.gen(function*() {
    if (text.trim() === "") return yield* Effect.fail("the file is empty")
    const { placesIn } = yield* Effect.promise(() => import("./JsonText.ts"))
    const places = yield* Effect.try({ try: () => placesIn(text), catch: (error) => (error as Error).message })
    const value = yield* Effect.mapError(Schema.decodeUnknownEffect(format.schema)(JSON.parse(text)), ({ issue }) => {
      const { message, path = [] } = issuesOf(issue).issues[0]!
      const steps = path.map((step) => typeof step === "object" ? step.key : step)
      return `line ${lineOf(places, steps)}: ${nameOf(steps) || "the whole file"}: ${message}`
    })
    const unknown = places.filter(({ path }) => !has(value, path) && has(value, path.slice(0, -1)))
    yield* Effect.forEach(unknown, (place) => checkUnknown(format, place))
    return value
  })
