import { assert, it } from "@effect/vitest"
import { execFileSync } from "node:child_process"
import { globSync, readFileSync } from "node:fs"
import { join, relative } from "node:path"
import { fileURLToPath } from "node:url"
import { findTests, makeFinder } from "../src/testing/Needs.ts"
import { REGRESSION_SEEDS, SEED_VARIABLE } from "../src/testing/Seeds.ts"
import { TIER_VARIABLE, tierOf, TIERS } from "../src/testing/Tiers.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const testsOf = (tier) => findTests(root).filter((path) => tierOf(path) === tier)

/** The files that vitest runs for a tier, once for each of its projects that has them. */
const listedFor = (tier, seed?) => {
  const args = ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "--json"]
  const env = { ...process.env, [TIER_VARIABLE]: tier, [SEED_VARIABLE]: seed }
  const json = execFileSync(process.execPath, args, { cwd: root, env })
  return Array.from(JSON.parse(json), ({ file }) => relative(root, file)).sort()
}

it("every test file runs in exactly one tier", () => {
  const listed = TIERS.map((tier) => listedFor(tier, "1"))
  const all = globSync("**/*.{test,spec}.*", { cwd: root, exclude: ["**/node_modules", "**/dist"] })
  assert.deepStrictEqual(listed.flat().sort(), all.sort())
  assert.deepStrictEqual(listed, TIERS.map(testsOf))
})

it("without a chosen seed, a file runs once more for each seed that found a fault in it", () => {
  const expected = [...testsOf("slow"), ...testsOf("release"), ...REGRESSION_SEEDS.map(({ path }) => path)]
  assert.sameMembers([...listedFor("slow"), ...listedFor("release")], expected)
})

it("each promise is cited by a test of the gate", () => {
  const promisesIn = (path) => readFileSync(join(root, path), "utf8").match(/\bI\d{1,2}\b/g) ?? []
  const promised = new Set(promisesIn("docs/development/architecture.md"))
  const tested = new Set([...testsOf("fast"), ...testsOf("slow")].flatMap(promisesIn))
  assert.isAtLeast(promised.size, 22)
  assert.deepStrictEqual([...promised.difference(tested)], [])
})

it("the place of a file says its tier, unless its name does", () => {
  const paths = ["cluster/test/a", "cluster/test/a.slow", "test/web/a", "test/web/a.fast", "test/web/a.release"]
  assert.deepStrictEqual(paths.map((path) => tierOf(`${path}.test.ts`)), ["fast", "slow", "slow", "fast", "release"])
})

it("the fast tier fetches only Redis, NATS and a browser", () => {
  const needsOf = makeFinder(root)
  const allowed = new Set(["redis-server", "nats-server", "chromium"])
  const greedy = testsOf("fast").filter((path) => !needsOf([path]).programs.isSubsetOf(allowed))
  assert.deepStrictEqual(greedy, [], "these need other programs: let their names end with .slow.test.ts")
})
