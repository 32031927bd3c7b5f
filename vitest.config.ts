import { defineConfig } from "vitest/config"
import { findTests, TEST_FILES } from "./scripts/src/testing/Needs.ts"
import { regressionsOf } from "./scripts/src/testing/Seeds.ts"
import { TIER_VARIABLE, tierOf, TIERS, WORKERS } from "./scripts/src/testing/Tiers.ts"
import { LongestFirst } from "./test/setup/LongestFirst.ts"

const tier = TIERS.find((name) => name === process.env[TIER_VARIABLE])
const otherTiers = tier === undefined ? [] : findTests(import.meta.dirname).filter((path) => tierOf(path) !== tier)

const shared = {
  exclude: otherTiers,
  setupFiles: ["./test/setup/recordCpu.ts", "./test/setup/seedProperties.ts"],
  execArgv: ["--import", new URL("scripts/src/cacheResolutions.ts", import.meta.url).href],
  pool: "forks",
  maxWorkers: tier === "release" ? WORKERS - 1 : WORKERS,
  testTimeout: 120_000,
  hookTimeout: 60_000,
  teardownTimeout: 30_000,
  // Files run one after the other in the same processes. Otherwise loading the modules for each file takes as long as
  // many tests.
  isolate: false,
  // Node loads the modules itself, as in production, and uses its cache of compiled code. So there is no `vi.mock`.
  experimental: { viteModuleRunner: false, nodeLoader: false }
}

/**
 * Each of these gets its own process. They read all of its metrics, leave outages in it, expect a warning that it
 * prints only once, load other releases into it, time its parsers, or draw SVG, which libvips refuses in a process once
 * a front has converted a picture there.
 */
const ISOLATED = [
  "cluster/test/dependencies/**/*.test.ts",
  "config/test/files.test.ts",
  "packages/front/test/admission/oneAddress.release.test.ts",
  "test/{monitoring,parsers,releases,replicas,web}/**/*.test.ts"
]

const regressions = regressionsOf(tier).map(({ path, seed }, index) => ({
  test: {
    ...shared,
    name: `seed ${index + 1}`,
    include: [path],
    exclude: [],
    isolate: true,
    provide: { oracleSeed: seed }
  }
}))

export default defineConfig({
  test: {
    globalSetup: ["./test/setup/globalSetup.ts"],
    sequence: { sequencer: LongestFirst },
    projects: [
      { test: { ...shared, name: "isolated", include: ISOLATED, isolate: true } },
      { test: { ...shared, name: "others", include: TEST_FILES, exclude: [...ISOLATED, ...otherTiers] } },
      ...regressions
    ]
  }
})
