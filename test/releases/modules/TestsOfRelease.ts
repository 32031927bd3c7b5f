/**
 * Runs a release's own tests on today's code: those that need no server. In a copy of the release, each promised module
 * is replaced by what its name leads to today. Unlike a comparison of types, that finds changed results.
 */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync, realpathSync, writeFileSync } from "node:fs"
import { dirname, join, relative } from "node:path"
import { hasCommit, unpack } from "../../cluster/PreviousVersion.ts"
import * as Program from "../../cluster/Program.ts"
import { isAtLeast, type Release, releases } from "../Releases.ts"
import { fileToday, modulesIn } from "./Compiler.ts"
import { outdatedTests } from "./OutdatedTests.ts"

const pointAtToday = (checkout: string): void => {
  for (const [specifier, file] of modulesIn(checkout)) {
    const today = JSON.stringify(fileToday(specifier))
    const hasDefault = /^export default /m.test(readFileSync(file, "utf8"))
    writeFileSync(file, `export * from ${today}\n${hasDefault ? `export { default } from ${today}\n` : ""}`)
  }
}

/** The release knows best which of its tests need nothing. */
const testsOf = async (checkout: string): Promise<Array<string>> => {
  const { findTests, makeFinder, needsNothing } = await import(join(checkout, "scripts/src/testing/Needs.ts"))
  const needsOf = makeFinder(checkout)
  const promised = new Set(modulesIn(checkout).values())
  // Any other module stays the release's own, and would not share its state with today's.
  const testsPromisedModules = (file: string): boolean => {
    const sources = Array.from(readFileSync(file, "utf8").matchAll(/from "(\.[^"\n]{1,200})"/g), ([, path]) => path)
      .filter((path) => path.includes("../src/")).map((path) => join(dirname(file), path))
    return file.includes("/test/released/") || (sources.length > 0 && sources.every((one) => promised.has(one)))
  }
  return findTests(checkout).filter((path) =>
    testsPromisedModules(join(checkout, path)) && needsNothing(needsOf([path]))
  )
}

/** Returns each test as "file > name", and each file that cannot be loaded. */
const run = Effect.fnUntraced(function*({ commit }: Release) {
  const checkout = realpathSync(yield* Program.folder)
  yield* Effect.promise(() => unpack(commit, checkout, "."))
  const test = {
    include: yield* Effect.promise(() => testsOf(checkout)),
    // A fault that another seed found in a released test could not be fixed.
    provide: { oracleSeed: 1, oracleSeconds: 0, fuzzSeconds: 0 },
    isolate: false,
    maxWorkers: 1,
    cache: false,
    testTimeout: 120_000,
    env: { NODE_EXTRA_CA_CERTS: "" },
    experimental: { viteModuleRunner: false, nodeLoader: false }
  }
  pointAtToday(checkout)
  writeFileSync(join(checkout, "vitest.config.ts"), `export default ${JSON.stringify({ test })}`)
  const args = [
    "node_modules/vitest/vitest.mjs",
    "run",
    "--reporter=dot",
    "--reporter=json",
    "--outputFile=report.json"
  ]
  const { output } = yield* (yield* Program.startCommand(process.execPath, args, {}, { cwd: checkout })).ended
  assert.include(output, "report.json")
  // The report lacks errors outside of tests, such as the crash of a worker.
  assert.notMatch(output, /Vitest caught \d+ unhandled error/)
  const { testResults } = JSON.parse(readFileSync(join(checkout, "report.json"), "utf8"))
  assert.lengthOf(testResults, test.include.length, output)
  return testResults.flatMap(({ assertionResults, message, name }) => [
    ...message ? [{ name: relative(checkout, name), status: "failed", message }] : [],
    ...assertionResults.map(({ failureMessages, fullName, status }) => ({
      name: `${relative(checkout, name)} > ${fullName}`,
      status,
      message: failureMessages.join("\n")
    }))
  ])
})

export const withOwnTests = releases.filter(({ version }) => isAtLeast(version, "0.4"))

export const passesOwnTests = (release: Release): void => {
  it.live(`today's modules pass the tests of ${release.version}`, ({ skip }) =>
    Effect.gen(function*() {
      const { commit, version } = release
      skip(!(yield* hasCommit(commit)), `NOT tested: git does not have commit ${commit}. Use a full clone`)
      const { failed = [], passed = [] } = Object.groupBy(yield* run(release), ({ status }) => status)
      console.log(`${version}: ${passed.length} of its tests pass, and ${failed.length} fail`)
      const outdated = outdatedTests.filter(({ releases }) => releases.includes(version))
      const problems = [
        ...failed.filter(({ name }) => !outdated.some(({ tests }) => tests.test(name)))
          .map(({ message, name }) => `${name}\n  ${message.slice(0, 500)}`),
        ...outdated.filter(({ tests }) => !failed.some(({ name }) => tests.test(name)))
          .map(({ why }) => `no longer in OutdatedTests.ts: ${why}`)
      ]
      assert.isEmpty(problems, `\n${problems.join("\n")}\n`)
      assert.isAbove(passed.length, 500)
    }), 900_000)
}
