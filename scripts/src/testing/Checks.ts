/**
 * The checks that need no server: types, lint, imports between packages, regular expressions, import cycles, unused
 * code.
 */
import { Effect } from "effect"
import { run } from "./ChildProgram.ts"

/** The result of a step. `name` is for people. */
export interface StepResult {
  readonly name: string
  readonly isGood: boolean
  /** What the step printed, if that was not shown. */
  readonly output?: string
}

interface Check {
  readonly name: string
  readonly script: string
  readonly args: ReadonlyArray<string>
}

/** The checks run beside each other, so only their CPU time counts. Further checkers would repeat much of the work. */
const TSC_OPTIONS = ["--noEmit", "--checkers", "1"]
/** The same for the Go programs of the compiler and the linter: one thread, and rare collections. That takes 2 GB. */
const GO_SETTINGS = { GOMAXPROCS: "1", GOGC: "400" }

/** knip's default kinds of findings, and import cycles. */
const KNIP_FINDINGS = [
  "files,dependencies,unlisted,binaries,unresolved,catalog,catalogReferences",
  "exports,types,enumMembers,namespaceMembers,duplicates,cycles"
].join()

/**
 * Paths of scripts start at the project's root. Types are checked in source only; the linter and editors use
 * `tsconfig.json`, which has the tests too. The longest check comes first.
 */
const CHECKS: ReadonlyArray<Check> = [
  { name: "lint", script: "node_modules/oxlint/bin/oxlint", args: ["--type-aware", "--deny-warnings"] },
  { name: "regular expressions", script: "scripts/src/checkRegexes.ts", args: [] },
  {
    name: "type check",
    script: "node_modules/typescript/bin/tsc",
    args: [...TSC_OPTIONS, "-p", "tsconfig.source.json"]
  },
  {
    name: "type check of the web app",
    script: "node_modules/typescript/bin/tsc",
    args: [...TSC_OPTIONS, "-p", "packages/web/tsconfig.source.json"]
  },
  {
    name: "type check of the client",
    script: "node_modules/typescript/bin/tsc",
    args: [...TSC_OPTIONS, "-p", "packages/client/tsconfig.json"]
  },
  { name: "format", script: "node_modules/dprint/bin.cjs", args: ["check"] },
  { name: "imports", script: "scripts/src/checkImports.ts", args: [] },
  {
    name: "dead code and import cycles",
    script: "node_modules/knip/bin/knip.js",
    args: ["--no-progress", "--no-config-hints", "--include", KNIP_FINDINGS]
  }
]

/** Runs all checks, two at a time for the sake of memory, and prints a line for each. */
export const runChecks = (root: string): Effect.Effect<Array<StepResult>> =>
  Effect.forEach(CHECKS, (check) => runCheck(root, check), { concurrency: 2 })

const runCheck = Effect.fnUntraced(function*(root: string, check: Check) {
  const started = performance.now()
  const { code, output } = yield* run({ ...check, cwd: root, env: GO_SETTINGS, isShown: false, hasLowPriority: true })
  report(check.name, code === 0, started)
  return { name: check.name, isGood: code === 0, output: output.trimEnd() }
})

/** Prints one line for a step that has just ended. */
export const report = (name: string, isGood: boolean, started: number): void => {
  console.log(`${isGood ? "✓" : "✗"} ${name} (${((performance.now() - started) / 1000).toFixed(1)} s)`)
}
