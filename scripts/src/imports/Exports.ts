/**
 * Computes the `exports` of each package: one wildcard for Rookery's own code, and the closed list of released names.
 * See docs/development/compatibility.md.
 */
import { execFileSync } from "node:child_process"
import { posix } from "node:path"

/** Release 0.4, the last one that promised modules. It has all names of those before it. */
export const lastRelease = "c3778bd2"

const INTERNAL = { "./internal/*": "./src/*.ts" }

type Entries = Readonly<Record<string, string>>

/** What git knows. Paths start at the project's root. */
export interface History {
  /** The `exports` of a package.json in the last release, without wildcards. */
  readonly released: (manifest: string) => Entries
  /** Where a file has been moved to since then. The same path if git knows of no move. */
  readonly follow: (path: string) => string
}

/** Gives each of the files that a `*` stands for a name of its own, so that later files get none. */
export const withoutWildcards = (exports: Entries, manifest: string, paths: ReadonlyArray<string>): Entries =>
  Object.fromEntries(
    Object.entries(exports).flatMap(([name, target]) => {
      const [start = "", end] = posix.join(posix.dirname(manifest), target).split("*")
      if (end === undefined) return [[name, target]]
      return paths.filter((path) => path.startsWith(start) && path.endsWith(end) && !path.endsWith(".d.ts"))
        .map((path) => [name, target].map((text) => text.replace("*", path.slice(start.length, -end.length))))
    })
  )

/** Undefined if git does not have the last release, as in a shallow clone. */
export const readHistory = (root: string): History | undefined => {
  const git = (...args: Array<string>): string =>
    execFileSync("git", args, { cwd: root, encoding: "utf8", stdio: ["ignore", "pipe", "ignore"], maxBuffer: 1 << 26 })
  let paths: ReadonlyArray<string>
  try {
    paths = git("ls-tree", "-r", "--name-only", lastRelease).split("\n")
  } catch {
    return undefined
  }
  const renames = ["--find-renames", "--diff-filter=R", "--name-status"]
  let moves: ReadonlyArray<ReadonlyArray<string>> | undefined
  return {
    released: (manifest) =>
      paths.includes(manifest)
        ? withoutWildcards(JSON.parse(git("show", `${lastRelease}:${manifest}`)).exports ?? {}, manifest, paths)
        : {},
    follow: (path) => {
      // Commit by commit, since a file that is moved and later changed much no longer resembles its origin.
      moves ??= (git("log", "--reverse", "--format=", ...renames, `${lastRelease}..`) + git("diff", ...renames, "HEAD"))
        .split("\n").map((line) => line.split("\t"))
      return moves.reduce((at, [, from, to]) => at === from ? to! : at, path)
    }
  }
}

/** Returns the `exports` that a package.json should have, and what stands in the way. `paths` has all files. */
export const withExports = (
  manifest: string,
  text: string,
  paths: ReadonlySet<string>,
  history: History
): { readonly entries: Entries; readonly problems: ReadonlyArray<string> } => {
  const { exports = {} }: { readonly exports?: Entries } = JSON.parse(text)
  const folder = posix.dirname(manifest)
  const problems: Array<string> = []
  const released = Object.entries(history.released(manifest)).map(([name, then]): [string, string] => {
    const last = posix.join(folder, exports[name] ?? then)
    const file = paths.has(last) ? last : history.follow(last)
    if (!paths.has(file)) {
      problems.push(`${manifest}: ${file} is gone; point ${name} at the module that has its exports now`)
    }
    return [name, `./${posix.relative(folder, file)}`]
  })
  const entries = { ...INTERNAL, ...Object.fromEntries(released.sort(([a], [b]) => a < b ? -1 : 1)) }
  for (const name of Object.keys(exports).filter((one) => !(one in entries))) {
    problems.push(`${manifest}: no release has ${name}, and the list is closed; import the module from internal/`)
  }
  return { entries, problems }
}
