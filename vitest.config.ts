import { defineConfig } from "vitest/config"
import { findTests } from "./scripts/src/testing/Needs.ts"
import { TIER_VARIABLE, tierOf } from "./scripts/src/testing/Tiers.ts"
import { LongestFirst } from "./test/setup/LongestFirst.ts"

const tier = process.env[TIER_VARIABLE] ?? ""
const otherTier = tier === "" ? [] : findTests(import.meta.dirname).filter((path) => tierOf(path) !== tier)

const shared = {
  exclude: otherTier,
  setupFiles: "./test/setup/recordCpu.ts",
  pool: "forks",
  // For two cores: one of three files is usually waiting. More workers only make timings noisy.
  maxWorkers: 3,
  testTimeout: 60_000,
  hookTimeout: 60_000,
  teardownTimeout: 30_000,
  // Files run one after the other in the same processes. Otherwise loading the modules for each file takes as long as
  // many tests.
  isolate: false,
  // Node loads the modules itself, as in production, and uses its cache of compiled code. So there is no `vi.mock`.
  experimental: { viteModuleRunner: false, nodeLoader: false }
} as const

/** For files that start few processes, and often wait for timers. Three workers leave a quarter of the CPU idle. */
const light = { ...shared, maxWorkers: 4, sequence: { groupOrder: 1 } } as const

/**
 * Files that keep many processes busy. The fast tier has too few for workers of their own: each project starts new
 * ones, and loading the modules takes a worker several seconds.
 */
const clusters = tier === "fast"
  ? []
  : ["test/{clients,cluster,datacenters,faults,oracle,package,video,web}/**/*.test.ts"]

/**
 * Each of these gets its own process. They read all of its metrics, leave outages in it, expect a warning that it
 * prints only once, load other releases into it, or time its parsers.
 */
const ISOLATED = [
  "cluster/test/dependencies/**/*.test.ts",
  "config/test/files.test.ts",
  "test/{monitoring,parsers,releases,replicas}/**/*.test.ts"
]

export default defineConfig({
  test: {
    globalSetup: ["./test/setup/globalSetup.ts"],
    sequence: { sequencer: LongestFirst },
    projects: [
      { test: { ...shared, name: "clusters", include: clusters } },
      { test: { ...light, name: "isolated", include: ISOLATED, isolate: true } },
      {
        test: {
          ...light,
          name: "others",
          include: ["{cluster,config,scripts,packages/*}/test/**/*.test.ts", "test/**/*.test.ts"],
          exclude: [...clusters, ...ISOLATED, ...otherTier]
        }
      }
    ]
  }
})
