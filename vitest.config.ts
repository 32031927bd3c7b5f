import { defineConfig } from "vitest/config"
import { findTests, TEST_FILES } from "./scripts/src/testing/Needs.ts"
import { TIER_VARIABLE, tierOf } from "./scripts/src/testing/Tiers.ts"
import { LongestFirst } from "./test/setup/LongestFirst.ts"

const tier = process.env[TIER_VARIABLE] ?? ""
const otherTiers = tier === "" ? [] : findTests(import.meta.dirname).filter((path) => tierOf(path) !== tier)

const shared = {
  exclude: otherTiers,
  setupFiles: "./test/setup/recordCpu.ts",
  pool: "forks",
  // For two cores. Tests often wait for timers, but with more workers, real processes miss their deadlines.
  maxWorkers: tier === "release" ? 3 : 4,
  testTimeout: 120_000,
  hookTimeout: 60_000,
  teardownTimeout: 30_000,
  // Files run one after the other in the same processes. Otherwise loading the modules for each file takes as long as
  // many tests.
  isolate: false,
  // Node loads the modules itself, as in production, and uses its cache of compiled code. So there is no `vi.mock`.
  experimental: { viteModuleRunner: false, nodeLoader: false }
} as const

/**
 * Each of these gets its own process. They read all of its metrics, leave outages in it, expect a warning that it
 * prints only once, load other releases into it, time its parsers, or draw SVG, which libvips refuses in a process once
 * a front has converted a picture there.
 */
const ISOLATED = [
  "cluster/test/dependencies/**/*.test.ts",
  "config/test/files.test.ts",
  "packages/front/test/admission/oneAddress.slow.test.ts",
  "test/{monitoring,parsers,releases,replicas,web}/**/*.test.ts"
]

export default defineConfig({
  test: {
    globalSetup: ["./test/setup/globalSetup.ts"],
    sequence: { sequencer: LongestFirst },
    projects: [
      { test: { ...shared, name: "isolated", include: ISOLATED, isolate: true } },
      { test: { ...shared, name: "others", include: TEST_FILES, exclude: [...ISOLATED, ...otherTiers] } }
    ]
  }
})
