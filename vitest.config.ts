import { defineConfig } from "vitest/config"

const shared = {
  pool: "forks",
  // Tests of the cluster start processes of their own: more workers only make timings noisy.
  maxWorkers: 2,
  testTimeout: 60_000,
  hookTimeout: 60_000,
  teardownTimeout: 30_000,
  // Node loads the modules itself, as in production, and uses its cache of compiled code. So there is no `vi.mock`.
  experimental: { viteModuleRunner: false, nodeLoader: false }
} as const

export default defineConfig({
  test: {
    globalSetup: ["./test/setup/globalSetup.ts"],
    // Projects run in the order of their names, so the longest files start first: those that start whole clusters.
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
