/**
 * Finds out which servers and programs a test file needs, from its code and from all code that it imports. So no test
 * has to declare them. The answer can be too large, if a test uses only a part of a fixture.
 */
import { type ServerName, serverNames } from "@rookery/cluster/servers/Debian"
import { existsSync, globSync, readFileSync } from "node:fs"
import { join, posix, sep } from "node:path"
import { fileOf } from "../imports/Layout.ts"

/** The servers that all tests of a run share, by the name under which a test gets them from `inject`. */
export const SHARED_SERVERS = ["postgresUrl", "redisUrl", "natsUrl"] as const
export type SharedServer = typeof SHARED_SERVERS[number]

export interface Needs {
  readonly servers: ReadonlySet<SharedServer>
  /** Programs that are not in npm. */
  readonly programs: ReadonlySet<ServerName>
  /** Whether the test starts servers or other processes by itself. */
  readonly startsProcesses: boolean
  /** Whether it starts Rookery's own programs. */
  readonly startsRookery: boolean
}

export interface Traits extends Needs {
  /** Whether the seed of the run changes what it tests. */
  readonly isRandom: boolean
}

const STARTERS = ["test/cluster/Program.ts", "cluster/src/local/LocalCluster.ts"]

export const TEST_FILES = ["{packages/*,cluster,config,scripts}/test/**/*.test.ts", "test/**/*.test.ts"]

/** Returns the test files that vitest chooses for `filters`, or all without any. Paths start at `root` and use `/`. */
export const findTests = (root: string, filters: ReadonlyArray<string> = []): Array<string> => {
  // A filter is any part of a path, and may end with the number of a line.
  const parts = filters.map((filter) => posix.normalize(withSlashes(filter)).split(/:\d/)[0]!.toLowerCase())
  const isChosen = (path: string) => parts.some((part) => withSlashes(join(root, path)).toLowerCase().includes(part))
  return globSync(TEST_FILES, { cwd: root }).map(withSlashes).filter((path) => parts.length === 0 || isChosen(path))
    .sort()
}

const withSlashes = (path: string): string => path.split(sep).join("/")

/** Returns a function that tells what some test files need together. It reads each file once. */
export const makeFinder = (root: string): (tests: ReadonlyArray<string>) => Traits => {
  const known = new Map<string, FileFacts>()
  return (tests) => {
    const reached = new Set(tests)
    for (const path of reached) {
      if (!known.has(path)) known.set(path, readFacts(root, path))
      for (const imported of known.get(path)!.imports) reached.add(imported)
    }
    const all = [...reached].map((path) => known.get(path)!)
    return {
      servers: new Set(all.flatMap(({ servers }) => servers)),
      programs: new Set(all.flatMap(({ programs }) => programs)),
      startsProcesses: all.some(({ startsProcesses }) => startsProcesses),
      startsRookery: STARTERS.some((path) => reached.has(path)),
      isRandom: all.some(({ isRandom }) => isRandom)
    }
  }
}

interface FileFacts {
  readonly imports: ReadonlyArray<string>
  readonly servers: ReadonlyArray<SharedServer>
  readonly programs: ReadonlyArray<ServerName>
  readonly startsProcesses: boolean
  readonly isRandom: boolean
}

const readFacts = (root: string, path: string): FileFacts => {
  const text = readFileSync(join(root, path), "utf8")
  const specifiers = text.split("\n")
    .filter((line) => !line.startsWith("import type "))
    .flatMap((line) => /(?:from |import\(|^import )"([^"]{1,200})"/.exec(line)?.[1] ?? [])
  const isTestCode = /(?:^|\/)(?:test|testkit)\//.test(path)
  return {
    imports: specifiers.flatMap((specifier) => fileOf(path, specifier) ?? [])
      .filter((file) => existsSync(join(root, file))),
    servers: SHARED_SERVERS.filter((name) => text.includes(`inject("${name}")`)),
    programs: serverNames.filter((name) => text.includes(`requireServer("${name}")`)),
    startsProcesses: path.startsWith("cluster/src/servers/") ||
      (isTestCode && specifiers.includes("node:child_process")),
    isRandom: isTestCode && (text.includes(`inject("oracleSeed")`) || text.includes(".prop("))
  }
}

/** True for a test that runs within its own process. */
export const needsNothing = ({ programs, servers, startsProcesses }: Needs): boolean =>
  servers.size === 0 && programs.size === 0 && !startsProcesses
