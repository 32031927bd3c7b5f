import { defineConfig } from "vitest/config"
import { LongestFirst } from "./test/setup/LongestFirst.ts"

const shared = {
  pool: "forks",
  // For two cores: one of three files is usually waiting. More workers only make timings noisy.
  maxWorkers: 3,
  testTimeout: 60_000,
  hookTimeout: 60_000,
  teardownTimeout: 30_000,
  // Node loads the modules itself, as in production, and uses its cache of compiled code. So there is no `vi.mock`.
  experimental: { viteModuleRunner: false, nodeLoader: false }
} as const

export default defineConfig({
  test: {
    globalSetup: ["./test/setup/globalSetup.ts"],
    sequence: { sequencer: LongestFirst },
    // Projects run in the order of their names, so the short files of the packages come last.
    projects: [
      {
        test: {
          ...shared,
          name: "clusters",
          include: ["{cluster,config,scripts}/test/**/*.test.ts", "test/**/*.test.ts"]
        }
      },
      {
        test: {
          ...shared,
          name: "packages",
          include: ["packages/*/test/**/*.test.ts"],
          // Files run one after the other in the same processes. Otherwise loading the modules for each file takes as
          // long as many tests.
          isolate: false
        }
      }
    ]
  }
})
