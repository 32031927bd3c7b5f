/** Checks all regular expressions in source files for very slow texts. Checks each pattern once. */
import { findRegexes } from "./Find.ts"
import { type Kind, problemOf } from "./Judge.ts"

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

/** Returns problems as `path:line: /pattern/ reason`, and the number of patterns. */
export const checkRegexes = async (
  files: ReadonlyArray<SourceText>
): Promise<{ readonly patterns: number; readonly problems: ReadonlyArray<string> }> => {
  const problems: Array<string> = []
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
      const known = patterns.get(key) ?? { source, flags, kind, places: [] }
      known.places.push({ path, line })
      patterns.set(key, known)
    }
  }
  for (const { flags, kind, places, source } of patterns.values()) {
    const problem = await problemOf(source, flags, kind)
    if (problem !== undefined) {
      problems.push(...places.map(({ line, path }) => `${path}:${line}: /${source}/${flags} ${problem}`))
    }
  }
  return { patterns: patterns.size, problems }
}
