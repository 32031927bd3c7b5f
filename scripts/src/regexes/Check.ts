/** Checks all regular expressions in source files for very slow texts. Checks each pattern once. */
import { hash } from "node:crypto"
import { findRegexes } from "./Find.ts"
import { judge, type Kind, problemOf } from "./Judge.ts"

interface Place {
  readonly path: string
  readonly line: number
}

const isTest = (path: string): boolean =>
  path.startsWith("test/") || path.startsWith("packages/testkit/") || path.includes("/test/")

interface SourceText {
  /** Path from the project's root, with `/`. */
  readonly path: string
  readonly text: string
}

interface Result {
  /** The number of different patterns. */
  readonly patterns: number
  /** As `path:line: /pattern/ reason`. */
  readonly problems: ReadonlyArray<string>
  /** Digests of the patterns in code that have no problem. */
  readonly linear: ReadonlyArray<string>
}

const digestOf = (key: string): string => hash("sha256", `${judge} ${key}`).slice(0, 16)

/** Patterns whose digests are in `known` were found linear before, and are not judged again. */
export const checkRegexes = async (
  files: ReadonlyArray<SourceText>,
  known: ReadonlySet<string> = new Set()
): Promise<Result> => {
  const problems: Array<string> = []
  const linear: Array<string> = []
  const patterns = new Map<
    string,
    { readonly source: string; readonly flags: string; readonly kind: Kind; readonly places: Array<Place> }
  >()
  const texts = new Map(files.map(({ path, text }) => [path, text]))
  for (const { path, text } of files) {
    if (path.endsWith(".json")) continue
    const kind = isTest(path) ? "test" : "code"
    for (const { flags, line, source } of findRegexes(path, text, kind === "test", (other) => texts.get(other))) {
      if (source === undefined) {
        problems.push(
          `${path}:${line}: cannot check a pattern that is built at run time: build it from constants in the same file`
        )
        continue
      }
      const key = `${kind} /${source}/${flags}`
      const pattern = patterns.get(key) ?? { source, flags, kind, places: [] }
      pattern.places.push({ path, line })
      patterns.set(key, pattern)
    }
  }
  for (const [key, { flags, kind, places, source }] of patterns) {
    const problem = known.has(digestOf(key)) ? undefined : await problemOf(source, flags, kind)
    if (problem !== undefined) {
      problems.push(...places.map(({ line, path }) => `${path}:${line}: /${source}/${flags} ${problem}`))
    } else if (kind === "code") linear.push(digestOf(key))
  }
  return { patterns: patterns.size, problems, linear: linear.sort() }
}
